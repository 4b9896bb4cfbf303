// SPDX-License-Identifier: Apache-2.0
package io.synod.client.futures;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import io.synod.SynodException;
import io.synod.client.Members;
import io.synod.client.aeron.CallerHost;
import io.synod.client.loop.ClientLoop;
import io.synod.client.loop.FakeTransport;
import io.synod.client.loop.RemoteClient;
import io.synod.client.loop.WaitCause;
import io.synod.failure.Reason;
import io.synod.spi.CommandTracker;
import io.synod.support.Causes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Timeout(value = 1, threadMode = Timeout.ThreadMode.SEPARATE_THREAD, unit = TimeUnit.MINUTES)
final class LogFuturesTest
{
    private final FakeTransport transport = new FakeTransport();
    private final ClientLoop loop = transport.newLoop();

    private LogFutures newFutures()
    {
        return newFutures(Callbacks.onThreads());
    }

    private LogFutures newFutures(final Callbacks callbacks)
    {
        return newFutures(loop, callbacks);
    }

    private LogFutures newFuturesWithoutIoThread()
    {
        return newFutures(transport.newLoop(owned -> new CallerHost(owned, () -> null)), Callbacks.onThreads());
    }

    private static LogFutures newFutures(final ClientLoop loop, final Callbacks callbacks)
    {
        return new LogFutures(
            loop, callbacks, task -> new RemoteClient(loop.connect(task, null), Members.NOBODY, 1), () -> {});
    }

    /** Returns the future of a command that the next step fails. */
    private CompletableFuture<Long> appendWithoutChannels(final LogFutures futures)
    {
        transport.opening = CompletableFuture.failedFuture(new IllegalStateException("no such host"));
        return futures.client().commands().tryAdd(Request.command(new byte[1], Outcome.SEQUENCE));
    }

    @Test
    void aLogThatIsClosedWhileItConnectsHasNoFault() throws InterruptedException
    {
        try (LogFutures futures = new LogFutures(loop, Callbacks.onThreads(), task ->
        {
            throw new SynodException(Reason.CLOSED, "the client is closed");
        }, () -> {}))
        {
            final CompletableFuture<Long> waiting =
                futures.client().commands().add(Request.command(new byte[1], Outcome.SEQUENCE));


            assertEquals(Reason.CLOSED, Causes.reasonOf(assertThrows(ExecutionException.class, waiting::get)));
        }
    }

    @Test
    void aGapDoesNotSlowTheSendsOfOtherThreads()
    {
        try (LogFutures futures = newFutures())
        {
            final CompletableFuture<?> failed = futures.tracker().refuse(new IllegalArgumentException("no encoding"));

            assertTrue(futures.tracker().mayHaveGap());
            assertFalse(CompletableFuture.supplyAsync(futures.tracker()::mayHaveGap, task -> new Thread(task).start())
                .join());
            assertThrows(ExecutionException.class, failed::get);
            assertFalse(futures.tracker().mayHaveGap());
        }
    }

    @Test
    void eachOfTwoGapsMustBeSeen()
    {
        try (LogFutures futures = newFutures())
        {
            final CommandTracker tracker = futures.tracker();
            for (int read = 0; read < 3; read++)
            {
                final CommandTracker.Held<Long> earlier = tracker.hold();
                final CompletableFuture<?> later = tracker.refuse(new BackPressureException("full"));
                earlier.settle(null, new IllegalStateException("refused")).run();
                if (read < 2)
                {
                    assertThrows(ExecutionException.class, (read == 0 ? earlier.future() : later)::get);
                }

                // Reading a command that follows both gaps closes both.
                final CompletableFuture<?> next = tracker.refuseAfterGap().orElseThrow();
                assertThrows(ExecutionException.class, next::get);
                assertFalse(tracker.mayHaveGap());
            }
        }
    }

