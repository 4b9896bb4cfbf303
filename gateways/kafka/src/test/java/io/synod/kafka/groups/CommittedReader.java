// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.groups;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;

import org.agrona.DirectBuffer;

import io.synod.simulation.LogsHost;
import io.synod.topics.reading.Isolation;
import io.synod.topics.reading.PartitionCursor;
import io.synod.topics.reading.RecordSink;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Reads committed records with the production cursor, again and again from a random partition and offset. */
final class CommittedReader implements RecordSink
{
    private final LogsHost host;
    private final TransactionLedger ledger;
    private final CompletableFuture<Void> end = new CompletableFuture<>();
    private ModelPartition partition;
    private int epoch;
    private PartitionCursor cursor;
    private long next;

    private CommittedReader(final LogsHost host)
    {
        this.host = host;
        ledger = TransactionLedger.of(host);
    }

    static CompletableFuture<Void> start(final LogsHost host)
    {
        final CommittedReader reader = new CommittedReader(host);
        reader.subscribe();
        reader.poll();
        return reader.end;
    }

    private void subscribe()
    {
        partition = ModelTopic.of(host).partitions.get(host.random().nextInt(ModelTopic.PARTITIONS));
        epoch = partition.epoch();
        next = 1L + host.random().nextInt((int)partition.end());
        final PartitionLink link = new PartitionLink(partition, host, () -> false, () -> true);
        cursor = new PartitionCursor(link::subscribe, next, Isolation.COMMITTED, this);
    }

    private void poll()
    {
        if (ledger.isDone())
        {
            end.complete(null);
            return;
        }
        if (epoch != partition.epoch() || host.random().nextInt(100) == 0)
        {
            cursor.close();
            subscribe();
        }
        cursor.poll(1 + host.random().nextInt(20));
        final Future<?> unused = host.after(Duration.ofMillis(host.random().nextInt(60))).thenRun(this::poll);
    }

    @Override
    public boolean onRecord(
        final long sequence, final long timeNs, final DirectBuffer buffer, final int offset, final int length)
    {
        check(sequence, true);
        ledger.onRead(buffer, offset);
        return true;
    }

    @Override
    public boolean onBatch(
        final long sequence, final long timeNs, final int count, final DirectBuffer buffer, final int offset,
        final int length)
    {
        throw new AssertionError("the log has no batches");
    }

    @Override
    public void onSkipped(final long sequence, final long timeNs)
    {
        check(sequence, false);
    }

    private void check(final long sequence, final boolean isVisible)
    {
        assertEquals(next++, sequence, "T4: the next sequence of a reader");
        if (partition.isRecord(sequence))
        {
            assertEquals(partition.outcomeOf(sequence), Optional.of(isVisible),
                () -> "T1: whether command " + sequence + " of " + partition.info.name() + " is committed");
        }
    }
}
