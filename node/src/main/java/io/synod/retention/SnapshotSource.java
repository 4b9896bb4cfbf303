// SPDX-License-Identifier: Apache-2.0
package io.synod.retention;

import io.synod.machine.MachineState;
import io.synod.machine.ServiceStates;

/** Takes the snapshots of a state machine, which runs on another thread. Called on the replica's thread. */
public interface SnapshotSource
{
    /** Requests a snapshot at a slot that the state machine has not passed yet. */
    void request(long slot);

    /** Returns the requested snapshot, or null if it is not ready or has already been returned. */
    MachineState poll();

    /** Whether a request has shown that the machine has no snapshots, or none that may be used without a trial. */
    boolean isUnsupported();

    /** Whether writing the last snapshot blocked the machine from applying commands. False before the first one. */
    boolean isBlockedByWriting();

    /** The last slot that the machine has applied; 0 if there is none. */
    long appliedThrough();

    /** Called when a snapshot from {@link #poll} has been written. Any thread may call this. */
    void onWritten();

    /** Makes the state machine restore the newest snapshot, which is at this slot. The log before it is gone. */
    void restore(long slot);

    /** Whether a restore is pending or running, as at startup. If not, {@link #appliedThrough} includes its result. */
    boolean isRestoring();

    /** The services among the parts of the state machine. */
    ServiceStates services();
}
