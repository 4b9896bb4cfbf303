// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.spi.CommandTracker;
import io.synod.support.ByteBudget;
import io.synod.topics.format.BatchCodec;
import io.synod.topics.format.RecordFormat;
import io.synod.topics.format.StoredBatch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class PartitionBatchesTest
{
    private record Append(List<byte[]> commands, CompletableFuture<Long> sequence)
    {
    }

    private final BlockingQueue<Append> appends = new LinkedBlockingQueue<>();
    private final List<Long> results = new CopyOnWriteArrayList<>();
    private BatchCodec codec = BatchCodec.GZIP;
    private final ByteBudget budget = new ByteBudget(16 << 20);
    private final PartitionBatches batches =
        new PartitionBatches(this::append, () -> codec, CommandTracker.NONE, budget);

    private CompletableFuture<Long> append(final List<byte[]> commands)
    {
        final Append append = new Append(commands, new CompletableFuture<>());
        appends.add(append);
        return append.sequence;
    }

    private static byte[] command(final OptionalLong timestampMs)
    {
        return new RecordFormat(null, List.of(), timestampMs, new byte[1000]).encode();
    }

    private CompletableFuture<Void> send(final int count) throws InterruptedException
    {
        return batches.add(Collections.nCopies(count, command(OptionalLong.empty()))).thenAccept(results::add);
    }

    /** Takes the only append in flight, and checks how many commands it has. */
    private Append next(final int count, final boolean isBatch) throws InterruptedException
    {
        final Append append = appends.take();
        final byte[] last = append.commands.get(append.commands.size() - 1);
        assertEquals(List.of(count, isBatch, 0), List.of(
            append.commands.size(), StoredBatch.isPayload(new UnsafeBuffer(last), 0, last.length), appends.size()));
        return append;
    }

    @Test
    void theRecordsThatArriveDuringAnAppendBecomeTheNextBatch() throws Exception
    {
        final List<CompletableFuture<Void>> sent = List.of(send(1), send(2), send(1), send(200), send(100));
        next(1, true).sequence.complete(10L);
        next(203, true).sequence.complete(20L);
        next(100, true).sequence.completeExceptionally(new SynodException(Reason.CLOSED, "closed"));

        assertEquals(List.of(10L, 20L, 22L, 23L), results);
        assertTrue(sent.get(4).isCompletedExceptionally());
        assertTrue(batches.isIdle());
    }

    @Test
    void aRejectedBatchIsSentAgainBeforeLaterRecords() throws Exception
    {
        final List<CompletableFuture<Void>> sent = new ArrayList<>(List.of(send(1), send(2), send(2)));
        next(1, true).sequence.complete(1L);
        sent.add(send(1));
        next(4, true).sequence.completeExceptionally(new SynodException(Reason.TOO_LONG, "too long"));
        next(2, true).sequence.completeExceptionally(new RejectedExecutionException());
        next(2, true).sequence.complete(2L);
        next(2, true).sequence.completeExceptionally(new SynodException(Reason.TOO_LONG, "too long"));
        next(1, true).sequence.complete(4L);

        assertEquals(List.of(true, true, false, true),
            sent.stream().map(each -> each.handle((done, ex) -> ex == null).join()).toList());
        assertEquals(List.of(1L, 2L, 4L), results.stream().sorted().toList());
    }

    @Test
    void aSendWaitsWhileOtherPartitionsFillTheBudget() throws Exception
    {
        final CompletableFuture<Long> other =
            new PartitionBatches(this::append, () -> null, CommandTracker.NONE, budget)
            .add(List.of(new byte[32 << 20]));
        final FutureTask<CompletableFuture<Void>> sending = new FutureTask<>(() -> send(100));
        final Thread sender = new Thread(sending);
        sender.start();
        while (sender.getState() != Thread.State.WAITING)
        {
            assertFalse(sending.isDone());
        }

        appends.take().sequence.complete(1L);

        next(100, true).sequence.complete(7L);
        sending.get().get();
        assertEquals(List.of(1L, 7L), List.of(other.get(), results.get(0)));
    }

    @Test
    void aSimulationNeitherBlocksNorStartsATimer() throws Exception
    {
        final PartitionBatches simulated = new PartitionBatches(this::append, () -> codec, CommandTracker.NONE, null);
        final List<byte[]> commands = Collections.nCopies(600, command(OptionalLong.empty()));
        final List<CompletableFuture<Long>> sent =
            List.of(simulated.add(commands), simulated.add(commands), simulated.add(commands));
        next(600, true).sequence.completeExceptionally(new RejectedExecutionException());
        next(600, true).sequence.complete(1L);

        assertTrue(sent.get(0).isCompletedExceptionally());
        assertEquals(1, sent.get(1).getNow(0L));
    }

    @Test
    void recordsThatABatchCannotHoldStaySingle() throws Exception
    {
        for (final OptionalLong other : List.of(OptionalLong.empty(), OptionalLong.of(-1)))
        {
            final CompletableFuture<Long> sent = batches.add(List.of(command(OptionalLong.of(1)), command(other)));
            next(2, false).sequence.complete(1L);
            assertEquals(1, sent.getNow(0L));
        }
        codec = null;
        assertFalse(send(2).isDone());
        next(2, false);
    }
}
