// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.records;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

import io.netty.util.concurrent.DefaultThreadFactory;
import org.apache.kafka.common.protocol.Errors;

import io.synod.kafka.cluster.Leaders;
import io.synod.kafka.cluster.Partition;
import io.synod.logs.LocalReplica;

/** The open {@link BatchWriter} of each producer and partition. Thread-safe. */
final class BatchWriters implements AutoCloseable
{
    /** How long a writer may make no progress before it is ended. This is Kafka producers' default request timeout. */
    private static final long STALE_NS = TimeUnit.SECONDS.toNanos(30);
    private static final long SWEEP_SECONDS = 5;
    private static final int MAX_WRITERS = 65_536;

    private record Key(int logId, long producerId)
    {
    }

    private final Map<Key, BatchWriter> writers = new ConcurrentHashMap<>();
    private final ScheduledExecutorService timer =
        Executors.newSingleThreadScheduledExecutor(new DefaultThreadFactory("synod-kafka-writers", true));
    private final Leaders leaders;
    private final Duration producerExpiry;

    BatchWriters(final Leaders leaders, final Duration producerExpiry)
    {
        this.leaders = leaders;
        this.producerExpiry = producerExpiry;
        final Future<?> unused = timer.scheduleWithFixedDelay(
            () -> endIf(writer -> writer.isStale(STALE_NS)), SWEEP_SECONDS, SWEEP_SECONDS, TimeUnit.SECONDS);
    }

    /** Appends a batch as {@link BatchWriter#write} does. May throw instead of returning a failed future. */
    CompletableFuture<Long> write(final Partition partition, final Batch batch)
    {
        if (!leaders.isServedHere(partition.info()))
        {
            throw Errors.NOT_LEADER_OR_FOLLOWER.exception();
        }
        final Key key = new Key(partition.info().id(), batch.isIdempotent() ? batch.producerId() : -1);
        final short epoch = batch.isIdempotent() ? batch.epoch() : 0;
        final long ballot = leaders.localReplica(partition.info()).map(LocalReplica::leaderBallot).orElse(0L);
        while (true)
        {
            final BatchWriter old = writers.get(key);
            if (old != null && old.isUsable(ballot, batch) && old.epoch() >= epoch)
            {
                return old.epoch() == epoch ?
                    old.write(batch) : CompletableFuture.failedFuture(Errors.INVALID_PRODUCER_EPOCH.exception());
            }
            if (old == null && writers.size() >= MAX_WRITERS)
            {
                throw Errors.REQUEST_TIMED_OUT.exception("the gateway has too many active producers");
            }
            final BatchWriter writer = new BatchWriter(epoch, ballot);
            if (old == null ? writers.putIfAbsent(key, writer) == null : writers.replace(key, old, writer))
            {
                if (old != null)
                {
                    // Another connection may just have given the old writer a batch. If the epoch is unchanged, fail
                    // that batch with a retriable error.
                    old.end((old.epoch() < epoch ? Errors.INVALID_PRODUCER_EPOCH : Errors.NOT_LEADER_OR_FOLLOWER)
                        .exception());
                }
                writer.open(partition.log(), batch, producerExpiry, () -> leaders.isServedHere(partition.info()));
                return writer.write(batch);
            }
        }
    }

    private void endIf(final Predicate<BatchWriter> condition)
    {
        writers.forEach((key, writer) ->
        {
            if (condition.test(writer) && writers.remove(key, writer))
            {
                writer.end(Errors.REQUEST_TIMED_OUT.exception("the partition has no majority, or its disks are full"));
            }
        });
    }

    @Override
    public void close()
    {
        timer.shutdownNow();
        endIf(writer -> true);
    }
}
