// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.util.Arrays;
import java.util.concurrent.atomic.AtomicBoolean;

import io.synod.annotation.Internal;

/**
 * Threads that each sleep until there is work for them. If they take turns to run a media driver, one of them waits at
 * its sockets for all.
 */
@Internal
public final class Sleepers
{
    private final AtomicBoolean isSomebodyAtSockets = new AtomicBoolean();
    private volatile Sleeper[] all = {};
    /** Called instead of waking a thread. */
    private volatile Runnable[] listeners = {};
    /** Null if none of these threads runs a media driver now. */
    private volatile Sleeper sockets;

    /** Adds a thread, and returns a sleeper for it alone. It cannot be removed. */
    public synchronized Sleeper add()
    {
        final Sleeper[] more = Arrays.copyOf(all, all.length + 1);
        more[more.length - 1] = new Poller();
        all = more;
        return more[more.length - 1];
    }

    /** Calls a listener when there may be work. It must neither wait nor throw. */
    public synchronized void tell(final Runnable listener)
    {
        final Runnable[] more = Arrays.copyOf(listeners, listeners.length + 1);
        more[more.length - 1] = listener;
        listeners = more;
    }

    /** Removes a listener of {@link #tell}. */
    public synchronized void forget(final Runnable listener)
    {
        listeners = Arrays.stream(listeners).filter(known -> known != listener).toArray(Runnable[]::new);
    }

    /** Sets the {@link TransportDriver#sleeper} of the media driver that these threads run; null for none. */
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

        /** The thread may be parked or at the sockets, so wake both; another one at the sockets wakes in vain. */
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
