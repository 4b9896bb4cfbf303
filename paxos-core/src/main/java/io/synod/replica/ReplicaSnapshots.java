// SPDX-License-Identifier: Apache-2.0
package io.synod.replica;

import io.synod.protocol.MemberSet;
import io.synod.protocol.Role;
import io.synod.protocol.Slot;
import io.synod.session.LogState;

/** A replica's snapshot operations: copying the log's state, and installing a peer's snapshot. */
public final class ReplicaSnapshots extends ReplicaPart
{
    private final MemberRole memberRole;
    private final Leader leader;
    private final Backfill backfill;
    /** The slot of the last snapshot that was passed to {@link #installAfterBackfill}. */
    private long backfilledSlot;

    ReplicaSnapshots(final ReplicaPart replica, final MemberRole memberRole, final Leader leader)
    {
        super(replica);
        this.memberRole = memberRole;
        this.leader = leader;
        backfill = new Backfill(replica);
    }

    /**
     * Starts copying the log's current state; {@link Replica#doWork} continues the copy incrementally. Returns the last
     * slot that the copy covers. Returns {@link Slot#NONE} if nothing is decided, if the journal is full, or if this
     * member's log has not reached the membership that admitted it.
     */
    public long start()
    {
        leader.beginInput();
        return step.end(log.startCopy());
    }

    /**
     * Returns the copy that {@link #start} began, or null if it is not ready or was already returned. A copy is ready
     * when it is complete and the journal durably records its slot as decided.
     */
    public LogState take()
    {
        leader.beginInput();
        final LogState snapshot = log.takeCopy();
        step.end();
        return snapshot;
    }

    /**
     * Installs a peer's snapshot, for a member that lacks slots that its peers have truncated. The snapshot must be
     * durable on this member's disk, so that a restart finds it or a newer one. Returns false, with nothing changed, if
     * the snapshot is no longer needed, if this member is not a follower, or if its disk is lagging or full.
     */
    public boolean install(final LogState snapshot)
    {
        leader.beginInput();
        final boolean isInstalled = isWanted(snapshot) && log.install(snapshot);
        step.end();
        return isInstalled;
    }

    /**
     * Like {@link #install}, but first fetches the earlier entries that peers retain. Call it in each duty cycle until
     * it returns true, or until the snapshot's slot is decided.
     */
    public boolean installAfterBackfill(final LogState snapshot)
    {
        leader.beginInput();
        backfilledSlot = snapshot.slot();
        final boolean isInstalled = isWanted(snapshot) && backfill.work(snapshot);
        step.end();
        return isInstalled;
    }

    /** The unreachable peers for whose older entries {@link #installAfterBackfill} last waited; a set of ids. */
    public long awaitedPeers()
    {
        return log.decidedThrough() < backfilledSlot ? backfill.awaitedPeers() : MemberSet.EMPTY;
    }

    /** Returns once what {@link #installAfterBackfill} has given up although a peer may retain it; otherwise null. */
    public BackfillGap pollGap()
    {
        return backfill.pollGap();
    }

    private boolean isWanted(final LogState snapshot)
    {
        return memberRole.role() == Role.FOLLOWER && snapshot.slot() > log.decidedThrough();
    }

    /**
     * The last slot, at most the given one, that may be truncated here without losing a command that a named
     * subscription needs.
     */
    public long unneededThrough(final long slot)
    {
        return log.neededSlots.unneededThrough(slot);
    }
}
