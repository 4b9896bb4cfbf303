// SPDX-License-Identifier: Apache-2.0
package io.synod.client.futures;

import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

import io.synod.support.ByteBudget;

/**
 * The three limits of a {@link RequestQueue}. Thread-safe.
 *
 * <pre>
 *                        added        settled       callbacks start
 *   number of requests     |------------------------------|           callers wait
 *   bytes of requests      |-------------|                            callers wait
 *   bytes of answers                     |----------------|           the queue sends nothing new
 * </pre>
 * The loop frees the bytes of requests, so even a callback can wait for those.
 */
final class QueueCapacity implements AppendFuture.Owner
{
    static final int MAX_WAITING = 1 << 12;

    /** The approximate size of the objects of a request, without its bytes. */
    private static final int OVERHEAD = 256;
    private static final Supplier<ByteBudget> REQUESTS = ByteBudget.ofProcess();
    private static final Supplier<ByteBudget> ANSWERS = ByteBudget.ofProcess();

    /** The budgets that queues share. */
    record Budgets(ByteBudget requests, ByteBudget answers)
    {
        static Budgets ofProcess()
        {
            return new Budgets(REQUESTS.get(), ANSWERS.get());
        }
    }

    private static final class Permits extends Semaphore
    {
        private static final long serialVersionUID = 1;

        private Permits()
        {
            super(MAX_WAITING);
        }

        /** Takes a permit without waiting, even if none is left. */
        private void overdraw()
        {
            reducePermits(1);
        }
    }

    private final ClientContext context;
    private final Permits permits = new Permits();
    private final ByteBudget.Share requests;
    private final ByteBudget.Share answers;
    /** Lets only one of the application's threads wait for bytes, so that a release does not wake thousands. */
    private final ReentrantLock turn = new ReentrantLock();
    private volatile boolean isClosed;

    QueueCapacity(final ClientContext context)
    {
        this.context = context;
        requests = context.budgets.requests.newShare();
        answers = context.budgets.answers.newShare();
    }

    /** Takes the capacity for a request of this length, if it is available. */
    boolean tryAcquire(final int length)
    {
        if (!permits.tryAcquire())
        {
            return false;
        }
        if (length == Request.UNCOUNTED || requests.tryTake(bytesOf(length)))
        {
            return true;
        }
        permits.release();
        return false;
    }

    /** Takes the capacity for a request of this length. Only a caller that has to block can be interrupted. */
    void acquire(final int length) throws InterruptedException
    {
        if (tryAcquire(length))
        {
            return;
        }
        final long bytes = bytesOf(length);
        if (!context.canWait())
        {
            // An event loop cannot wait, because only its callbacks free capacity.
            context.callbacks.freeCapacity(() ->
                isClosed || permits.availablePermits() > 0 && (requests.hasSpaceFor(bytes) || requests.isEmpty()));
            requests.overdraw(bytes);
            permits.overdraw();
        }
        else if (context.callbacks.isInside())
        {
            awaitBytesInCallback(bytes);
            // Only callbacks release permits.
            permits.overdraw();
        }
        else
        {
            awaitPermitAndBytes(bytes);
        }
    }

    /** Waits only for this queue, because the other queues may be waiting for callbacks. */
    private void awaitBytesInCallback(final long bytes) throws InterruptedException
    {
        context.onWaiting(1);
        try
        {
            requests.take(bytes, () -> isClosed || requests.isEmpty());
        }
        finally
        {
            context.onWaiting(-1);
        }
    }

    private void awaitPermitAndBytes(final long bytes) throws InterruptedException
    {
        if (!permits.tryAcquire())
        {
            permits.acquire();
        }
        try
        {
            if (!turn.tryLock())
            {
                turn.lockInterruptibly();
            }
            try
            {
                requests.take(bytes, () -> isClosed);
            }
            finally
            {
                turn.unlock();
            }
        }
        catch (final InterruptedException | OutOfMemoryError ex)
        {
            permits.release();
            throw ex;
        }
    }

    private static long bytesOf(final int length)
    {
        return length == Request.UNCOUNTED ? 0 : (long)length + OVERHEAD;
    }

    /** Called when a request of this length has been acknowledged, answered or has failed. */
    void onOutcome(final int length)
    {
        requests.release(bytesOf(length));
    }

    /** Called when a future begins to wait for its callbacks. */
    void onSettled(final int answerLength)
    {
        answers.overdraw(bytesOf(answerLength));
    }

    @Override
    public void onCallbacks(final int answerLength)
    {
        answers.release(bytesOf(answerLength));
        permits.release();
    }

    /** Called when an answer no longer waits for the callback thread, but its future is not settled yet. */
    void onContinued(final int answerLength)
    {
        answers.release(bytesOf(answerLength));
    }

    @Override
    public void park(final long maxNs)
    {
        context.park(maxNs);
    }

    @Override
    public void unpark(final Thread waiter)
    {
        context.unpark(waiter);
    }

    @Override
    public void onLateCallback()
    {
        context.callbacks.wake();
    }

    @Override
    public void onWaiting(final int change)
    {
        context.onWaiting(change);
    }

    /** Whether so many answers wait for their callbacks that no further request should be sent. */
    boolean isBackedUp()
    {
        return !answers.hasSpaceFor(0) && !context.isCallbackWaiting();
    }

    /** Ends all waits for bytes, because requests now fail at once. */
    void close()
    {
        isClosed = true;
        requests.recheck();
    }
}
