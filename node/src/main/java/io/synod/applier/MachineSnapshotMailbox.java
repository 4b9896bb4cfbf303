// SPDX-License-Identifier: Apache-2.0
package io.synod.applier;

import java.util.concurrent.atomic.AtomicReference;

import io.synod.machine.MachineState;
import io.synod.machine.ServiceStates;
import io.synod.machine.TrialRestore;
import io.synod.retention.SnapshotSource;
import io.synod.transport.aeron.Sleeper;

/** Carries snapshot requests from the replica thread to the applier thread, and the snapshots back. */
public final class MachineSnapshotMailbox implements SnapshotSource
{
    /** No snapshot is wanted. */
    static final long NONE = 0;

    private final Sleeper applier;
    private final AtomicReference<MachineState> taken = new AtomicReference<>();
    private volatile long wantedSlot = NONE;
    private volatile long restoredSlot = NONE;
    private volatile long appliedThrough;
    private volatile boolean isUnsupported;
    /** Initially true, because the applier begins with its newest snapshot. */
    private volatile boolean isRestoreRunning = true;
    /** Whether commands must wait, because they would change the state that is being written to a snapshot. */
    private volatile boolean isBlocked;
    private volatile boolean isBlockedByWriting;
    private volatile ServiceStates services;
    private volatile TrialRestore trial = TrialRestore.none();

    MachineSnapshotMailbox(final Sleeper applier)
    {
        this.applier = applier;
    }

    /** Called when the applier is created, before the replica runs. */
    void services(final ServiceStates newServices)
    {
        services = newServices;
    }

    /** Sets the trial of snapshots. Call this before the threads start. */
    public void trial(final TrialRestore newTrial)
    {
        trial = newTrial;
    }

    public TrialRestore trial()
    {
        return trial;
    }

    // Called by the replica's thread.

    @Override
    public ServiceStates services()
    {
        return services;
    }

    @Override
    public void request(final long slot)
    {
        wantedSlot = slot;
        applier.wake();
    }

    @Override
    public MachineState poll()
    {
        return taken.getAndSet(null);
    }

    @Override
    public boolean isUnsupported()
    {
        return isUnsupported || trial.absence() != null;
    }

    @Override
    public boolean isBlockedByWriting()
    {
        return isBlockedByWriting;
    }

    @Override
    public long appliedThrough()
    {
        return appliedThrough;
    }

    @Override
    public void restore(final long slot)
    {
        restoredSlot = slot;
        applier.wake();
    }

    @Override
    public boolean isRestoring()
    {
        return restoredSlot != NONE || isRestoreRunning;
    }

    /** Whether there is nothing to do for snapshots. */
    boolean isQuiet()
    {
        return wantedSlot == NONE && restoredSlot == NONE && !isBlocked;
    }

    // Called by the thread that writes snapshots.

    @Override
    public void onWritten()
    {
        isBlocked = false;
        applier.wake();
    }

    // Called by the applier's thread.

    /** The slot at which a snapshot is wanted, or {@link #NONE}. */
    long wantedSlot()
    {
        return wantedSlot;
    }

    /** Passes a snapshot to the replica thread, or null if the state machine does not support snapshots. */
    void onTaken(final MachineState state)
    {
        wantedSlot = NONE;
        isUnsupported = state == null;
        isBlockedByWriting = state != null && !state.isFrozen();
        isBlocked = isBlockedByWriting;
        taken.set(state);
    }

    boolean isBlocked()
    {
        return isBlocked;
    }

    /** Returns and clears the slot of a snapshot that the machine must restore; {@link #NONE} if there is none. */
    long takeRestore()
    {
        final long slot = restoredSlot;
        if (slot != NONE)
        {
            // In this order, so that isRestoring() is never false in between.
            isRestoreRunning = true;
            restoredSlot = NONE;
        }
        return slot;
    }

    /** Called when a restore has ended, even if no snapshot could be restored. */
    void onRestoreEnded(final long through)
    {
        onApplied(through);
        isRestoreRunning = false;
    }

    void onApplied(final long through)
    {
        if (through != appliedThrough)
        {
            appliedThrough = through;
        }
    }
}
