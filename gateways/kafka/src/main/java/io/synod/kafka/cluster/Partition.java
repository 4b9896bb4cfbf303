// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.cluster;

import java.util.concurrent.atomic.AtomicLong;

import io.synod.LogInfo;
import io.synod.OrderedLog;

/**
 * A partition that is open for reading and writing.
 *
 * @param topic           the topic's name in Synod.
 * @param acknowledgedEnd the offset after the last record that this gateway has acknowledged. A replica publishes its
 *     last sequence only after it has acknowledged the records, so a fetch could otherwise report too low an end.
 */
public record Partition(String topic, LogInfo info, OrderedLog log, AtomicLong acknowledgedEnd)
{
    public void onAcknowledged(final long endOffset)
    {
        acknowledgedEnd.accumulateAndGet(endOffset, Math::max);
    }
}
