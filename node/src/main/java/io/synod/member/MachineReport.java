// SPDX-License-Identifier: Apache-2.0
package io.synod.member;

import java.util.function.Consumer;
import java.util.function.Supplier;

import io.synod.applier.MachineHealth;
import io.synod.machine.Divergence;
import io.synod.machine.MachineCalls;
import io.synod.machine.TrialRestore;
import io.synod.member.metrics.Alarms;
import io.synod.member.storage.StuckCallDetector;
import io.synod.retention.SnapshotMailbox;
import io.synod.transport.client.AlarmKind;
import io.synod.transport.client.MachineMethod;

/**
 * Raises the alarms of a state machine: it is stuck, its state differs from a peer's, or its snapshots cannot be
 * written or restored. The observer thread calls this, because the state machine may be stuck on any other thread.
 */
public final class MachineReport
{
    private final MachineHealth health;
    private final TrialRestore trial;
    private final SnapshotMailbox snapshots;
    private final Alarms alarms;
    private final Consumer<Throwable> reports;
    /** Watches the call that was running at the last check; null if none was. */
    private StuckCallDetector call;
    private long progress = -1;
    private long describedNs;
    private String inSnapshot;
    private volatile MachineMethod stuckMethod = MachineMethod.NONE;

    public MachineReport(
        final MachineHealth health, final TrialRestore trial, final SnapshotMailbox snapshots, final Alarms alarms,
        final Consumer<Throwable> reports)
    {
        this.trial = trial;
        this.health = health;
        this.snapshots = snapshots;
        this.alarms = alarms;
        this.reports = reports;
    }

    /** Raises or clears the alarms about the state, its snapshots and its migration. */
    public void checkState()
    {
        final Divergence divergence = health.divergence();
        alarms.set(AlarmKind.STATES_DIFFER, divergence == null ? null : divergence.describe());
        final String failure = snapshots.failure;
        alarms.set(AlarmKind.SNAPSHOT_UNRESTORABLE, failure == null ? null : "snapshot failed: " + failure);
        alarms.set(AlarmKind.SNAPSHOT_UNTRIED, trial.absence());
        alarms.set(AlarmKind.MIGRATION_FAILS, health.migrationFailure());
    }

    /**
     * Raises or clears the alarm about a stuck call. Call this at least once a second. {@code snapshotStall} describes
     * a snapshot that is stuck on its own thread, or returns null.
     */
    public void checkCall(final long nowNs, final Supplier<String> snapshotStall)
    {
        final MachineCalls calls = health.calls();
        final long progressNow = calls.progress();
        if (progressNow < 0 || progressNow != progress)
        {
            progress = progressNow;
            call = null;
            stuckMethod = MachineMethod.NONE;
            if (inSnapshot == null || nowNs - describedNs >= StuckCallDetector.STUCK_NS)
            {
                describedNs = nowNs;
                inSnapshot = snapshotStall.get();
            }
            alarms.set(AlarmKind.MACHINE_STUCK, inSnapshot == null ? health.describeHold() : inSnapshot);
            return;
        }
        if (call == null)
        {
            call = new StuckCallDetector(calls.thread(), health.describeCall(), reports, nowNs);
        }
        call.check(progress, nowNs);
        // Taking a stack trace stops all threads for a moment, so the description is not updated at every check.
        if (call.isStuck() && (stuckMethod == MachineMethod.NONE || nowNs - describedNs >= StuckCallDetector.STUCK_NS))
        {
            describedNs = nowNs;
            alarms.set(AlarmKind.MACHINE_STUCK, call.stall());
            stuckMethod = calls.method();
        }
    }

    /** The method that {@link #checkCall} has found stuck, or {@link MachineMethod#NONE}. Any thread may call this. */
    public MachineMethod stuckMethod()
    {
        return stuckMethod;
    }

    /**
     * Why this member's answers or snapshots cannot be relied on; null if they can. A difference does not count if a
     * majority has this member's state. Any thread may call this.
     */
    public String problem()
    {
        final Divergence divergence = health.divergence();
        if (divergence != null && !divergence.isBacked())
        {
            return "the state machines have diverged: " + divergence.describe();
        }
        final MachineMethod method = stuckMethod;
        if (method != MachineMethod.NONE)
        {
            return "the state machine is stuck in " + method.javaName();
        }
        // The cause may quote the state, and anyone can read this text.
        return alarms.isRaised(AlarmKind.SNAPSHOT_UNRESTORABLE) ?
            "its snapshots cannot be written or restored: run 'synod doctor'" : null;
    }
}
