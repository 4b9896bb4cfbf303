// SPDX-License-Identifier: Apache-2.0
package io.synod.retention;

import io.synod.protocol.ConfigException;

/**
 * How much of the log a member retains, and how often it takes a snapshot.
 *
 * @param bytes             the minimum size of log to retain; {@link #ALL} for everything.
 * @param ageNs             the minimum time for which commands are retained; {@link #ALL} for forever.
 * @param snapshotInterval  the bytes of log between two snapshots.
 * @param subscriptionBytes the maximum size of log retained for named subscriptions; {@link #ALL} for no limit. A
 *                          subscription that lags further loses commands.
 */
public record RetentionConfig(long bytes, long ageNs, long snapshotInterval, long subscriptionBytes)
{
    /** No limit: nothing is deleted. */
    public static final long ALL = Long.MAX_VALUE;

    private static final long DEFAULT_SNAPSHOT_INTERVAL = 256L << 20;

    /**
     * The snapshot interval is at most the disk size divided by this. The log grows to three intervals before it is
     * truncated, and the snapshots need space as well.
     */
    private static final int DISK_PART = 8;

    /** The snapshot interval is at least the segment length divided by this. */
    private static final int SHORTEST_PART = 4;
    private static final long DEFAULT_SUBSCRIPTION_BYTES = 1L << 30;

    public RetentionConfig
    {
        refuseNegative("retention.bytes", bytes);
        refuseNegative("retention.age", ageNs);
        refuseNegative("retention.subscriptionBytes", subscriptionBytes);
        if (snapshotInterval < 1)
        {
            throw new ConfigException("retention.snapshotInterval=" + snapshotInterval + " must be > 0");
        }
    }

    /** Creates a configuration with the default limit for named subscriptions. */
    public RetentionConfig(final long bytes, final long ageNs, final long snapshotInterval)
    {
        this(bytes, ageNs, snapshotInterval, DEFAULT_SUBSCRIPTION_BYTES);
    }

    private static void refuseNegative(final String option, final long value)
    {
        if (value < 0)
        {
            throw new ConfigException(option + "=" + value + " must be >= 0; omit it to retain everything");
        }
    }

    /** Returns a configuration that retains the entire log, unless a state machine takes snapshots. */
    public static RetentionConfig all()
    {
        return new RetentionConfig(ALL, ALL, DEFAULT_SNAPSHOT_INTERVAL);
    }

    /**
     * Adapts the snapshot interval to one member. Without a state machine, snapshots are small, so they are taken more
     * often, which keeps the log close to the requested size. On a small disk, they are taken before the disk fills up.
     *
     * @param hasMachine whether the member runs a state machine.
     * @param segmentLength   the size of each journal file, which is the unit of truncation.
     * @param diskBytes       the size of the disk; {@link #ALL} if it is unknown.
     * @return a configuration with the same or a shorter interval.
     */
    public RetentionConfig fittedTo(final boolean hasMachine, final int segmentLength, final long diskBytes)
    {
        final long asked = bytes == ALL ? segmentLength : Math.max(bytes / 2, segmentLength / SHORTEST_PART);
        final long most = Math.max(segmentLength / SHORTEST_PART, diskBytes / DISK_PART);
        final long interval = Math.min(most, hasMachine ? snapshotInterval : Math.min(snapshotInterval, asked));
        return new RetentionConfig(bytes, ageNs, interval, subscriptionBytes);
    }

    /**
     * The size that the log reaches before it is truncated, if snapshots succeed. It includes half a snapshot interval,
     * because only whole files are deleted. That margin is too small if a file is longer than half an interval.
     */
    long greatestLength(final long appendedPerSecond)
    {
        final double byBytes = bytes == ALL ? 0 : bytes;
        final double byAge = ageNs == ALL ? 0 : ageNs / 1e9 * appendedPerSecond;
        final double kept = Math.max(byBytes, byAge);
        return (long)(Math.max(kept, (SnapshotTaker.SNAPSHOTS_KEPT + 1.0) * snapshotInterval) + snapshotInterval / 2.0);
    }

    /**
     * Returns whether a size or age limit is set.
     *
     * @return false if all commands are retained, unless a state machine takes snapshots.
     */
    public boolean isLimited()
    {
        return bytes != ALL || ageNs != ALL;
    }
}
