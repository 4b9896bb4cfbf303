// SPDX-License-Identifier: Apache-2.0
package io.synod.snapshot;

import java.io.IOException;

/**
 * A snapshot file cannot be used: it is damaged, cut short, of another kind, or not there. The member goes on with an
 * older snapshot, or with one of a peer.
 */
public final class SnapshotDamage extends IOException
{
    private static final long serialVersionUID = 1;

    private final String file;
    private final long offset;
    private final String reason;

    /** The arguments are as the getters say; the cause may be null. */
    public SnapshotDamage(final String file, final long offset, final String reason, final Throwable cause)
    {
        super("snapshot " + file + " at byte " + offset + ": " + reason, cause);
        this.file = file;
        this.offset = offset;
        this.reason = reason;
    }

    SnapshotDamage(final String file, final long offset, final String reason)
    {
        this(file, offset, reason, null);
    }

    /** Name of the file in the directory of snapshots. */
    public String file()
    {
        return file;
    }

    /** Where the damaged part begins in the file. */
    public long offset()
    {
        return offset;
    }

    /** What is wrong, and what to do. */
    public String reason()
    {
        return reason;
    }
}