    @Test
    void asynchronousCallbacksThatGetTheFailureHandleIt()
    {
        final List<Function<CompletableFuture<Long>, Future<?>>> callbacks = List.of(
            future -> future.whenCompleteAsync((value, failure) -> {}),
            future -> future.handleAsync((value, failure) -> value),
            future -> future.exceptionallyAsync(failure -> 0L),
            future -> future.exceptionallyAsync(failure -> 0L, Runnable::run),
            future -> future.exceptionallyComposeAsync(CompletableFuture::failedFuture),
            future -> future.exceptionallyComposeAsync(CompletableFuture::failedFuture, Runnable::run));
        for (final Function<CompletableFuture<Long>, Future<?>> callback : callbacks)
        {
            final AppendFuture<Long> future = new AppendFuture<>(AppendFuture.Owner.NONE, () -> WaitCause.NONE);
            assertFalse(callback.apply(future).isDone());
            assertTrue(future.attention.isHandled());
        }
    }

    @Test
    void aFaultOfTheNodeFailsCommandsWhileTheClientIsStillConnecting() throws InterruptedException
    {
        final RuntimeException fault = new IllegalStateException("the state machine threw");
        try (LogFutures futures = newFutures())
        {
            final CompletableFuture<Long> waiting =
                futures.client().commands().add(Request.command(new byte[1], Outcome.SEQUENCE));
            transport.opening = new CompletableFuture<>();
            loop.doWork();

            futures.onFault(fault);

            assertSame(fault, assertThrows(ExecutionException.class, waiting::get).getCause().getCause());
        }
    }

    @Test
    void withoutAnIoThreadADerivedFutureCompletes()
    {
        try (LogFutures futures = newFuturesWithoutIoThread())
        {
            final CompletableFuture<Long> future = appendWithoutChannels(futures).thenApply(Math::negateExact);

            assertThrows(ExecutionException.class, () -> future.get(10, TimeUnit.SECONDS));
        }
    }

    @Test
    void withoutAnIoThreadAForkJoinPoolCanWait() throws Exception
    {
        final ForkJoinPool pool = new ForkJoinPool(1);
        try (LogFutures futures = newFuturesWithoutIoThread())
        {
            final CompletableFuture<Long> future = appendWithoutChannels(futures);

            CompletableFuture.runAsync(
                () -> assertThrows(ExecutionException.class, () -> future.get(10, TimeUnit.SECONDS)), pool).get();
        }
        finally
        {
            pool.shutdown();
        }
    }

    @Test
    @Timeout(value = 10, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void withoutAnIoThreadAnInterruptedCallerCanJoin()
    {
        try (LogFutures futures = newFuturesWithoutIoThread())
        {
            final CompletableFuture<Long> future = appendWithoutChannels(futures);
            Thread.currentThread().interrupt();

            assertThrows(CompletionException.class, future::join);
            assertTrue(Thread.interrupted());
        }
    }

    @Test
    void aStepDoesNotWaitUntilAThreadCanBeStarted()
    {
        final AtomicInteger refusals = new AtomicInteger();
        final AtomicBoolean hasThreads = new AtomicBoolean(true);
        final Callbacks callbacks = Callbacks.on(task ->
        {
            if (!hasThreads.get())
            {
                refusals.incrementAndGet();
                throw new OutOfMemoryError("unable to create native thread");
            }
            task.run();
        });
        try (LogFutures futures = newFutures(callbacks))
        {
            final CompletableFuture<Long> future = appendWithoutChannels(futures);
            final CompletableFuture<Long> callback = future.exceptionally(failure -> 0L);
            hasThreads.set(false);

            loop.doWork();
            assertTrue(future.isCompletedExceptionally());
            assertFalse(callback.isDone());
            assertTrue(refusals.get() < 10, refusals + " attempts in one step");

            hasThreads.set(true);
            transport.nowNs += TimeUnit.MILLISECONDS.toNanos(10);
            loop.doWork();
            assertTrue(callback.isDone());
        }
    }
}
