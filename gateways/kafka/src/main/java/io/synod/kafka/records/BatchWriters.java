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
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.DoubleSupplier;
import java.util.function.Predicate;

import io.netty.util.concurrent.DefaultThreadFactory;
import org.apache.kafka.common.protocol.Errors;

import io.synod.kafka.cluster.Leaders;
import io.synod.kafka.cluster.Partition;
import io.synod.kafka.cluster.TopicCache;
import io.synod.role.Limits;
import io.synod.spi.LocalReplica;
import io.synod.spi.PartitionMarks;

/** The open {@link BatchWriter} of each producer and partition. Thread-safe. */
final class BatchWriters implements AutoCloseable
{
    /** How long a writer may make no progress before it is ended. This is Kafka producers' default request timeout. */
    private static final long STALE_NS = TimeUnit.SECONDS.toNanos(30);
    private static final long SWEEP_SECONDS = 2;
    /**
     * A partition that has stored nothing for this long loses its batches if the memory runs out. Resends can reorder
     * records, so this is no shorter than a gateway's lease, whose end has the same effect.
     */
    private static final long STUCK_NS = TimeUnit.SECONDS.toNanos(6);
    private static final double SCARCE_LOAD = 0.9;
    /** Beyond this number of writers in all partitions, idle ones are ended. */
    private static final int MAX_WRITERS = 65_536;

    /** The writers of one partition, by {@link Submission#writerId}. */
    private record Writers(Turns turns, Map<Long, BatchWriter> byId)
    {
    }

    private final Map<Integer, Writers> partitions = new ConcurrentHashMap<>();
    private final AtomicInteger count = new AtomicInteger();
    private final ScheduledExecutorService timer =
        Executors.newSingleThreadScheduledExecutor(new DefaultThreadFactory("synod-kafka-writers", true));
    private final TopicCache topics;
    private final Leaders leaders;
    private final DoubleSupplier memoryLoad;
    private final Duration producerExpiry;
    /** Half of a log's sessions. The rest is left for native clients, and for sessions that are still closing. */
    private final int maxPerPartition;
    private final int maxCommandLength;

    BatchWriters(
        final TopicCache topics, final Leaders leaders, final Duration producerExpiry, final Limits limits,
        final DoubleSupplier memoryLoad)
    {
        this.topics = topics;
        this.memoryLoad = memoryLoad;
        this.leaders = leaders;
        this.producerExpiry = producerExpiry;
        maxPerPartition = Math.max(1, limits.maxSessions() / 2);
        maxCommandLength = limits.maxCommandLength();
        final Future<?> unused = timer.scheduleWithFixedDelay(
            this::sweep, SWEEP_SECONDS, SWEEP_SECONDS, TimeUnit.SECONDS);
    }

    /** Appends a batch as {@link BatchWriter#write} does, when its {@linkplain Turns turn} has come. */
    CompletableFuture<Long> write(final Submission submission)
    {
        final AtomicReference<CompletableFuture<Long>> offset = new AtomicReference<>();
        // Queue the batch inside compute(), so that the sweep cannot remove the partition's entry meanwhile.
        partitions.compute(submission.partition().info().id(), (id, old) ->
        {
            final Writers writers =
                old != null ? old : new Writers(new Turns(maxPerPartition), new ConcurrentHashMap<>());
            offset.set(writers.turns.add(submission.writerId(), submission.batch(), () ->
                submission.batch().large().isEmpty() ? start(writers, submission) : startLarge(writers, submission)));
            return writers;
        }).turns.startReady();
        return offset.get();
    }

    private CompletableFuture<Long> startLarge(final Writers writers, final Submission submission)
    {
        checkWanted(submission);
        final LargeWrites fragments = new LargeWrites(submission.partition().log(), maxCommandLength);
        return topics.mark(submission.partition(), PartitionMarks::withLargeRecords)
            .thenCompose(marked -> fragments.store(submission.batch()))
            .thenCompose(batch -> start(writers, submission.with(batch)));
    }

    private void checkWanted(final Submission submission)
    {
        if (timer.isShutdown() || !leaders.isServedHere(submission.partition().info()))
        {
            throw Errors.NOT_LEADER_OR_FOLLOWER.exception();
        }
        if (submission.isAbandoned().getAsBoolean())
        {
            throw Errors.NETWORK_EXCEPTION.exception();
        }
    }

