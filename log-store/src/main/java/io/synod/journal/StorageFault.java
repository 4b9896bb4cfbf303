// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.nio.charset.CharacterCodingException;
import java.nio.file.NoSuchFileException;

import io.synod.failure.Reason;
import io.synod.failure.SynodFailure;

/**
 * Signals that the disk has failed, or that a file is damaged or missing. The member stops without retrying, because
 * the contents of the disk are unknown after a failed fsync.
 */
public final class StorageFault extends RuntimeException implements SynodFailure
{
    private static final long serialVersionUID = 1;

    /** The position of a fault that concerns a file as a whole. */
    public static final long NO_POSITION = -1;

    private final String file;
    private final long position;
    private boolean isDamage;

    /**
     * Creates a fault.
     *
     * @param file     the name of the file in the journal's directory.
     * @param position the position in the journal, or {@link #NO_POSITION}.
     * @param found    what is wrong and what to do about it.
     * @param cause    may be null.
     */
    public StorageFault(final String file, final long position, final String found, final Throwable cause)
    {
        super(file + (position == NO_POSITION ? "" : " at position " + position) + ": " + found, cause);
        this.file = file;
        this.position = position;
    }

    public StorageFault(final String file, final long position, final String found)
    {
        this(file, position, found, null);
    }

    public StorageFault(final String file, final String found)
    {
        this(file, NO_POSITION, found, null);
    }

    /** Marks this fault as {@linkplain #isDamage damage}, and returns it. Call this before it is thrown. */
    public StorageFault asDamage()
    {
        isDamage = true;
        return this;
    }

    /**
     * Returns whether a file is corrupt or missing, so that a restart cannot help. Returns false if a newer release
     * wrote the file, or if the system lacks space, descriptors or permissions.
     */
    public boolean isDamage()
    {
        return isDamage || getCause() instanceof NoSuchFileException || getCause() instanceof CharacterCodingException;
    }

    public String file()
    {
        return file;
    }

    /** Returns the position of the fault in the journal, or {@link #NO_POSITION}. */
    public long position()
    {
        return position;
    }

    @Override
    public Reason reason()
    {
        return Reason.FAULTED;
    }
}
