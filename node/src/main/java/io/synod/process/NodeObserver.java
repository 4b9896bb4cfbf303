// SPDX-License-Identifier: Apache-2.0
package io.synod.process;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

import org.agrona.ErrorHandler;

import io.synod.member.metrics.MemberMetrics;
import io.synod.member.metrics.Metric;
import io.synod.protocol.Ballot;
import io.synod.support.Daemon;

/**
 * A thread that reads a member's metrics fifty times a second, and reports changes to listeners and the log. It adds no
 * work to the member's own threads.
 */
final class NodeObserver implements AutoCloseable
{
    static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long END_TIMEOUT_MS = 2_000;

    private final MemberMetrics metrics;
    private final Supplier<Throwable> fault;
    private final NodeLog log;
    private final StallWatch stalls;
    private final LinkWatch links;
    private final ErrorHandler errors;
    private final String listenerThreadName;
    private final Thread thread;
    private final List<LeaderWatch> leaderWatches = new CopyOnWriteArrayList<>();
    private final List<Runnable> checks = new CopyOnWriteArrayList<>();
    private volatile boolean isClosed;

    /** Does not start the thread yet. {@code fault} supplies the fault that has stopped the node, or null. */
    NodeObserver(
        final int memberId,
        final MemberMetrics metrics,
        final Supplier<Throwable> fault,
        final ErrorHandler errors,
        final NodeLog log,
        final StallWatch stalls,
        final LinkWatch links)
    {
        this.links = links;
        this.stalls = stalls;
        this.metrics = metrics;
        this.fault = fault;
        this.log = log;
        this.errors = errors;
        listenerThreadName = "synod-listener-" + memberId;
        thread = new Daemon("synod-observer-" + memberId).newThread(this::run);
    }

    void start()
    {
        thread.start();
    }

    /** Calls a listener with the leader's ballot or {@link Ballot#NONE} on each change, on a separate thread. */
    void onLeaderChange(final LongConsumer listener)
    {
        leaderWatches.add(new LeaderWatch(listener, new CallQueue(listenerThreadName, errors)));
    }

    /** Runs an action on the observer thread fifty times a second, until the node stops. The action must not block. */
    void onTick(final Runnable check)
    {
        checks.add(check);
    }

    /**
     * Reports the last changes, stops the observer thread, and waits briefly for the logger. Call this when the node's
     * other threads have stopped.
     */
    @Override
    public void close()
    {
        isClosed = true;
        LockSupport.unpark(thread);
        Daemon.join(thread, END_TIMEOUT_MS);
    }

    private void run()
    {
        boolean isLast = false;
        while (!isLast)
        {
            isLast = isClosed || fault.get() != null;
            try
            {
                check(isLast);
            }
            catch (final Throwable ex)
            {
                // For example, there was no memory for a listener's thread. The next attempt may succeed.
                report(ex);
            }
            if (!isLast)
            {
                LockSupport.parkNanos(INTERVAL_NS);
            }
        }
        links.close();
        log.onEnd(fault.get());
    }

    private void report(final Throwable error)
    {
        try
        {
            errors.onError(error);
        }
        catch (final Throwable ex)
        {
            // Out of memory or disk space. This thread must survive to log the shutdown.
            return;
        }
    }

    private void check(final boolean hasEnded)
    {
        // Report no leader once the node has ended, although the metrics still show the last one.
        final long leaderBallot = hasEnded ? Ballot.NONE : metrics.get(Metric.LEADER_BALLOT);
        for (final LeaderWatch watch : leaderWatches)
        {
            watch.check(leaderBallot);
        }
        if (!hasEnded)
        {
            checks.forEach(Runnable::run);
        }
        final long nowNs = System.nanoTime();
        if (!hasEnded)
        {
            stalls.check(nowNs);
            links.check(nowNs);
        }
        log.check(nowNs);
    }

    private static final class LeaderWatch
    {
        private final LongConsumer listener;
        private final CallQueue calls;
        private long reportedBallot = Ballot.NONE;

        LeaderWatch(final LongConsumer listener, final CallQueue calls)
        {
            this.listener = listener;
            this.calls = calls;
        }

        void check(final long ballot)
        {
            if (ballot != reportedBallot)
            {
                calls.add(() -> listener.accept(ballot));
                reportedBallot = ballot;
            }
        }
    }
}
