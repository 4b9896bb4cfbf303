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
import java.util.stream.Stream;

import org.agrona.collections.ArrayListUtil;

import io.synod.client.aeron.RemoteClient;
import io.synod.support.QueueMemory;

/**
 * The {@link FutureClient}s of named logs and producers ("children"), polled by the thread of the main log's client
 * (the "parent"). The parent's connection does the transport's work for all of them, and learns of new nodes.
 * <p>
 * A child with requests in flight is polled in every iteration, and an idle one at intervals. A child that stays idle
 * closes its connection and its session, and costs nothing until its next request.
 */
final class ChildClients
{
    /** How often idle children are polled, which is enough for keep-alives. */
    private static final long IDLE_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(20);
    /** With over a hundred children, the interval grows by this much for each. Their keep-alives are rarer too. */
    private static final long INTERVAL_PER_CHILD_NS = TimeUnit.MICROSECONDS.toNanos(200);
    private static final long MAX_IDLE_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Runnable wakeParent;
    /** The children that are polled, or are about to be. No others are kept, so a dropped log leaks no memory. */
    private final Set<Child> listed = ConcurrentHashMap.newKeySet();
    private final Queue<Child> arriving = new ConcurrentLinkedQueue<>();
    /** The children that have a new request. */
    private final Queue<Child> woken = new ConcurrentLinkedQueue<>();
    private volatile boolean isEnded;
    private volatile Throwable fault;

    // Used only by the polling thread.

    private final ArrayList<Child> present = new ArrayList<>();
    /** The children in {@link #present} that the next iteration polls. */
    private final ArrayList<Child> busy = new ArrayList<>();
    /** Connections whose sessions are being closed. */
    private final List<RemoteClient> leaving = new ArrayList<>();
    private long sweptNs = System.nanoTime();
    /** While the children's request buffers are larger than this together, each is freed as soon as it is empty. */
    private final long maxBuffersLength = QueueMemory.bytes();
    private long buffersLength;

    ChildClients(final Runnable wakeParent)
    {
        this.wakeParent = wakeParent;
    }

    /** Adds a child, which is polled once it has a request. It disconnects after {@code lingerNs} without one. */
    Polled add(final FutureClient client, final long lingerNs)
    {
        return new Child(client, lingerNs);
    }

    /** The ledgers of the children that may have pending commands. Any thread may call this. */
    Stream<CommandLedger> ledgers()
    {
        return listed.stream().map(child -> child.client.commands().ledger());
    }

    /** Whether no child had work pending in the last iteration. */
    boolean isResting()
    {
        return busy.isEmpty();
    }

    /** Polls the children. Call this before polling the parent's connection, which transmits their requests. */
    int work()
    {
        for (Child child = arriving.poll(); child != null; child = arriving.poll())
        {
            present.add(child);
            child.isPresent = true;
            child.markBusy();
        }
        for (Child child = woken.poll(); child != null; child = woken.poll())
        {
            child.markBusy();
        }
        if (present.isEmpty() && leaving.isEmpty())
        {
            return 0;
        }

        final long nowNs = System.nanoTime();
        if (nowNs - sweptNs >= idleIntervalNs())
        {
            sweptNs = nowNs;
            present.forEach(Child::markBusy);
            leaving.removeIf(ChildClients::tryClose);
        }
        return workBusy(nowNs);
    }

    private long idleIntervalNs()
    {
        return Math.min(Math.max(IDLE_INTERVAL_NS, present.size() * INTERVAL_PER_CHILD_NS), MAX_IDLE_INTERVAL_NS);
    }

    private int workBusy(final long nowNs)
    {
        int workCount = 0;
        for (int i = busy.size() - 1; i >= 0; i--)
        {
            final Child child = busy.get(i);
            workCount += child.work(nowNs);
            if (child.isOver || child.tryLeave(nowNs))
            {
                child.isPresent = false;
                ArrayListUtil.fastUnorderedRemove(present, child);
            }
            limitBuffer(child);
            if (!child.isPresent || child.client.isResting())
            {
                child.isBusy = false;
                ArrayListUtil.fastUnorderedRemove(busy, i);
            }
        }
        return workCount;
    }

    private void limitBuffer(final Child child)
    {
        if (child.isPresent && buffersLength > maxBuffersLength)
        {
            child.client.trim();
        }
        final int length = child.client.bufferLength();
        buffersLength += length - child.bufferLength;
        child.bufferLength = length;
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
     * Rejects the requests of all children from now on. {@code reason} is the fault that stopped the parent, or null if
     * it was closed. Any thread may call this.
     */
    void end(final Throwable reason)
    {
        // Never write null, which could erase a fault that another thread has just recorded.
        if (reason != null && fault == null)
        {
            fault = reason;
        }
        isEnded = true;
        listed.forEach(child -> child.client.end(fault));
    }

    /** Fails all requests, and starts to close all sessions. The parent's thread calls this before it exits. */
    void prepareClose()
    {
        present.forEach(Child::finish);
        present.clear();
        busy.clear();
        leaving.forEach(RemoteClient::prepareClose);
    }

    /** Closes the connections. Their waits for the leaders' replies overlap. */
    void close()
    {
        leaving.forEach(RemoteClient::close);
        leaving.clear();
    }

    private final class Child implements Polled
    {
        private final FutureClient client;
        private final long lingerNs;
        /** Whether the child is in {@link #listed}; stays true after the child has ended. */
        private final AtomicBoolean isListed = new AtomicBoolean();
        /** Whether a request was added since the child was last polled. */
        private volatile boolean isDue;
        private volatile boolean isClosed;
        private long usedNs;
        private int bufferLength;
        private boolean isPresent;
        private boolean isBusy;
        private boolean isOver;

        private Child(final FutureClient client, final long lingerNs)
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
                woken.add(this);
            }
            if (!isListed.get())
            {
                arrive();
            }
            wakeParent.run();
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

        /** Fails the child's requests, and ends its session when idle children are next polled. */
        @Override
        public void close()
        {
            isClosed = true;
            client.end(null);
        }

        private void markBusy()
        {
            if (isPresent && !isBusy)
            {
                isBusy = true;
                busy.add(this);
            }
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
                // The log was dropped, for instance. The other children continue.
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
                // A request was added while this child still counted as listed.
                arrive();
                wakeParent.run();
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
