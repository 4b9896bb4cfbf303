// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.synod;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;

/** Sends benchmark requests of one kind from one thread. The thread waits while too many requests are in flight. */
interface Calls extends AutoCloseable
{
    @FunctionalInterface
    interface Sender
    {
        CompletableFuture<?> send() throws InterruptedException;
    }

    /** Sends one request, and waits until fewer than {@code window} are in flight. */
    void send(int window) throws InterruptedException, ExecutionException;

    void await() throws InterruptedException, ExecutionException;

    @Override
    default void close()
    {
    }

    final class OfFutures implements Calls
    {
        private static final int CAPACITY = 1 << 20;

        private final Sender sender;
        private final Semaphore permits = new Semaphore(CAPACITY);
        private CompletableFuture<?> last = CompletableFuture.completedFuture(null);
        private int reserved;

        OfFutures(final Sender sender)
        {
            this.sender = sender;
        }

        @Override
        public void send(final int window) throws InterruptedException, ExecutionException
        {
            if (window == 1)
            {
                sender.send().get();
                return;
            }
            // Withhold all permits except a window's worth, so that at most that many requests are in flight. The first
            // call takes the surplus permits, and they stay taken until await() releases them.
            final int beyond = CAPACITY - window - reserved;
            permits.acquire(beyond + 1);
            reserved += beyond;
            last = sender.send().whenComplete((value, failure) -> permits.release());
        }

        @Override
        public void await() throws InterruptedException, ExecutionException
        {
            permits.acquire(CAPACITY - reserved);
            permits.release(CAPACITY);
            reserved = 0;
            last.get();
        }
    }
}
