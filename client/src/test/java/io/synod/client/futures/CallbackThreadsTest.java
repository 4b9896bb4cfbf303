// SPDX-License-Identifier: Apache-2.0
package io.synod.client.futures;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

import org.agrona.concurrent.YieldingIdleStrategy;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import io.synod.client.loop.WaitCause;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

@Timeout(value = 1, threadMode = Timeout.ThreadMode.SEPARATE_THREAD, unit = TimeUnit.MINUTES)
final class CallbackThreadsTest
{
    private static final int COUNT = 10_000;

    private static AppendFuture<Long> settled(final long sequence)
    {
        final AppendFuture<Long> future = new AppendFuture<>(AppendFuture.Owner.NONE, () -> WaitCause.NONE);
        future.settle(sequence, null);
        return future;
    }

    @Test
    void runsCallbacksInTheOrderOfTheCommands()
    {
        final CallbackThreads threads = new CallbackThreads(TimeUnit.MINUTES.toMillis(10));
        final List<Long> told = new ArrayList<>();
        final List<CompletableFuture<Boolean>> callbacks = new ArrayList<>();
        for (long sequence = 1; sequence <= COUNT; sequence++)
        {
            final AppendFuture<Long> future = settled(sequence);
            callbacks.add(future.thenApply(told::add));
            threads.add(future);
            threads.wake();
        }
        CompletableFuture.allOf(callbacks.toArray(CompletableFuture[]::new)).join();
        assertEquals(LongStream.rangeClosed(1, COUNT).boxed().toList(), told);
    }

    @Test
    void othersOvertakeACallbackThatTakesLong()
    {
        final CallbackThreads threads = new CallbackThreads(1);
        final CountDownLatch release = new CountDownLatch(1);
        final AppendFuture<Long> slow = settled(1);
        final CompletableFuture<Void> slowCallback = slow.thenRun(() -> awaitQuietly(release));
        final AppendFuture<Long> next = settled(2);
        final CompletableFuture<Long> nextCallback = next.thenApply(sequence -> sequence);
        threads.add(slow);
        threads.add(next);
        threads.wake();

        assertEquals(2, nextCallback.join());
        assertFalse(slowCallback.isDone());
        release.countDown();
        slowCallback.join();
    }

    /** Returns once a thread that waits for a future was unparked through {@code threads}. */
    private static void parkAndUnpark(final CallbackThreads threads) throws InterruptedException
    {
        final AppendFuture<Long> future = new AppendFuture<>(new AppendFuture.Owner()
        {
            @Override
            public void onCallbacks(final int answerLength)
            {
                throw new AssertionError("the future has no callbacks");
            }

            @Override
            public void unpark(final Thread waiter)
            {
                threads.unpark(waiter);
            }
        }, () -> WaitCause.NONE);
        final Thread waiter = new Thread(future::join);
        waiter.start();
        while (waiter.getState() != Thread.State.TIMED_WAITING)
        {
            YieldingIdleStrategy.INSTANCE.idle();
        }
        future.settle(1L, null);
        waiter.join();
    }

    @Test
    void aWaiterIsUnparkedWhetherTheThreadIsMissingBlockedOrIdle() throws InterruptedException
    {
        final CallbackThreads threads = new CallbackThreads(TimeUnit.MINUTES.toMillis(10));
        parkAndUnpark(threads);

        final CountDownLatch started = new CountDownLatch(1);
        final CountDownLatch release = new CountDownLatch(1);
        threads.add(() ->
        {
            started.countDown();
            awaitQuietly(release);
        });
        threads.wake();
        started.await();
        parkAndUnpark(threads);

        release.countDown();
        threads.awaitAll(TimeUnit.MINUTES.toNanos(1));
        parkAndUnpark(threads);
    }

    private static void awaitQuietly(final CountDownLatch latch)
    {
        try
        {
            latch.await();
        }
        catch (final InterruptedException ex)
        {
            throw new AssertionError(ex);
        }
    }
}
