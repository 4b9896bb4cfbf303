// SPDX-License-Identifier: Apache-2.0
package io.synod.logs;

import java.util.function.Consumer;

import org.agrona.concurrent.Agent;

import io.synod.applier.MachineHealth;
import io.synod.member.storage.RevocableReader;
import io.synod.member.storage.StuckCallDetector;

/**
 * Runs the applier of one log, and copes with a state machine that does not return. After a slow step, the watchdog in
 * {@link ApplierThreads} <i>detaches</i> the task: the scheduler skips it, and the thread that was running it serves
 * only this task. If a detached task must stop and its state machine does not return, the task is <i>abandoned</i>: it
 * loses access to the journal, and its thread is interrupted.
 */
final class ApplierTask extends AgentTask
{
    private final Consumer<Throwable> reports;
    private volatile boolean isAbandoned;
    private volatile RevocableReader reader;
    private volatile MachineHealth health;
    /** Null unless the task is detached. */
    private volatile StuckCallDetector detached;
    private volatile long stepsAlone;
    /**
     * When the watchdog first saw that the detached task must stop. The lock of {@link ApplierThreads} guards this
     * field and the next.
     */
    private long stoppingNs;
    private boolean isSeenStopping;

    ApplierTask(final ApplierThreads threads, final Consumer<Throwable> faults, final Consumer<Throwable> reports)
    {
        super(threads.scheduler, faults);
        this.reports = reports;
    }

    void start(final Agent applier, final RevocableReader newReader, final MachineHealth newHealth)
    {
        health = newHealth;
        reader = newReader;
        start(applier);
    }

    @Override
    void onFault(final Throwable fault)
    {
        // Ignore the exceptions of an abandoned state machine. They are expected, because its thread was interrupted.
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
        if (!(Thread.currentThread() instanceof ApplierThreads.Worker worker))
        {
            // The simulator has no thread that a watchdog could replace.
            return super.work(nowNs);
        }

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
        detached = new StuckCallDetector(
            thread, () -> health == null ? "the state machine" : health.describeCall(), reports, nowNs);
    }

    /** Does a step of a detached task. Returns false if it had no work, or must stop. */
    boolean stepAlone(final long nowNs)
    {
        stepsAlone = nowNs;
        return !isStopping() && super.work(nowNs) > 0;
    }

    /** Hands the task back to the scheduler. A task that must stop is closed here, as the scheduler may have ended. */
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

    /** Checks a detached task, and abandons it if it must stop and its state machine does not return in time. */
    void check(final Thread thread, final long nowNs)
    {
        if (isAbandoned || reader == null)
        {
            return;
        }
        // Only the call's own progress changes during a long restore.
        detached.check((reader.progress() + stepsAlone + health.calls().progress()) & Long.MAX_VALUE, nowNs);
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

    /** Any thread may call this. */
    boolean isStuck()
    {
        final StuckCallDetector watch = detached;
        return watch != null && watch.isStuck();
    }

    /** Describes where the state machine is stuck; null if it is not. Any thread may call this. */
    String stall()
    {
        final StuckCallDetector watch = detached;
        return watch == null ? null : watch.stall();
    }
}
