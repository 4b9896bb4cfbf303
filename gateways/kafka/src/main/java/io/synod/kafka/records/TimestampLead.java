// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.records;

import java.util.concurrent.TimeUnit;

import io.synod.LogOptions;
import io.synod.topics.format.TopicLogs;

/** How far a topic's timestamps may be ahead of their time of storage. Only Produce enforces it. */
record TimestampLead(long ms)
{
    static final String CONFIG = "message.timestamp.after.max.ms";
    /** As in Kafka 4. */
    static final TimestampLead DEFAULT = new TimestampLead(TimeUnit.HOURS.toMillis(1));

    static TimestampLead of(final LogOptions options)
    {
        return TopicLogs.config(options, CONFIG).map(Long::parseLong).map(TimestampLead::new).orElse(DEFAULT);
    }

    long maxTimestampMs(final long nowMs)
    {
        return nowMs + Math.min(ms, Long.MAX_VALUE - nowMs);
    }
}
