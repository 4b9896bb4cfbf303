// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.util.Arrays;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;

import org.agrona.collections.ArrayUtil;

import io.synod.annotation.Internal;

/**
 * Threads that each sleep until there is work for them. If they take turns to run a media driver, one of them waits at
 * its sockets for all.
 */
@Internal
public final class Sleepers
{
    /** Null while no thread waits at the sockets. */
    private final AtomicReference<Poller> atSockets = new AtomicReference<>();
    /** Those of {@link #addUnlisted}. */
    private volatile Sleeper[] unlisted = {};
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

    /** Adds a thread that takes turns at the sockets, but that {@link #wakeAll} does not wake. */
    public synchronized Sleeper addUnlisted()
    {
        final Sleeper sleeper = new Poller();
        unlisted = ArrayUtil.add(unlisted, sleeper);
        return sleeper;
    }

    /** Removes a sleeper of {@link #addUnlisted}. */
    public synchronized void remove(final Sleeper sleeper)
    {
        unlisted = ArrayUtil.remove(unlisted, sleeper);
    }

    /** Whether datagrams wake one of these threads. */
    public boolean hasSockets()
    {
        return sockets != null;
    }

    /** The caller stops running the media driver for a while. Wakes a sleeping thread to take over, if none has. */
    public void handOver()
    {
        if (sockets != null && atSockets.get() == null && !wakeOne(all))
        {
            wakeOne(unlisted);
        }
    }

    private static boolean wakeOne(final Sleeper[] sleepers)
    {
        for (final Sleeper sleeper : sleepers)
        {
            if (sleeper.isPrepared())
            {
                sleeper.wake();
                return true;
            }
        }
        return false;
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
        /** Covers a wake-up that comes just before this thread takes the place at the sockets. */
        private final AtomicBoolean isRoused = new AtomicBoolean();

        @Override
        public void sleep(final long mostNs)
        {
            final Sleeper heard = sockets;
            if (heard != null && atSockets.compareAndSet(null, this))
            {
                try
                {
                    if (!isRoused.getAndSet(false))
                    {
                        heard.sleep(mostNs);
                    }
                }
                finally
                {
                    atSockets.set(null);
                }
            }
            else
            {
                super.sleep(mostNs);
            }
            // The caller looks for work next.
            isRoused.set(false);
        }

        @Override
        void rouse(final Thread sleeping)
        {
            isRoused.set(true);
            super.rouse(sleeping);
            final Sleeper heard = sockets;
            if (heard != null && atSockets.get() == this)
            {
                heard.rouse(sleeping);
            }
        }
    }
}
