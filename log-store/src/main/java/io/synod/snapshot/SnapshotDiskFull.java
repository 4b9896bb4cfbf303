// SPDX-License-Identifier: Apache-2.0
package io.synod.snapshot;

import java.io.IOException;

/** Signals that the disk has no space for a snapshot. The partial file is deleted, and the member keeps serving. */
public final class SnapshotDiskFull extends IOException
{
    private static final long serialVersionUID = 1;

    /** Stands for an unknown number of bytes. */
    public static final long UNKNOWN = -1;

    /** The cause may be null. */
    public SnapshotDiskFull(
        final String file, final long offset, final long neededBytes, final long freeBytes, final Throwable cause)
    {
        super("the disk is full: snapshot " + file + " needs " +
            (neededBytes > 0 ? "at least " + neededBytes + " bytes more" : "more space") + " after byte " + offset +
            (freeBytes == UNKNOWN ? "" : ", and " + freeBytes + " are free") +
            ". The partial snapshot was deleted. Free some disk space: the next snapshot needs it too.", cause);
    }
}
