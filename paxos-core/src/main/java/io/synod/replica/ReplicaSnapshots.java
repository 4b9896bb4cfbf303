// SPDX-License-Identifier: Apache-2.0
package io.synod.replica;

import io.synod.annotation.Internal;
import io.synod.protocol.Role;
import io.synod.protocol.Slot;
import io.synod.session.LogState;

/** What snapshots need from a replica: the state of its log, and that it goes on behind one of a peer. */
@Internal
public final class ReplicaSnapshots extends ReplicaPart
{
    private final MemberRole memberRole;
    private final Leader leader;

    ReplicaSnapshots(final ReplicaPart replica, final MemberRole memberRole, final Leader leader)
    {
        super(replica);
        this.memberRole = memberRole;
        this.leader = leader;
    }

    /**
     * Begins to copy the state of the log as it is now. {@link Replica#doWork} goes on with it in small steps. Returns
     * the last slot that it stands for; {@link Slot#NONE} if nothing is decided, if the journal is full, or if this
     * member was admitted by a membership that its log has not reached yet.
     */
    public long start()
    {
        leader.beginInput();
        return step.end(log.startCopy());
    }

    /**
     * The state that {@link #start} began to copy. Its slot is durably known to be decided here. Returns null until the
     * copy is complete, and after it was taken.
     */
    public LogState take()
    {
        leader.beginInput();
        final LogState snapshot = log.takeCopy();
        step.end();
        return snapshot;
    }

    /**
     * Goes on behind a snapshot of a peer, because peers have truncated slots that this member lacks. The snapshot must
     * be durable on this member's disk, so that the next start gets it or a newer one. Returns false, with nothing
     * changed, if it is not needed any more, if this member campaigns, or if its disk is behind or full.
     */
    public boolean install(final LogState snapshot)
    {
        leader.beginInput();
        final boolean isWanted =
            memberRole.role() == Role.FOLLOWER && snapshot.slot() > log.decidedThrough() && !log.gate.isFull();
        final boolean isInstalled = isWanted && log.install(snapshot);
        step.end();
        return isInstalled;
    }

    /** The last slot, at most the given one, that may be truncated here without cutting off a named subscription. */
    public long unneededThrough(final long slot)
    {
        return log.neededSlots.unneededThrough(slot);
    }
}
