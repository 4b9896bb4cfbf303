// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.OrderedLog;
import io.synod.failure.Reason;
import io.synod.spi.CommandTracker;
import io.synod.support.ByteBudget;
import io.synod.support.Causes;
import io.synod.support.Daemon;
import io.synod.topics.format.BatchBuilder;
import io.synod.topics.format.BatchCodec;
import io.synod.topics.format.RecordFormat;
import io.synod.topics.format.StoredBatch;

/**
 * Collects a compressing {@link Producer}'s records for one partition. One append is in flight at a time, and the
 * records that arrive meanwhile become the next batch. So no record waits for a timer, and batches grow with the load.
 * Thread-safe.
 */
final class PartitionBatches
{
    /** The uncompressed size at which a batch ends. */
    static final int BATCH_BYTES = 256 << 10;

    private static final long MAX_WAITING_BYTES = 2L * BATCH_BYTES;
    private static final Executor LATER = CompletableFuture.delayedExecutor(1, TimeUnit.MILLISECONDS);

    /** The commands of one call, which must stay in one append. */
    private record Send(List<byte[]> commands, long bytes, CommandTracker.Held<Long> held)
    {
    }

    private final Function<List<byte[]>, CompletableFuture<Long>> log;
    private final Supplier<BatchCodec> codec;
    private final CommandTracker tracker;
    /** Counts the commands that are waiting or in flight. Null in a simulation. */
    private final ByteBudget.Share memory;
    private final Deque<Send> waiting = new ArrayDeque<>();
    /** Completes the futures, in order. That runs callbacks, which may wait for the next append, so it comes last. */
    private final Queue<Runnable> results = new ConcurrentLinkedQueue<>();
    private long waitingBytes;
    /** It shrinks if the log rejects a batch, because only the log's leader knows the limit. */
    private long batchBytes = BATCH_BYTES;
    private boolean isSending;

    /**
     * Creates an empty queue.
     *
     * @param log      appends commands atomically, as {@link OrderedLog#appendAllAsync} does.
     * @param codec    returns the current codec, or null while the topic stores single records.
     * @param tracker  of the same log.
     * @param budget   limits this queue together with others. Null in a simulation: the queue is then unbounded, and an
     *                 append without capacity fails.
     */
    PartitionBatches(
        final Function<List<byte[]>, CompletableFuture<Long>> log, final Supplier<BatchCodec> codec,
        final CommandTracker tracker, final ByteBudget budget)
    {
        this.log = log;
        this.codec = codec;
        this.tracker = tracker;
        memory = budget == null ? null : budget.newShare();
    }

    synchronized boolean isIdle()
    {
        return !isSending;
    }

    /** Returns the sequence of the first command. Blocks while too many commands are waiting. */
    CompletableFuture<Long> add(final List<byte[]> commands) throws InterruptedException
    {
        final Send send = new Send(commands, bytesOf(commands), tracker.hold());
        final boolean mustSend;
        try
        {
            mustSend = admit(send);
        }
        catch (final InterruptedException ex)
        {
            // The caller learns that from the exception.
            send.held.settle(null, null).run();
            throw ex;
        }
        if (mustSend)
        {
            resume();
        }
        return send.held.future();
    }

    private static long bytesOf(final List<byte[]> commands)
    {
        long bytes = 0;
        for (final byte[] command : commands)
        {
            bytes += command.length + OrderedLog.ATOMIC_COMMAND_OVERHEAD;
        }
        return bytes;
    }

    /** Takes the memory for a send, and queues it. Returns whether the caller must send. */
    private boolean admit(final Send send) throws InterruptedException
    {
        if (memory != null && !memory.tryTake(send.bytes))
        {
            // Only callbacks release this memory, so they must not wait for it.
            final boolean isCallback = Thread.currentThread().getName().equals(Daemon.CALLBACKS);
            memory.take(send.bytes, () -> isCallback);
        }
        try
        {
            return enqueue(send);
        }
        catch (final InterruptedException ex)
        {
            release(send);
            throw ex;
        }
    }

    private void release(final Send send)
    {
        if (memory != null)
        {
            memory.release(send.bytes);
        }
    }

