// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.records;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import org.apache.kafka.common.protocol.Errors;

import io.synod.OrderedLog;
import io.synod.kafka.transactions.Permit;

/**
 * The production {@link BatchWriter}s of a simulated gateway. Unlike {@link BatchWriters}, which has a thread, it does
 * not reject a batch that is older than its writer, and leaves that to the log.
 */
public final class SimulatedWriters
{
    private static final Duration EXPIRY = Duration.ofDays(1);

    private record Key(int logId, int leaderEpoch, long producerId, short epoch)
    {
    }

    private final Map<Key, BatchWriter> writers = new HashMap<>();

    /** Returns the offset of the first record. */
    public CompletableFuture<Long> write(
        final OrderedLog log, final int leaderEpoch, final Permit permit, final int firstSequence,
        final List<byte[]> records)
    {
        final Batch batch = new Batch(
            permit.tag().producerId(), permit.tag().epoch(), firstSequence, List.of(records), List.of(), 1, -1, true,
            false);
        final Key key = new Key(log.logId(), leaderEpoch, batch.producerId(), batch.epoch());
        final BatchWriter old = writers.get(key);
        if (old != null && old.isUsable(0, batch) && old.transaction() == permit.tag().number())
        {
            return old.write(batch, LongBatches.ANY_LENGTH);
        }
        if (old != null)
        {
            old.end(Errors.NOT_LEADER_OR_FOLLOWER.exception());
        }
        final BatchWriter writer = new BatchWriter(batch.epoch(), firstSequence, true, 0, permit);
        writers.put(key, writer);
        writer.open(log, leaderEpoch, batch, EXPIRY, () -> true);
        return writer.write(batch, LongBatches.ANY_LENGTH);
    }
}
