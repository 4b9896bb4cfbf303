// SPDX-License-Identifier: Apache-2.0
package io.synod.logs;

import io.synod.replica.Replica;
import io.synod.role.StandingLinks;

/**
 * Runs a replica that sleeps while it has nothing to do. A sleeping replica gets no ticks until an input arrives, its
 * next timer is due, or a peer's pulses (node-wide heartbeats) change. Any thread may construct the task and call
 * {@link #wake}; everything else is only for the replica thread.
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

    /** Returns how long the replica may sleep, as {@link Replica#restNs} does. Called after a step without work. */
    protected abstract long restNs();

    /** The links on which the node's pulses replace this replica's heartbeats. */
    public final StandingLinks standing()
    {
        return standing;
    }

    /**
     * Call this before passing an input to the replica. If the replica is asleep, or its last step is older than {@code
     * maxAgeNs}, this does a step to update its clock.
     */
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

    /** Call this when the replica has stopped, so that this node's pulses no longer count as heartbeats for it. */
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
        // Stay awake for a short time after the last work, because even a busy log is idle between two messages.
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
