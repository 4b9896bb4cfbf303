// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.nio.ByteBuffer;
import java.util.List;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.annotation.Internal;

/** The part of {@link Storage} that suffices to read a journal. Tools use it on a running member's directory. */
@Internal
public interface ReadableStorage
{
    /** The names of the files in the directory, in any order. */
    List<String> list();

    /** Maps the whole of an existing file. */
    Storage.MappedFile open(String name);

    /**
     * Returns whether this is one of many journal directories in a process. Such a journal is called <em>small</em>. It
     * starts with a short file, and allocates memory only on demand.
     */
    default boolean isSmall()
    {
        return false;
    }

    /** Returns a number that changes with each reboot of the machine. */
    long bootId();

    /** Allocates memory that belongs to no file. */
    default UnsafeBuffer memory(final int length)
    {
        return new UnsafeBuffer(ByteBuffer.allocateDirect(length));
    }

    /**
     * Opens a file for paging out rarely used memory. If an earlier process left the file behind, its contents are
     * ignored but its disk space is reused. So a member that restarts on a full disk can page out as much as before.
     * The file grows only when more is written. The page length is a power of two.
     */
    Storage.ScratchFile scratch(int pageLength);
}
