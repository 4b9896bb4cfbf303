// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.util.Arrays;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Threads of which each sleeps until there is something for it. If they run a media driver by turns, one of them waits
 * at its sockets for all.
 */
public final class Sleepers
{
    private final AtomicBoolean isSomebodyAtSockets = new AtomicBoolean();
    private volatile Sleeper[] all = {};
    /** Those that have no thread here. */
    private volatile Runnable[] listeners = {};
    /** Null if none of these threads runs a media driver now. */
    private volatile Sleeper sockets;

    /**
     * Adds a thread. It cannot be removed.
     *
     * @return for this thread alone.
     */
    public synchronized Sleeper add()
    {
        final Sleeper[] more = Arrays.copyOf(all, all.length + 1);
        more[more.length - 1] = new Poller();
        all = more;
        return more[more.length - 1];
    }

    /**
     * Calls a listener when there may be work.
     *
     * @param listener must neither wait nor throw.
     */
    public synchronized void tell(final Runnable listener)
    {
        final Runnable[] more = Arrays.copyOf(listeners, listeners.length + 1);
        more[more.length - 1] = listener;
        listeners = more;
    }

    /**
     * Removes a listener.
     *
     * @param listener of {@link #tell}.
     */
    public synchronized void forget(final Runnable listener)
    {
        listeners = Arrays.stream(listeners).filter(known -> known != listener).toArray(Runnable[]::new);
    }

    /**
     * Sets the media driver that these threads run.
     *
     * @param newSockets {@link TransportDriver#sleeper}; null for none.
     */
    public void listen(final Sleeper newSockets)
    {
        sockets = newSockets;
    }

    /** There may be something for any of them. */
    public void wakeAll()
    {
        for (final Sleeper sleeper : all)
        {
            sleeper.wake();
        }
        for (final Runnable listener : listeners)
        {
            listener.run();
        }
    }

    private final class Poller extends Sleeper
    {
        @Override
        public void sleep(final long mostNs)
        {
            final Sleeper heard = sockets;
            if (heard != null && isSomebodyAtSockets.compareAndSet(false, true))
            {
                try
                {
                    heard.sleep(mostNs);
                }
                finally
                {
                    isSomebodyAtSockets.set(false);
                }
            }
            else
            {
                super.sleep(mostNs);
            }
        }

        /** It may sleep in either way; whoever else is at the sockets wakes in vain. */
        @Override
        void rouse(final Thread sleeping)
        {
            super.rouse(sleeping);
            final Sleeper heard = sockets;
            if (heard != null)
            {
                heard.rouse(sleeping);
            }
        }
    }
}
