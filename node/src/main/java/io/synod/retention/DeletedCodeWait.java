// SPDX-License-Identifier: Apache-2.0
package io.synod.retention;

/**
 * A new member cannot replay a log that begins with a version whose code has been deleted. It fetches a peer's snapshot
 * instead. If none comes, its applier continues, and stops the member with a message that names the version.
 */
final class DeletedCodeWait
{
    /** Long enough for the peers to start, and to take a snapshot. */
    static final long PATIENCE_NS = 60_000_000_000L;

    private final SnapshotSource machine;
    private boolean wasWaiting;
    private long seenProgress;
    private long sinceNs;

    /** {@code machine} may be null. */
    DeletedCodeWait(final SnapshotSource machine)
    {
        this.machine = machine;
    }

    boolean isWaiting()
    {
        return machine != null && machine.services().versions().isWaitingForSnapshot();
    }

    /** Whether the applier waits, or may soon. The replica must not sleep then, because nothing would wake it. */
    boolean isPossible(final long decidedThrough)
    {
        return machine != null && machine.services().versions().mayMeetDeletedCode() &&
            machine.appliedThrough() < decidedThrough;
    }

    /** {@code progress} changes while a snapshot is on its way. */
    void work(final long nowNs, final long progress, final boolean hasPeers)
    {
        if (!wasWaiting || progress != seenProgress)
        {
            sinceNs = nowNs;
            seenProgress = progress;
        }
        wasWaiting = isWaiting();
        if (wasWaiting && (!hasPeers || nowNs - sinceNs >= PATIENCE_NS))
        {
            machine.services().versions().mayWaitForSnapshot(false);
            // This wakes the applier.
            machine.restore(machine.appliedThrough() + 1);
        }
    }
}
