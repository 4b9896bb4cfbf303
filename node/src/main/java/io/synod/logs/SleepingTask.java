// SPDX-License-Identifier: Apache-2.0
package io.synod.logs;

import io.synod.replica.Replica;
import io.synod.role.StandingLinks;

/**
 * Runs a replica that sleeps while it has nothing to do: it gets no ticks until an input arrives, its own deadline
 * passes, or a peer's pulses change. Except for its construction and {@link #wake}, it belongs to the replica thread.
 */
public abstract class SleepingTask extends Task
{
    final int logId;
    final StandingLinks standing;
    private final SleepingReplicas replicas;
    private boolean isListed;
    private boolean isStopped;
    private boolean isAsleep;
    private long steppedNs;
    private long activeNs;

    protected SleepingTask(final SleepingReplicas replicas, final int logId)
    {
        super(replicas.scheduler);
        this.replicas = replicas;
        this.logId = logId;
        standing = new StandingLinks(replicas.pulses, replicas.campaigns, logId);
    }

    /** Does one step of the replica, and returns 0 if it had no work. */
    protected abstract int step(long nowNs);

    /** After a step without work: for how long no step is needed, as in {@link Replica#restNs}. */
    protected abstract long restNs();

    /** The links on which the node's pulses replace this replica's heartbeats. */
    public final StandingLinks standing()
    {
        return standing;
    }

    /** Call this before each input. It steps the replica first if its clock is older than the given age. */
    public final void beforeInput(final long maxAgeNs)
    {
        final long nowNs = replicas.nowNs();
        activeNs = nowNs;
        schedule();
        if (isAsleep || nowNs - steppedNs > maxAgeNs)
        {
            isAsleep = false;
            steppedNs = nowNs;
            step(nowNs);
        }
    }

    /** Call this when the replica has stopped. Its peers then no longer take this node's pulses as its heartbeats. */
    public final void onStopped()
    {
        if (!isStopped)
        {
            isStopped = true;
            replicas.remove(this);
            standing.campaigning(false);
            standing.revoke();
        }
    }

    /** As {@link #onStopped}, and the task is not visited again. */
    public final void end()
    {
        onStopped();
        isEnded = true;
    }

    public final boolean isAsleep()
    {
        return isAsleep;
    }

    @Override
    final int work(final long nowNs)
    {
        if (!isListed)
        {
            isListed = true;
            activeNs = nowNs;
            replicas.add(this);
        }
        steppedNs = nowNs;
        final int workCount = step(nowNs);
        if (workCount > 0)
        {
            activeNs = nowNs;
        }
        // Linger first, because a busy log is idle between any two messages.
        final long restNs = isEnded || nowNs - activeNs < replicas.lingerNs ? 0 : restNs();
        isAsleep = restNs > 0;
        if (isAsleep)
        {
            replicas.scheduler.setAlarm(this, nowNs, restNs);
        }
        return workCount;
    }

    @Override
    final boolean needsTicks(final long nowNs)
    {
        return !isAsleep;
    }

    @Override
    void onThreadEnd()
    {
    }
}
