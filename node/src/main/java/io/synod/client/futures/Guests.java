// SPDX-License-Identifier: Apache-2.0
package io.synod.client.futures;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

import org.agrona.collections.ArrayListUtil;

import io.synod.client.aeron.RemoteClient;

/**
 * The future clients of named logs and producers ("guests"), polled by the thread of log 0's client (the "host"). The
 * host's connection does the transport's work for all of them, and learns of new nodes.
 * <p>
 * A guest with requests in flight is polled in every iteration, and an idle one at intervals. A guest that stays idle
 * closes its connection and its session, and costs nothing until its next request.
 */
final class Guests
{
    /** Often enough for keep-alives. */
    private static final long IDLE_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private final Runnable wakeHost;
    /** The arriving and present guests. No other guest is referenced here, so a dropped log leaks nothing. */
    private final Set<Guest> listed = ConcurrentHashMap.newKeySet();
    private final Queue<Guest> arriving = new ConcurrentLinkedQueue<>();
    private volatile boolean isEnded;
    private volatile Throwable fault;

    // Used only by the polling thread.

    private final ArrayList<Guest> present = new ArrayList<>();
    /** Connections whose sessions are being closed. */
    private final List<RemoteClient> leaving = new ArrayList<>();
    private long sweptNs = System.nanoTime();
    private boolean isResting = true;

    Guests(final Runnable wakeHost)
    {
        this.wakeHost = wakeHost;
    }

    /**
     * Polls a client from its first request on.
     *
     * @param lingerNs how long it keeps its connection without a request.
     */
    Pollers.Polled add(final FutureClient client, final long lingerNs)
    {
        return new Guest(client, lingerNs);
    }

    /** Whether no guest had work pending in the last iteration. */
    boolean isResting()
    {
        return isResting;
    }

    /** Call this before the host's connection is polled, which sends what the guests have offered. */
    int work()
    {
        for (Guest guest = arriving.poll(); guest != null; guest = arriving.poll())
        {
            present.add(guest);
        }
        return present.isEmpty() && leaving.isEmpty() ? 0 : workPresent(System.nanoTime());
    }

    private int workPresent(final long nowNs)
    {
        final boolean isSweep = nowNs - sweptNs >= IDLE_INTERVAL_NS;
        int workCount = 0;
        isResting = true;
        for (int i = present.size() - 1; i >= 0; i--)
        {
            final Guest guest = present.get(i);
            if (guest.isDue || isSweep || !guest.client.isResting())
            {
                workCount += guest.work(nowNs);
                if (guest.isOver || guest.tryLeave(nowNs))
                {
                    ArrayListUtil.fastUnorderedRemove(present, i);
                }
                else
                {
                    isResting &= guest.client.isResting();
                }
            }
        }
        if (isSweep)
        {
            sweptNs = nowNs;
            leaving.removeIf(Guests::tryClose);
        }
        return workCount;
    }

    private static boolean tryClose(final RemoteClient connection)
    {
        final boolean isReady = connection.tryEndSession();
        if (isReady)
        {
            connection.close();
        }
        return isReady;
    }

    /**
     * Rejects the requests of all guests from now on. Any thread may call this.
     *
     * @param reason the fault that stopped the host; null if it was closed.
     */
    void end(final Throwable reason)
    {
        if (fault == null)
        {
            fault = reason;
        }
        isEnded = true;
        listed.forEach(guest -> guest.client.end(fault));
    }

    /** Fails all requests, and starts to close all sessions. The host's thread calls this before it exits. */
    void prepareClose()
    {
        present.forEach(Guest::finish);
        present.clear();
        leaving.forEach(RemoteClient::prepareClose);
    }

    /** Closes the connections, which wait for their leaders together. */
    void close()
    {
        leaving.forEach(RemoteClient::close);
        leaving.clear();
    }

    private final class Guest implements Pollers.Polled
    {
        private final FutureClient client;
        private final long lingerNs;
        /** Whether it is in {@link #listed}; stays true when it has ended. */
        private final AtomicBoolean isListed = new AtomicBoolean();
        /** Whether a request was added since it was last polled. */
        private volatile boolean isDue;
        private volatile boolean isClosed;
        private long usedNs;
        private boolean isOver;

        private Guest(final FutureClient client, final long lingerNs)
        {
            this.client = client;
            this.lingerNs = lingerNs;
        }

        @Override
        public void wake()
        {
            if (!isDue)
            {
                isDue = true;
            }
            if (!isListed.get())
            {
                arrive();
            }
            wakeHost.run();
        }

        private void arrive()
        {
            if (isListed.compareAndSet(false, true))
            {
                listed.add(this);
                arriving.add(this);
                if (isEnded)
                {
                    client.end(fault);
                }
            }
        }

        @Override
        public boolean hasFailed()
        {
            return fault != null;
        }

        /** Fails the guest's requests, and ends its session at the next sweep. */
        @Override
        public void close()
        {
            isClosed = true;
            client.end(null);
        }

        private int work(final long nowNs)
        {
            if (isClosed)
            {
                finish();
                return 1;
            }
            if (isDue || client.hasRequests())
            {
                isDue = false;
                usedNs = nowNs;
            }
            try
            {
                if (!client.isStarted())
                {
                    client.onStart();
                }
                return client.doWork();
            }
            catch (final RuntimeException ex)
            {
                // The log was dropped, for instance. The other guests continue.
                client.onError(ex);
                finish();
                return 1;
            }
        }

        /** Gives up the connection if it has been idle for long enough. Returns true if it needs no more polls. */
        private boolean tryLeave(final long nowNs)
        {
            if (nowNs - usedNs < lingerNs || client.hasRequests())
            {
                return false;
            }
            leaving.add(client.release());
            listed.remove(this);
            isListed.set(false);
            if (isDue)
            {
                // A request was added while this guest still counted as listed.
                arrive();
                wakeHost.run();
            }
            return true;
        }

        private void finish()
        {
            isOver = true;
            listed.remove(this);
            client.failRequests();
            if (client.isStarted())
            {
                leaving.add(client.release());
            }
        }
    }
}
