// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.Codec;
import io.synod.Listener;
import io.synod.LogProducer;
import io.synod.Start;
import io.synod.journal.Durability;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Futures of commands, and callbacks that do what they should not. */
@Timeout(value = 1, threadMode = Timeout.ThreadMode.SEPARATE_THREAD, unit = TimeUnit.MINUTES)
@Tag("slow")
final class FuturesTest
{
    /** Commands that may wait at once. */
    private static final int ROOM = 1 << 12;

    private final CountDownLatch release = new CountDownLatch(1);
    private SynodNode node;

    @TempDir
    private Path directory;

    @BeforeEach
    void launches()
    {
        node = builder(1).start();
    }

    @AfterEach
    void closes()
    {
        release.countDown();
        node.close();
    }

    private NodeBuilder builder(final int members)
    {
        return SynodNode.builder(
            0, TestCluster.membersOn(TestCluster.freePorts(members)), directory.resolve("one-of-" + members))
            .option("segmentLength", "4m").durability(Durability.WRITTEN);
    }

    private CompletableFuture<Long> append()
    {
        try
        {
            return node.append(new byte[8]);
        }
        catch (final InterruptedException ex)
        {
            throw new AssertionError(ex);
        }
    }

    /** Appends until the action is attached to a future that is not done yet, so that another thread runs it. */
    private CompletableFuture<Void> runInCallback(final Runnable action)
    {
        final Thread caller = Thread.currentThread();
        final AtomicBoolean isTooLate = new AtomicBoolean();
        CompletableFuture<Void> ran;
        do
        {
            ran = append().thenRun(() ->
            {
                if (caller.equals(Thread.currentThread()))
                {
                    isTooLate.set(true);
                    return;
                }
                action.run();
            });
        }
        while (isTooLate.getAndSet(false));
        return ran;
    }

    private void awaitRelease()
    {
        try
        {
            release.await();
        }
        catch (final InterruptedException ex)
        {
            throw new AssertionError(ex);
        }
    }

    @Test
    void aCommandThatIsNullTakesNoRoom() throws Exception
    {
        for (int i = 0; i < ROOM; i++)
        {
            assertThrows(NullPointerException.class, () -> node.append(null));
        }
        assertEquals(1, append().get());
    }

    @Test
    void whoMustNotWaitIsRefusedWhenThereIsNoRoom() throws Exception
    {
        assertEquals(1, node.appendAsync(new byte[8]).get());
        // Without the other member there is no leader, so that all commands stay.
        try (SynodNode alone = builder(2).start())
        {
            final List<CompletableFuture<Long>> waiting = new ArrayList<>();
            for (int i = 0; i < ROOM; i++)
            {
                waiting.add(alone.appendAsync(new byte[8]));
            }
            assertTrue(waiting.stream().noneMatch(CompletableFuture::isDone));
            assertInstanceOf(RejectedExecutionException.class,
                assertThrows(ExecutionException.class, alone.appendAsync(new byte[8])::get).getCause());
            alone.abort();
        }
    }

    @Test
    void theCallerMayReuseItsArrayAtOnce() throws Exception
    {
        final ByteBuffer scratch = ByteBuffer.allocate(Long.BYTES);
        final Codec<Long> reusing = Codec.of(value -> scratch.putLong(0, value).array(), bytes -> 0L);
        final List<Future<?>> futures = new ArrayList<>();
        for (long sequence = 1; sequence <= 900; sequence += 3)
        {
            futures.add(node.append(scratch.putLong(0, sequence).array()));
            futures.add(node.appendAsync(scratch.putLong(0, sequence + 1).array()));
            futures.add(node.append(sequence + 2, reusing));
        }
        Bus.get(futures.get(futures.size() - 1));
        try (LogProducer producer = Bus.get(node.openProducer("reusing")))
        {
            for (long number = 1; number <= 100; number++)
            {
                futures.add(producer.append(number, scratch.putLong(0, 900 + number).array()));
            }
            Bus.get(futures.get(futures.size() - 1));
        }

        final List<Long> values = new ArrayList<>();
        try (Listener listener = node.listen(Start.sequence(1), Codec.bytes(),
            message -> values.add(ByteBuffer.wrap(message.value()).getLong())))
        {
            assertTrue(listener.awaitHandled(1000, Bus.LONG));
        }
        assertEquals(LongStream.rangeClosed(1, 1000).boxed().toList(), values);
    }

    @Test
    void longCommandsFillOnlyAPartOfTheHeap()
    {
        final byte[] command = new byte[1 << 20];
        try (SynodNode alone = builder(2).start())
        {
            for (long bytes = 0; !alone.appendAsync(command).isDone(); bytes += command.length)
            {
                assertTrue(bytes <= Runtime.getRuntime().maxMemory() / 32, bytes + " bytes are waiting");
            }
            alone.abort();
        }
    }

    @Test
    void aCallbackThatBlocksHoldsUpNoOtherCommand() throws Exception
    {
        final CompletableFuture<Void> blocked = runInCallback(this::awaitRelease);
        final List<CompletableFuture<Long>> others = new ArrayList<>();
        for (int i = 0; i < 2 * ROOM; i++)
        {
            others.add(append().thenApply(sequence -> sequence));
        }
        for (int i = 0; i < others.size(); i++)
        {
            assertEquals(others.get(0).get() + i, others.get(i).get());
        }
        assertFalse(blocked.isDone());
        release.countDown();
        blocked.get();
    }

    @Test
    void callbacksMayWaitForOtherCommands() throws Exception
    {
        // More of them than there are threads for callbacks.
        final List<CompletableFuture<Long>> futures = new ArrayList<>();
        for (int i = 0; i < 256; i++)
        {
            futures.add(append().thenApply(sequence -> append().join()));
        }
        for (final CompletableFuture<Long> future : futures)
        {
            assertTrue(future.get() > 1);
        }
    }

    @Test
    void aCallbackMayThrowAndInterruptItsThread() throws Exception
    {
        final CompletableFuture<Void> failed = runInCallback(() ->
        {
            Thread.currentThread().interrupt();
            throw new StackOverflowError("as of a chain that is too long");
        });
        assertInstanceOf(StackOverflowError.class, assertThrows(ExecutionException.class, failed::get).getCause());
        assertFalse(append().thenApply(sequence -> Thread.currentThread().isInterrupted()).get());
    }

    @Test
    void aCallbackMayCloseTheLog() throws Exception
    {
        append().thenRun(node::close).get();
        assertThrows(IllegalStateException.class, node::newAppender);
    }

    @Test
    void noCallbackIsLostWhenTheLogIsClosed()
    {
        final AtomicInteger told = new AtomicInteger();
        final List<CompletableFuture<Long>> futures = new ArrayList<>();
        for (int i = 0; i < ROOM; i++)
        {
            futures.add(append().whenComplete((sequence, reason) -> told.incrementAndGet()));
        }
        node.close();
        assertEquals(ROOM, told.get());
        assertTrue(futures.stream().allMatch(CompletableFuture::isDone));
    }

    @Test
    void theApplicationMayCompleteAFutureItself() throws Exception
    {
        final CompletableFuture<Long> cancelled = append();
        if (cancelled.cancel(true))
        {
            assertTrue(cancelled.isCancelled() && cancelled.isDone() && cancelled.isCompletedExceptionally());
        }
        final CompletableFuture<Long> completed = append();
        final boolean isFirst = completed.complete(77L);
        assertEquals(isFirst ? 77 : 2, completed.get());
        assertEquals(isFirst ? 77 : 2, completed.thenApply(sequence -> sequence).get());
        assertEquals(3, append().get());
    }
}
