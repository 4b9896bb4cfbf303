// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.oldformats;

import io.synod.LogOptions;
import io.synod.topics.format.TopicLogs;

/** Kafka gateways of release 0.3.0 stored records in fragments without marking the partition. */
public final class UnmarkedLargeRecords
{
    private UnmarkedLargeRecords()
    {
    }

    /** Such records needed the config {@code max.message.bytes}, unless they compressed well. */
    public static boolean areLikely(final LogOptions options)
    {
        return TopicLogs.config(options, "max.message.bytes").isPresent();
    }
}
