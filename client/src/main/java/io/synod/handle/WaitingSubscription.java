// SPDX-License-Identifier: Apache-2.0
package io.synod.handle;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.spi.UnnamedSubscription;

/** A subscription whose blocking poll sleeps until it is woken. It releases its {@link UseLock} while it sleeps. */
public abstract class WaitingSubscription extends ExclusiveHandle implements UnnamedSubscription
{
    private boolean returnsOnSkip;
    private boolean returnsOnChange;
    /** What the caller of the last blocking poll has learned about {@link #isServed}. */
    private boolean wasServed;

    /**
     * Waits until a poll may have something to report: a command, a failure, or that the subscription is closed. Also
     * returns on an interrupt, and may return early. Never calls the handler.
     */
    public abstract void await(long maxNs);

    /** Throws if a fault has stopped the node that this subscription reads. */
    protected void refuseIfFaulted()
    {
        // Most subscriptions report that in poll.
    }

    @Override
    public final int poll(final int limit, final Duration timeout) throws InterruptedException
    {
        if (limit < 1)
        {
            throw new IllegalArgumentException("limit=" + limit + " must be >= 1");
        }
        if (use.isMine())
        {
            throw new SynodException(Reason.MISUSE, "a handler must not poll its own subscription");
        }
        final long timeoutNs = Math.max(0, TimeUnit.NANOSECONDS.convert(timeout));
        final long startNs = System.nanoTime();
        while (true)
        {
            if (Thread.interrupted())
            {
                throw new InterruptedException("interrupted while waiting for command " + nextSequence());
            }
            final long before = returnsOnSkip ? nextSequence() : 0;
            final int delivered = poll(limit);
            if (delivered > 0 || returnsOnSkip && nextSequence() != before)
            {
                wasServed = true;
                return delivered;
            }
            refuseIfFaulted();
            if (isClosed())
            {
                throw new SynodException(Reason.CLOSED, "the subscription or its log was closed");
            }
            final long leftNs = timeoutNs - (System.nanoTime() - startNs);
            if (returnsOnChange && isServed() != wasServed)
            {
                wasServed = !wasServed;
                return 0;
            }
            if (leftNs <= 0)
            {
                return 0;
            }
            await(leftNs);
        }
    }

    @Override
    public final boolean isClosed()
    {
        return use.isEnding();
    }

    @Override
    public void returnOnSkip()
    {
        returnsOnSkip = true;
    }

    @Override
    public boolean returnOnChange()
    {
        returnsOnSkip = true;
        returnsOnChange = true;
        return true;
    }
}
