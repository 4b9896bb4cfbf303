// SPDX-License-Identifier: Apache-2.0
package io.synod.logs;

import java.util.function.Consumer;

import org.agrona.concurrent.Agent;

import io.synod.member.storage.RevocableReader;
import io.synod.member.storage.StuckCallDetector;

/**
 * Runs the applier of one log, whose state machine may never return. While the task is <i>detached</i>, the scheduler
 * skips it, and the thread that was running it serves only this task. If a detached task must stop and its state
 * machine does not return, it is <i>abandoned</i>: it loses access to the journal, and its thread is interrupted.
 */
final class ApplierTask extends AgentTask
{
    private final Consumer<Throwable> reports;
    private volatile boolean isAbandoned;
    private volatile RevocableReader reader;
    /** Null unless the task is detached. */
    private volatile StuckCallDetector detached;
    private volatile long stepsAlone;
    /** When the watchdog first saw the detached task stopping. {@link ApplierThreads} guards these two fields. */
    private long stoppingNs;
    private boolean isSeenStopping;

    ApplierTask(final ApplierThreads threads, final Consumer<Throwable> faults, final Consumer<Throwable> reports)
    {
        super(threads.scheduler, faults);
        this.reports = reports;
    }

    void start(final Agent applier, final RevocableReader newReader)
    {
        reader = newReader;
        start(applier);
    }

    @Override
    void onFault(final Throwable fault)
    {
        // An abandoned state machine is interrupted, and what it throws then is expected.
        if (!isAbandoned)
        {
            super.onFault(fault);
        }
    }

    @Override
    int work(final long nowNs)
    {
        if (detached != null)
        {
            return 0;
        }
        final ApplierThreads.Worker worker = (ApplierThreads.Worker)Thread.currentThread();
        final long step = worker.enter(this);
        final int workCount = super.work(nowNs);
        worker.exit(step);
        return workCount;
    }

    @Override
    boolean needsTicks(final long nowNs)
    {
        return detached == null && super.needsTicks(nowNs);
    }

    @Override
    void onThreadEnd()
    {
        if (detached == null)
        {
            super.onThreadEnd();
        }
        else
        {
            requestStop();
        }
    }

    void detach(final Thread thread, final long nowNs)
    {
        detached = new StuckCallDetector(thread, "the state machine", reports, nowNs);
    }

    /** Does a step of a detached task. Returns false if it had no work, or must stop. */
    boolean stepAlone(final long nowNs)
    {
        stepsAlone = nowNs;
        return !isStopping() && super.work(nowNs) > 0;
    }

    /** Returns the task to the scheduler. The scheduler may have ended, so a task that must stop is closed here. */
    void attach()
    {
        if (isStopping())
        {
            isEnded = true;
            closeAgent();
        }
        if (isAbandoned)
        {
            reader.close();
        }
        detached = null;
        wake();
    }

    /** Watches a detached task. If it must stop, and its state machine does not return in time, abandons it. */
    void check(final Thread thread, final long nowNs)
    {
        if (isAbandoned || reader == null)
        {
            return;
        }
        detached.check((reader.progress() + stepsAlone) & Long.MAX_VALUE, nowNs);
        if (!isSeenStopping)
        {
            isSeenStopping = isStopping();
            stoppingNs = nowNs;
        }
        if (isSeenStopping && (detached.isStuck() || nowNs - stoppingNs >= StuckCallDetector.STUCK_NS) &&
            reader.tryRevoke())
        {
            isAbandoned = true;
            thread.interrupt();
            onStopped();
        }
    }

    boolean isAbandoned()
    {
        return isAbandoned;
    }

    /** Describes where the state machine is stuck; null if it is not. For any thread. */
    String stall()
    {
        final StuckCallDetector watch = detached;
        return watch == null ? null : watch.stall();
    }
}
