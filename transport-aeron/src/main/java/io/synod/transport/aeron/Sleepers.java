// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.util.Arrays;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;

import org.agrona.collections.ArrayUtil;

import io.synod.annotation.Internal;

/**
 * A group of threads that each sleep until they have work. If they take turns running a media driver, one of them waits
 * on the driver's sockets on behalf of all.
 */
@Internal
public final class Sleepers
{
    /** The thread that is waiting on the sockets; null if there is none. */
    private final AtomicReference<Poller> atSockets = new AtomicReference<>();
    /** The sleepers from {@link #addUnlisted}. */
    private volatile Sleeper[] unlisted = {};
    private volatile Sleeper[] all = {};
    /** Callbacks that {@link #wakeAll} runs in addition to waking the threads. */
    private volatile Runnable[] listeners = {};
    /** The sleeper that waits on the media driver's sockets; null while none of these threads runs a driver. */
    private volatile Sleeper sockets;

    /** Adds a thread permanently, and returns its sleeper. */
    public synchronized Sleeper add()
    {
        final Sleeper sleeper = new Poller();
        all = ArrayUtil.add(all, sleeper);
        return sleeper;
    }

    /** Adds a thread that takes turns waiting on the sockets, but that {@link #wakeAll} does not wake. */
    public synchronized Sleeper addUnlisted()
    {
        final Sleeper sleeper = new Poller();
        unlisted = ArrayUtil.add(unlisted, sleeper);
        return sleeper;
    }

    public synchronized void remove(final Sleeper sleeper)
    {
        unlisted = ArrayUtil.remove(unlisted, sleeper);
    }

    /** Whether datagrams wake one of these threads. */
    public boolean hasSockets()
    {
        return sockets != null;
    }

    /** Called when a thread stops running the media driver. Wakes another thread to take over, if none has yet. */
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

    /** Adds a listener that is called when there may be work. It must neither block nor throw. */
    public synchronized void addListener(final Runnable listener)
    {
        listeners = ArrayUtil.add(listeners, listener);
    }

    public synchronized void removeListener(final Runnable listener)
    {
        listeners = Arrays.stream(listeners).filter(known -> known != listener).toArray(Runnable[]::new);
    }

    /** Sets the {@link TransportDriver#sleeper} of the media driver that these threads run; null for none. */
    public void listen(final Sleeper newSockets)
    {
        sockets = newSockets;
    }

    /** Wakes all threads from {@link #add} and runs the listeners, because any of them may have work. */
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
        /** Catches a wake-up that arrives just before the sleep, and saves further ones until the thread runs. */
        private final AtomicBoolean isWoken = new AtomicBoolean();
        /** Set by each {@link #wake}, also while the thread is awake. */
        private volatile boolean mayHaveWork;

        @Override
        public void wake()
        {
            super.wake();
            if (!mayHaveWork)
            {
                mayHaveWork = true;
            }
        }

        @Override
        boolean pollWakeUp()
        {
            if (mayHaveWork)
            {
                mayHaveWork = false;
                return true;
            }
            // Nothing reports a datagram to the threads that run the media driver.
            return sockets != null;
        }

        @Override
        public void sleep(final long maxNs)
        {
            final Sleeper socketSleeper = sockets;
            if (socketSleeper != null && atSockets.compareAndSet(null, this))
            {
                try
                {
                    if (!isWoken.getAndSet(false))
                    {
                        socketSleeper.sleep(maxNs);
                    }
                }
                finally
                {
                    atSockets.set(null);
                }
            }
            else if (!isWoken.getAndSet(false))
            {
                super.sleep(maxNs);
            }
            // The caller checks for work next, so a pending wake-up is obsolete.
            isWoken.set(false);
        }

        @Override
        void unpark(final Thread sleeping)
        {
            if (isWoken.get())
            {
                return;
            }
            isWoken.set(true);
            super.unpark(sleeping);
            final Sleeper socketSleeper = sockets;
            if (socketSleeper != null && atSockets.get() == this)
            {
                socketSleeper.unpark(sleeping);
            }
        }
    }
}
