// SPDX-License-Identifier: Apache-2.0
package io.synod.snapshot;

import java.io.IOException;

/** The disk has no room for a snapshot. What was written of it is deleted, and the member serves on. */
public final class SnapshotDiskFull extends IOException
{
    private static final long serialVersionUID = 1;

    /** The number of bytes is not known. */
    public static final long UNKNOWN = -1;

    private final long neededBytes;
    private final long freeBytes;

    /** The numbers of bytes are as the getters say; the cause may be null. */
    public SnapshotDiskFull(
        final String file, final long offset, final long neededBytes, final long freeBytes, final Throwable cause)
    {
        super("the disk is full: snapshot " + file + " needs " +
            (neededBytes > 0 ? "at least " + neededBytes + " bytes more" : "more space") + " after byte " + offset +
            (freeBytes == UNKNOWN ? "" : ", and " + freeBytes + " are free") +
            ". The partial snapshot was deleted. Free some disk space: the next snapshot needs it too.", cause);
        this.neededBytes = neededBytes;
        this.freeBytes = freeBytes;
    }

    /** Bytes that were still to be written, as far as known. */
    public long neededBytes()
    {
        return neededBytes;
    }

    /** Bytes that were free on the disk, or {@link #UNKNOWN}. */
    public long freeBytes()
    {
        return freeBytes;
    }
}
