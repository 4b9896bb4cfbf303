// SPDX-License-Identifier: Apache-2.0
package io.synod.support;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Limits the bytes in many queues together. Each queue has a {@link Share}, and may grow while it holds less than the
 * budget has left. So a queue that has stalled takes about half of what was free, and leaves space for the others.
 * <p>
 * That rule ignores the length of the new element. So the longest element fits whenever a short one does, and the total
 * can exceed the limit by one element. An empty queue may take one element until the total is twice the limit, so that
 * stalled queues do not stop the others. Thread-safe, and without locks.
 */
public final class ByteBudget
{
    /** A queue may always hold this much, so that short requests get through even if the budget is used up. */
    static final int GUARANTEED_BYTES = 16 << 10;

    private record Waiter(Thread thread, BooleanSupplier isOver)
    {
    }

    private final long limit;
    private final AtomicLong total = new AtomicLong();
    private final Queue<Waiter> waiters = new ConcurrentLinkedQueue<>();

    public ByteBudget(final long limit)
    {
        this.limit = limit;
    }

    /** Returns one budget of {@link QueueMemory#bytes}. The first use creates it, and so reports an invalid setting. */
    public static Supplier<ByteBudget> ofProcess()
    {
        return new Supplier<>()
        {
            private ByteBudget budget;

            @Override
            public synchronized ByteBudget get()
            {
                if (budget == null)
                {
                    budget = new ByteBudget(QueueMemory.bytes());
                }
                return budget;
            }
        };
    }

    public Share newShare()
    {
        return new Share();
    }

    /** One queue's part of the budget. The queue must release all that it takes. */
    public final class Share
    {
        private final AtomicLong used = new AtomicLong();

        private Share()
        {
        }

        public boolean isEmpty()
        {
            return used.get() == 0;
        }

        public boolean hasSpaceFor(final long bytes)
        {
            return fits(bytes, total.get());
        }

        private boolean fits(final long bytes, final long totalBytes)
        {
            final long own = used.get();
            return own < limit - totalBytes || own + bytes <= GUARANTEED_BYTES ||
                own == 0 && totalBytes - limit < limit;
        }

        /** Takes the bytes if there is space for them. */
        public boolean tryTake(final long bytes)
        {
            for (long before = total.get(); fits(bytes, before); before = total.get())
            {
                if (total.compareAndSet(before, before + bytes))
                {
                    used.addAndGet(bytes);
                    return true;
                }
            }
            return false;
        }

        /**
         * Waits for space, and takes the bytes.
         *
         * @param isExempt ends the wait, even without space. Each {@link #release} and {@link #recheck} tests it.
         */
        public void take(final long bytes, final BooleanSupplier isExempt) throws InterruptedException
        {
            final Waiter waiter =
                new Waiter(Thread.currentThread(), () -> hasSpaceFor(bytes) || isExempt.getAsBoolean());
            waiters.add(waiter);
            try
            {
                while (!tryTake(bytes))
                {
                    if (isExempt.getAsBoolean())
                    {
                        overdraw(bytes);
                        return;
                    }
                    LockSupport.park(this);
                    if (Thread.interrupted())
                    {
                        throw new InterruptedException();
                    }
                }
            }
            finally
            {
                waiters.remove(waiter);
            }
        }

        /** Takes the bytes, even if there is no space. */
        public void overdraw(final long bytes)
        {
            total.addAndGet(bytes);
            used.addAndGet(bytes);
        }

        public void release(final long bytes)
        {
            overdraw(-bytes);
            recheck();
        }

        /** Wakes the threads of all shares that need not wait any longer. */
        public void recheck()
        {
            if (!waiters.isEmpty())
            {
                for (final Waiter waiter : waiters)
                {
                    if (waiter.isOver.getAsBoolean())
                    {
                        LockSupport.unpark(waiter.thread);
                    }
                }
            }
        }
    }
}
