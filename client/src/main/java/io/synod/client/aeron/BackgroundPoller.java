// SPDX-License-Identifier: Apache-2.0
package io.synod.client.aeron;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntSupplier;

import io.synod.handle.UseLock;
import io.synod.support.Daemon;

/**
 * Polls <i>handles</i> (appenders, queriers and subscriptions) on behalf of an application that polls them rarely.
 * Connecting takes many round trips, and members drop silent clients, so these handles would otherwise make no
 * progress. The background poller never calls a handler, and skips handles that are polled often. Its daemon thread
 * runs while there are handles.
 */
final class BackgroundPoller
{
    /** A handle is neglected if it has not been polled for this long. */
    private static final long NEGLECT_NS = 5_000_000L;
    private static final long BUSY_NAP_NS = 1_000_000L;
    private static final long IDLE_NAP_NS = 10_000_000L;
    /** The sleep time once no handle has been neglected for {@link #ALERT_NS}, and after a failure. */
    private static final long REST_NS = 100_000_000L;
    private static final long ALERT_NS = 1_000_000_000L;
    /** Each handle adds this much to the polling interval, so that thousands of idle handles cost little. */
    private static final long SHARE_NS = 100_000L;

    private final List<Registration> registrations = new CopyOnWriteArrayList<>();
    /** Null while there are no handles. Written under this object's monitor. */
    private volatile Thread thread;

    private record Registration(ClientConnection connection, UseLock use, IntSupplier poll, AtomicLong dueNs)
    {
        int visit()
        {
            if (!use.tryVisit())
            {
                return 0;
            }
            try
            {
                return poll.getAsInt();
            }
            finally
            {
                use.endVisit();
            }
        }
    }

    synchronized void add(final ClientConnection connection, final UseLock use, final IntSupplier poll)
    {
        registrations.add(new Registration(connection, use, poll, new AtomicLong(System.nanoTime())));
        if (thread == null)
        {
            thread = Daemon.start("synod-caretaker", this::run);
        }
    }

    synchronized void remove(final ClientConnection connection)
    {
        if (registrations.removeIf(registration -> registration.connection == connection) && registrations.isEmpty())
        {
            LockSupport.unpark(thread);
            thread = null;
        }
    }

    private synchronized boolean isCurrent()
    {
        return thread == Thread.currentThread();
    }

    private void run()
    {
        long alertUntilNs = System.nanoTime();
        while (isCurrent())
        {
            final long nowNs = System.nanoTime();
            long napNs;
            try
            {
                napNs = pollNeglected(nowNs);
            }
            catch (final Throwable ex)
            {
                // The application's next poll hits the same failure, and reports it.
                LockSupport.parkNanos(this, REST_NS);
                continue;
            }
            if (napNs < REST_NS)
            {
                alertUntilNs = nowNs + ALERT_NS;
            }
            else if (nowNs - alertUntilNs < 0)
            {
                napNs = IDLE_NAP_NS;
            }
            // Clear the interrupt flag, which would end every later sleep at once.
            Thread.interrupted();
            LockSupport.parkNanos(this, napNs);
        }
    }

    /** Returns how long to sleep. */
    private long pollNeglected(final long nowNs)
    {
        ClientConnection neglected = null;
        int workCount = 0;
        for (final Registration registration : registrations)
        {
            if (nowNs - registration.connection.polledUntilNs() >= NEGLECT_NS)
            {
                neglected = registration.connection;
                final boolean isDue = nowNs - registration.dueNs.get() >= 0 || neglected.hasNewAnswers();
                workCount += isDue ? poll(registration, nowNs) : 0;
            }
        }
        if (neglected == null)
        {
            return REST_NS;
        }
        // The shared work runs the transport, which also keeps the streams alive while an application's handler blocks.
        return neglected.workShared() > 0 ? 0 : workCount > 0 ? BUSY_NAP_NS : IDLE_NAP_NS;
    }

    private int poll(final Registration registration, final long nowNs)
    {
        // Postpone this handle first. If its poll throws, the other handles are then polled before it is retried.
        registration.dueNs.set(nowNs + ALERT_NS);
        final int workCount = registration.visit();
        registration.dueNs.set(workCount > 0 ? nowNs : nowNs + registrations.size() * SHARE_NS);
        return workCount;
    }
}
