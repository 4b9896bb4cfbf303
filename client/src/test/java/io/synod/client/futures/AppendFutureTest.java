// SPDX-License-Identifier: Apache-2.0
package io.synod.client.futures;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;

import org.agrona.concurrent.YieldingIdleStrategy;
import org.junit.jupiter.api.Test;

import io.synod.client.loop.WaitCause;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class AppendFutureTest
{
    private final Semaphore room = new Semaphore(0);
    private final AppendFuture.Owner owner = length -> room.release();
    private final AppendFuture<Long> future = new AppendFuture<>(owner, () -> WaitCause.NONE);
    private final CompletableFuture<Long> callback = future.thenApply(sequence -> sequence + 1);

    @Test
    void tellsItsSequenceBeforeCallbacksRun() throws Exception
    {
        assertThrows(IllegalStateException.class, future::resultNow);
        future.settle(5L, null);

        assertTrue(future.isDone());
        assertEquals(5, future.get());
        assertEquals(5, future.getNow(0L));
        assertEquals(5, future.resultNow());
        assertThrows(IllegalStateException.class, future::exceptionNow);
        assertFalse(callback.isDone());
        assertEquals(0, room.availablePermits());

        future.runCallbacks();
        assertEquals(6, callback.get());
        assertEquals(1, room.availablePermits());
    }

    /** Returns what a thread has got, once it waits for the future. */
    private CompletableFuture<Object> startWaiting(final Callable<Object> wait, final List<Thread> threads)
    {
        final CompletableFuture<Object> got = new CompletableFuture<>();
        final Thread thread = new Thread(() ->
        {
            try
            {
                got.complete(wait.call());
            }
            catch (final Exception ex)
            {
                got.complete(ex.getClass());
            }
        });
        thread.start();
        while (LockSupport.getBlocker(thread) == null && !got.isDone())
        {
            YieldingIdleStrategy.INSTANCE.idle();
        }
        threads.add(thread);
        return got;
    }

    @Test
    void theOnlyWaiterAllocatesNothing() throws Exception
    {
        final List<Thread> threads = new ArrayList<>();
        final CompletableFuture<Object> got = startWaiting(future::get, threads);
        assertSame(owner, LockSupport.getBlocker(threads.get(0)));
        assertFalse(future.isDone());

        future.settle(5L, null);

        assertEquals(5L, got.get(1, TimeUnit.MINUTES));
    }

    @Test
    void everyWaiterEndsAtItsTimeoutItsInterruptOrTheOutcome() throws Exception
    {
        final List<Thread> threads = new ArrayList<>();
        final CompletableFuture<Object> interrupted = startWaiting(future::get, threads);
        final CompletableFuture<Object> second = startWaiting(future::join, threads);
        threads.get(0).interrupt();
        assertEquals(InterruptedException.class, interrupted.get(1, TimeUnit.MINUTES));
        final AppendFuture<Long> never = new AppendFuture<>(AppendFuture.Owner.NONE, () -> WaitCause.NONE);
        assertThrows(TimeoutException.class, () -> never.get(1, TimeUnit.MILLISECONDS));

        future.settle(5L, null);

        assertEquals(5L, second.get(1, TimeUnit.MINUTES));
    }

    @Test
    void aCallbackThatIsAttachedAfterTheOutcomeWakesTheCallbacks()
    {
        final Semaphore wakeUps = new Semaphore(0);
        final AppendFuture<Long> late = new AppendFuture<>(new AppendFuture.Owner()
        {
            @Override
            public void onCallbacks(final int answerLength)
            {
                room.release();
            }

            @Override
            public void onLateCallback()
            {
                wakeUps.release();
            }
        }, () -> WaitCause.NONE);
        late.settle(5L, null);
        assertFalse(late.hasCallbacks());

        assertFalse(late.thenApply(sequence -> sequence).isDone());

        assertEquals(1, wakeUps.availablePermits());
        assertTrue(late.hasCallbacks());
    }

    @Test
    void theFirstOutcomeWinsWithoutAWaitingThread()
    {
        future.settle(5L, null);
        future.settle(null, new IllegalStateException("too late"));

        assertFalse(future.cancel(false));
        assertFalse(future.complete(7L));
        assertFalse(future.isCompletedExceptionally());
        assertEquals(5, future.join());
    }

    @Test
    void tellsItsFailureBeforeCallbacksRun()
    {
        final Throwable reason = new IllegalStateException("as of a log that was closed");
        future.settle(null, reason);

        assertSame(reason, assertThrows(ExecutionException.class, future::get).getCause());
        assertSame(reason, future.exceptionNow());
        assertThrows(IllegalStateException.class, future::resultNow);
        assertFalse(callback.isDone());

        future.runCallbacks();
        assertSame(reason, assertThrows(ExecutionException.class, callback::get).getCause());
    }
}
