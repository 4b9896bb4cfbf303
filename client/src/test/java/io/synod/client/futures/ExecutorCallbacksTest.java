// SPDX-License-Identifier: Apache-2.0
package io.synod.client.futures;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.junit.jupiter.api.Assertions.assertEquals;

@Timeout(value = 1, threadMode = Timeout.ThreadMode.SEPARATE_THREAD, unit = TimeUnit.MINUTES)
final class ExecutorCallbacksTest
{
    @Test
    void anEventLoopThatWaitsForCapacityContinuesWhenItIsClosed() throws Exception
    {
        final ExecutorService executor = Executors.newSingleThreadExecutor();
        try
        {
            final ExecutorCallbacks callbacks = new ExecutorCallbacks(executor, executor::isTerminated);
            final CountDownLatch waiting = new CountDownLatch(1);
            final CompletableFuture<Void> freed = CompletableFuture.runAsync(() -> callbacks.freeCapacity(() ->
            {
                waiting.countDown();
                return false;
            }), executor);
            waiting.await();
            callbacks.stopWaiting();
            freed.get();
        }
        finally
        {
            executor.shutdownNow();
        }
    }

    @Test
    void manyCallbacksLeaveTurnsToOtherTasks()
    {
        final Queue<Runnable> tasks = new ArrayDeque<>();
        final Callbacks callbacks = Callbacks.on(tasks::add);
        final AtomicInteger calls = new AtomicInteger();
        for (int i = 0; i < 300; i++)
        {
            callbacks.add(calls::incrementAndGet);
            callbacks.wake();
        }
        assertEquals(1, tasks.size());

        tasks.remove().run();
        assertEquals(256, calls.get());
        tasks.remove().run();
        assertEquals(List.of(300, 0), List.of(calls.get(), tasks.size()));
    }
}
