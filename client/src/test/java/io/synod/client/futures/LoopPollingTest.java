// SPDX-License-Identifier: Apache-2.0
package io.synod.client.futures;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import org.agrona.concurrent.Agent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.junit.jupiter.api.Assertions.assertTrue;

@Timeout(value = 1, threadMode = Timeout.ThreadMode.SEPARATE_THREAD, unit = TimeUnit.MINUTES)
final class LoopPollingTest
{
    @Test
    void aLoopThatWaitsForRoomGoesOnWhenItIsClosed() throws Exception
    {
        final ScheduledExecutorService loop = Executors.newSingleThreadScheduledExecutor();
        try
        {
            final LoopPolling polling = new LoopPolling(loop);
            final CountDownLatch waiting = new CountDownLatch(1);
            final CompletableFuture<Void> freed = CompletableFuture.runAsync(() -> polling.freeCapacity(() ->
            {
                waiting.countDown();
                return false;
            }), loop);
            waiting.await();
            polling.close();
            freed.get();
        }
        finally
        {
            loop.shutdownNow();
        }
    }

    /** Counts the steps that are asked for, but not those of the timer. */
    private static final class CountingLoop extends ScheduledThreadPoolExecutor
    {
        private final AtomicInteger tasks = new AtomicInteger();

        private CountingLoop()
        {
            super(1);
        }

        @Override
        public void execute(final Runnable task)
        {
            tasks.incrementAndGet();
            super.execute(task);
        }
    }

    /** Works in its first step. */
    private static final class Once implements Agent
    {
        private final CountDownLatch steps = new CountDownLatch(20);
        private int left = 1;

        @Override
        public int doWork()
        {
            steps.countDown();
            return left-- > 0 ? 1 : 0;
        }

        @Override
        public String roleName()
        {
            return "once";
        }
    }

    @Test
    void aLoopWithoutHeapGoesOnWhenThereIsSome() throws Exception
    {
        final ScheduledThreadPoolExecutor loop = new ScheduledThreadPoolExecutor(1);
        try (LoopPolling polling = new LoopPolling(loop))
        {
            final Polled failing = polling.start(new Agent()
            {
                @Override
                public int doWork()
                {
                    throw new OutOfMemoryError("Java heap space");
                }

                @Override
                public String roleName()
                {
                    return "failing";
                }
            }, () -> true, error ->
            {
                throw (Error)error;
            });
            final Once other = new Once();
            final Polled polled = polling.start(other, () -> true, error -> {});
            other.steps.await();
            polled.close();
            failing.close();
        }
        finally
        {
            loop.shutdownNow();
        }
    }

    @Test
    void aLoopThatWaitsForNoAnswerDoesNotGoOnLooking() throws Exception
    {
        final CountingLoop loop = new CountingLoop();
        try (LoopPolling polling = new LoopPolling(loop))
        {
            final Once agent = new Once();
            final Polled polled = polling.start(agent, () -> true, error -> {});
            agent.steps.await();
            assertTrue(loop.tasks.get() <= 3, "start, the first step, and a look behind its work: " + loop.tasks);
            polled.close();
        }
        finally
        {
            loop.shutdownNow();
        }
    }
}
