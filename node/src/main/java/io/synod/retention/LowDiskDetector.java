// SPDX-License-Identifier: Apache-2.0
package io.synod.retention;

/**
 * Detects a nearly full disk: there is less free space than the member needs until its next truncation. If the log is
 * never truncated, a fixed share of the disk must be free, so that operators have time to act.
 */
public final class LowDiskDetector
{
    private static final int FILES = 2;
    private static final int DISK_PART = 20;
    private static final long MAX_OF_DISK = 1L << 30;

    /** Hysteresis: the alarm clears only when the free space exceeds {@link #mark()} by {@code mark / SLACK_PART}. */
    private static final int SLACK_PART = 8;

    private final int fileLength;
    private final long diskBytes;
    private long mark;
    private boolean isLow;

    public LowDiskDetector(final int fileLength, final long diskBytes)
    {
        this.fileLength = fileLength;
        this.diskBytes = diskBytes;
    }

    /**
     * Records a measurement, and returns whether the disk is nearly full. {@code logLength} is the log's current size,
     * and {@code mostLogLength} the size that it reaches before it is truncated, or 0 if it never is.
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

    /** The free space below which the disk is nearly full. */
    public long mark()
    {
        return mark;
    }
}
