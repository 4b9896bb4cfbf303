// SPDX-License-Identifier: Apache-2.0
package io.synod;

import java.time.Duration;
import java.util.Optional;

import io.synod.annotation.Internal;

/**
 * The base class for subscriptions that wrap another subscription. The subclass can replace the underlying
 * subscription, even while another thread calls {@link #close}.
 *
 * @hidden
 */
@SuppressWarnings("InvalidBlockTag")
@Internal
public abstract class DelegatingSubscription implements Subscription
{
    /** The underlying subscription, which the subclass's constructor sets. */
    protected volatile Subscription commands;
    private volatile boolean isClosed;
    /** See {@link #returnOnSkip}. */
    protected boolean returnsOnSkip;
    private boolean returnsOnChange;

    final void switchTo(final Subscription next)
    {
        final Subscription previous = commands;
        if (returnsOnChange)
        {
            next.returnOnChange();
        }
        else if (returnsOnSkip)
        {
            next.returnOnSkip();
        }
        commands = next;
        previous.close();
        if (isClosed)
        {
            // A concurrent close() may have closed only the previous subscription.
            next.close();
        }
    }

    /** False while a stored position may still prove invalid. */
    boolean isChecked()
    {
        return true;
    }

    @Override
    public void returnOnSkip()
    {
        returnsOnSkip = true;
        commands.returnOnSkip();
    }

    @Override
    public boolean returnOnChange()
    {
        returnsOnSkip = true;
        returnsOnChange = true;
        return commands.returnOnChange();
    }

    @Override
    public boolean isClosed()
    {
        return isClosed || commands.isClosed();
    }

    @Override
    public Optional<SynodException> stall()
    {
        return commands.stall();
    }

    @Override
    public boolean isServed()
    {
        return commands.isServed();
    }

    @Override
    public boolean savePosition(final Duration timeout) throws InterruptedException
    {
        return commands.savePosition(timeout);
    }

    @Override
    public long nextSequence()
    {
        return commands.nextSequence();
    }

    @Override
    public void advance(final ReadMark mark)
    {
        commands.advance(mark);
    }

    @Override
    public void close()
    {
        isClosed = true;
        commands.close();
    }
}