    private synchronized boolean enqueue(final Send send) throws InterruptedException
    {
        while (memory != null && waitingBytes >= MAX_WAITING_BYTES)
        {
            wait();
        }
        waiting.add(send);
        waitingBytes += send.bytes;
        final boolean wasIdle = !isSending;
        isSending = true;
        return wasIdle;
    }

    private synchronized List<Send> take()
    {
        final List<Send> taken = new ArrayList<>();
        long bytes = 0;
        while (!waiting.isEmpty() && (taken.isEmpty() || bytes + waiting.peek().bytes <= batchBytes))
        {
            final Send send = waiting.remove();
            waitingBytes -= send.bytes;
            final Optional<RuntimeException> obstacle = send.held.obstacle();
            if (obstacle.isPresent())
            {
                settle(send, 0, obstacle.get());
            }
            else
            {
                bytes += send.bytes;
                taken.add(send);
            }
        }
        isSending = !taken.isEmpty();
        notifyAll();
        return taken;
    }

    private void resume()
    {
        List<Send> sends = take();
        while (!sends.isEmpty() && send(sends))
        {
            sends = take();
        }
        completeFutures();
    }

    private void completeFutures()
    {
        for (Runnable result = results.poll(); result != null; result = results.poll())
        {
            result.run();
        }
    }

    /** Returns true if the append has already ended, so that the caller continues. Otherwise a callback does. */
    private boolean send(final List<Send> sends)
    {
        final CompletableFuture<Boolean> ended = CompletableFuture.completedFuture(sends)
            .thenCompose(all -> log.apply(commandsOf(all))).handle((first, ex) -> onAppended(sends, first, ex));
        if (ended.getNow(false))
        {
            return true;
        }
        final Future<?> unused = ended.thenAccept(hasCapacity ->
            (hasCapacity ? (Executor)Runnable::run : LATER).execute(this::resume));
        return false;
    }

    /** Returns false if the client had no capacity for the append. */
    private synchronized boolean onAppended(final List<Send> sends, final Long first, final Throwable failure)
    {
        final boolean isFull =
            memory != null && failure != null && Causes.unwrapAll(failure) instanceof RejectedExecutionException;
        if (isFull || (failure != null && sends.size() > 1 && Causes.reasonOf(failure) == Reason.TOO_LONG))
        {
            // Nothing was appended, so the records can be sent again.
            final long bytes = sends.stream().mapToLong(Send::bytes).sum();
            for (int index = sends.size() - 1; index >= 0; index--)
            {
                waiting.addFirst(sends.get(index));
            }
            waitingBytes += bytes;
            batchBytes = isFull ? batchBytes : bytes / 2;
            return !isFull;
        }
        long next = failure == null ? first : 0;
        for (final Send send : sends)
        {
            settle(send, next, failure);
            next += send.commands.size();
        }
        return true;
    }

    private void settle(final Send send, final long sequence, final Throwable failure)
    {
        results.add(send.held.settle(sequence, failure));
        release(send);
    }

    /** Returns the commands of a batch, or the single records if a batch is longer, or cannot hold them. */
    private List<byte[]> commandsOf(final List<Send> sends)
    {
        final List<byte[]> singles = sends.stream().flatMap(send -> send.commands.stream()).toList();
        final long bytes = bytesOf(singles);
        final BatchCodec current = codec.get();
        if (current == null || singles.size() > StoredBatch.MAX_RECORDS || bytes > StoredBatch.MAX_EXPANDED_LENGTH)
        {
            return singles;
        }
        final List<RecordFormat> records =
            singles.stream().map(command -> RecordFormat.decode(new UnsafeBuffer(command), 0, command.length)).toList();
        final boolean hasTimestamps = records.get(0).timestampMs().isPresent();
        if (!records.stream().allMatch(
            record -> record.timestampMs().isPresent() == hasTimestamps && record.timestampMs().orElse(0) >= 0))
        {
            return singles;
        }
        final BatchBuilder builder = new BatchBuilder(hasTimestamps);
        records.forEach(builder::add);
        final List<byte[]> batch = StoredBatch.commands(builder.build(current), singles.size());
        return bytesOf(batch) < bytes ? batch : singles;
    }
}
