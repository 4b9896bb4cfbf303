// SPDX-License-Identifier: Apache-2.0
package io.synod.retention;

import io.synod.annotation.Internal;

/**
 * Says when a disk is nearly full: when less is free than the member needs before its log is truncated next. A log that
 * is never truncated needs a part of the disk, so that people have time to act.
 */
@Internal
public final class LowWater
{
    private static final int FILES = 2;
    private static final int DISK_PART = 20;
    private static final long MAX_OF_DISK = 1L << 30;

    /** The alarm ends only when this part more is free, so that it does not come and go. */
    private static final int SLACK_PART = 8;

    private final int fileLength;
    private final long diskBytes;
    private long mark;
    private boolean isLow;

    public LowWater(final int fileLength, final long diskBytes)
    {
        this.fileLength = fileLength;
        this.diskBytes = diskBytes;
    }

    /**
     * Takes a measurement, and returns whether the disk is nearly full. {@code logLength} is the bytes that are kept
     * now, {@code mostLogLength} the bytes that the log reaches before it is truncated, or 0 if it never is.
     */
    public boolean measure(
        final long freeBytes, final long logLength, final long mostLogLength, final long snapshotBytes)
    {
        final long growth = mostLogLength == 0 ?
            Math.min(diskBytes / DISK_PART, MAX_OF_DISK) : Math.max(0, mostLogLength - logLength);
        mark = Math.max(growth, (long)FILES * fileLength) + snapshotBytes;
        isLow = freeBytes < (isLow ? mark + mark / SLACK_PART : mark);
        return isLow;
    }

    /** With less free bytes the disk is nearly full. */
    public long mark()
    {
        return mark;
    }
}
