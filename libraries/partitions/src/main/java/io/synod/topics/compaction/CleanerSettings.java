// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.compaction;

import java.util.Map;
import java.util.concurrent.TimeUnit;

import io.synod.LogOptions;
import io.synod.topics.format.TopicLogs;

/** A partition's settings, from its topic's configs. A config that is missing or invalid has Kafka's default. */
record CleanerSettings(
    boolean isCompacting, long tombstoneNs, long minLagNs, long maxLagNs, double dirtyRatio, long segmentNs,
    long segmentBytes, long retentionNs, long retentionBytes)
{
    /** No limit. It can be added to a time without an overflow. */
    static final long NEVER = Long.MAX_VALUE / 4;

    /** Records outlast {@code retention.ms} by at most that time divided by this, because whole files are deleted. */
    private static final int RETENTION_PARTS = 8;

    static CleanerSettings of(final LogOptions options)
    {
        final Map<String, String> configs = TopicLogs.configsOf(options);
        final String policy = configs.getOrDefault("cleanup.policy", "compact");
        final boolean isDeleting = policy.contains("delete");
        return new CleanerSettings(policy.contains("compact") || !isDeleting,
            nanos(configs, "delete.retention.ms", TimeUnit.DAYS.toMillis(1)),
            nanos(configs, "min.compaction.lag.ms", 0),
            nanos(configs, "max.compaction.lag.ms", NEVER),
            ratio(configs.getOrDefault("min.cleanable.dirty.ratio", "")),
            nanos(configs, "segment.ms", TimeUnit.DAYS.toMillis(7)),
            number(configs, "segment.bytes", 1 << 30),
            isDeleting ? nanos(configs, "retention.ms", NEVER) : NEVER,
            isDeleting ? number(configs, "retention.bytes", NEVER) : NEVER);
    }

    private static long nanos(final Map<String, String> configs, final String name, final long defaultMs)
    {
        return Math.min(NEVER, TimeUnit.MILLISECONDS.toNanos(number(configs, name, defaultMs)));
    }

    private static long number(final Map<String, String> configs, final String name, final long otherwise)
    {
        try
        {
            final long number = Long.parseLong(configs.getOrDefault(name, "-1").trim());
            return number < 0 ? otherwise : Math.min(NEVER, number);
        }
        catch (final NumberFormatException ex)
        {
            return otherwise;
        }
    }

    private static double ratio(final String text)
    {
        try
        {
            final double ratio = text.isEmpty() ? -1 : Double.parseDouble(text);
            return ratio >= 0 && ratio <= 1 ? ratio : 0.5;
        }
        catch (final NumberFormatException ex)
        {
            return 0.5;
        }
    }

    /** The longest time between the first and the last record of a merged file. */
    long spanNs()
    {
        return retentionNs == NEVER ? NEVER : retentionNs / RETENTION_PARTS;
    }

    /** The age at which a record must be cleaned. The last tenth of its lag is left for the pass and the erasure. */
    long dueNs()
    {
        return maxLagNs == NEVER ? NEVER : maxLagNs - maxLagNs / 10;
    }

    /** The age of its first record at which the active file is sealed. */
    long sealNs()
    {
        return Math.min(Math.min(segmentNs, dueNs()), spanNs());
    }

    long rawLength(final CleanerLimits limits)
    {
        return Math.min(segmentBytes, limits.rawLength());
    }

    long resolvedLength(final CleanerLimits limits)
    {
        return retentionBytes == NEVER ? limits.resolvedLength() : Math.min(segmentBytes, limits.resolvedLength());
    }
}