    /** Only one thread at a time calls this for a partition. */
    private CompletableFuture<Long> start(final Writers writers, final Submission submission)
    {
        checkWanted(submission);
        final Partition partition = submission.partition();
        final Batch batch = submission.batch();
        final short epoch = batch.isIdempotent() ? batch.epoch() : 0;
        final long ballot = leaders.localReplica(partition.info()).map(LocalReplica::leaderBallot).orElse(0L);
        final BatchWriter old = writers.byId.get(submission.writerId());
        final boolean isSameTransaction = old != null && old.transaction() == submission.transaction();
        if (old != null && old.isUsable(ballot, batch))
        {
            if (old.epoch() > epoch || (old.epoch() == epoch && old.transaction() > submission.transaction()))
            {
                throw (old.epoch() > epoch ? Errors.INVALID_PRODUCER_EPOCH : Errors.INVALID_TXN_STATE).exception();
            }
            if (old.epoch() == epoch && isSameTransaction)
            {
                return old.write(batch, submission.maxLength());
            }
        }
        if (old != null)
        {
            end(writers, submission.writerId(), old,
                (old.epoch() < epoch ? Errors.INVALID_PRODUCER_EPOCH : Errors.NOT_LEADER_OR_FOLLOWER).exception());
        }
        if (submission.isBehindFailure())
        {
            throw Errors.NOT_ENOUGH_REPLICAS.exception("an earlier batch may have failed, and must be resent first");
        }
        endIdleIfFull(writers);
        final int first = batch.firstSequence();
        final int start = isSameTransaction ? old.firstSequenceAfter(epoch, first) : first;
        final BatchWriter writer =
            new BatchWriter(epoch, start, submission.isOldest(), ballot, submission.permit());
        writers.byId.put(submission.writerId(), writer);
        count.incrementAndGet();
        writer.open(partition.log(), submission.leaderEpoch(), batch, producerExpiry,
            () -> leaders.isServedHere(partition.info()));
        return writer.write(batch, submission.maxLength());
    }

    /** Frees a session for a new writer. A producer whose idle writer is ended gets a new one with its next batch. */
    private void endIdleIfFull(final Writers writers)
    {
        if (writers.byId.size() >= maxPerPartition || count.get() >= MAX_WRITERS)
        {
            writers.byId.entrySet().stream().filter(each -> !writers.turns.isBusy(each.getKey())).findAny().ifPresent(
                idle -> end(writers, idle.getKey(), idle.getValue(), Errors.NOT_LEADER_OR_FOLLOWER.exception()));
        }
    }

    private void end(final Writers writers, final long id, final BatchWriter writer, final Throwable cause)
    {
        if (writers.byId.remove(id, writer))
        {
            count.decrementAndGet();
        }
        writer.end(cause);
    }

    private void sweep()
    {
        if (memoryLoad.getAsDouble() >= SCARCE_LOAD)
        {
            partitions.values().stream().filter(each -> !each.turns.isIdle() && each.turns.isQuietFor(STUCK_NS))
                .forEach(this::shed);
        }
        endIf(writer -> writer.isStale(STALE_NS));
    }

    private void shed(final Writers writers)
    {
        final Throwable error = Errors.KAFKA_STORAGE_ERROR.exception(
            "the partition stores nothing, because its disks are full or it has no majority: see 'synod doctor'");
        writers.turns.shed(error);
        Map.copyOf(writers.byId).forEach((id, writer) -> end(writers, id, writer, error));
    }

    private void endIf(final Predicate<BatchWriter> condition)
    {
        partitions.forEach((logId, writers) ->
        {
            writers.byId.forEach((id, writer) ->
            {
                if (condition.test(writer))
                {
                    end(writers, id, writer,
                        Errors.REQUEST_TIMED_OUT.exception("the partition has no majority, or its disks are full"));
                }
            });
            partitions.computeIfPresent(logId, (id, same) ->
                same.turns.isIdle() && same.turns.isQuietFor(STALE_NS) && same.byId.isEmpty() ? null : same);
        });
    }

    @Override
    public void close()
    {
        timer.shutdownNow();
        endIf(writer -> true);
    }
}
