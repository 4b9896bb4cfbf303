// SPDX-License-Identifier: Apache-2.0
package io.synod.retention;

import io.synod.protocol.ConfigException;

/** The rules for {@code retention.maxBytes}, the cap on a log's size. {@link RetentionConfig#ALL} means no cap. */
public final class SizeCap
{
    /** The cap must allow two files: one is written while the previous one waits for a snapshot. */
    private static final int LEAST_FILES = 2;

    /** The cap spans this many snapshot intervals, because the log is kept from the older of two snapshots. */
    private static final int INTERVALS = 4;

    private SizeCap()
    {
    }

    /** The smallest cap that is possible with this segment length. */
    static long least(final int segmentLength)
    {
        return (long)LEAST_FILES * segmentLength;
    }

    /** Throws {@link ConfigException} for a cap that is too small for the segment length. */
    public static void check(final long maxBytes, final int segmentLength)
    {
        if (maxBytes < least(segmentLength))
        {
            throw new ConfigException("retention.maxBytes=" + maxBytes + " must be at least " + least(segmentLength) +
                ", twice segmentLength, because whole segment files are deleted: raise it");
        }
    }

    /** Shortens the snapshot interval as far as a cap needs. */
    public static RetentionConfig fit(final RetentionConfig config, final long maxBytes, final int segmentLength)
    {
        final long most = Math.max(maxBytes, least(segmentLength)) / INTERVALS;
        return new RetentionConfig(
            config.bytes(), config.ageNs(), Math.min(config.snapshotInterval(), most), config.subscriptionBytes());
    }

    /**
     * Folds the cap into the configuration, for forecasts of disk usage. A log with the returned configuration and no
     * cap grows at least as large as one with {@code config} and the cap.
     */
    public static RetentionConfig forecast(final RetentionConfig config, final long maxBytes)
    {
        final boolean isSmaller = config.ageNs() == RetentionConfig.ALL && config.bytes() <= maxBytes;
        return maxBytes == RetentionConfig.ALL || isSmaller ? config :
            new RetentionConfig(maxBytes, RetentionConfig.ALL, config.snapshotInterval(), config.subscriptionBytes());
    }
}
