// SPDX-License-Identifier: Apache-2.0
package io.synod.retention;

import io.synod.annotation.Internal;
import io.synod.machine.HostedState;

/** The snapshots of a hosted state machine, which lives on another thread. Called on the replica's thread. */
@Internal
public interface HostedSnapshots
{
    /** Asks for a snapshot behind a slot that the machine has not passed yet. */
    void request(long slot);

    /** The snapshot that was asked for; null until it is there, and after it was returned once. */
    HostedState poll();

    /** Whether the machine was asked, and takes no snapshots: then the log must be kept whole. */
    boolean isUnsupported();

    /** Whether the machine could apply no commands while its last snapshot was written. False before the first one. */
    boolean isHeldByWriting();

    /** The last slot that the machine has applied; 0 if there is none. */
    long appliedThrough();

    /** A snapshot that {@link #poll} returned is written. Any thread may call this. */
    void onWritten();

    /** Makes the machine go on from the newest stored snapshot, that of this slot: the log before it is truncated. */
    void restore(long slot);
}
