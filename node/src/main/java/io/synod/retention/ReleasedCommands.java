// SPDX-License-Identifier: Apache-2.0
package io.synod.retention;

import io.synod.protocol.Ballot;
import io.synod.protocol.MemberSet;
import io.synod.protocol.SlotSearch;
import io.synod.quorum.CurrentMembership;
import io.synod.transport.SnapshotEncoder;

/**
 * Tracks the sequence up to which the applications of all members have released their commands, that is, allowed them
 * to be deleted. Each member periodically sends its own released sequence to the others. The sequences are not
 * persisted, so after a restart nothing is deleted until all members have reported again.
 */
final class ReleasedCommands
{
    private static final long REPEAT_NS = 1_000_000_000L;

    private final int memberId;
    private final CurrentMembership membership;
    private final TruncatableLog log;
    private final SnapshotEncoder wire;
    private final SlotSearch search = new SlotSearch(this::isReleased);
    private final long[] releasedBy = new long[Ballot.MAX_MEMBER_ID + 1];
    private final long[] digests = new long[Ballot.MAX_MEMBER_ID + 1];
    private int epoch;
    private long releasedByAll;
    private long searchedThrough;
    private long sentNs = Long.MIN_VALUE / 2;

    ReleasedCommands(
        final int memberId, final CurrentMembership membership, final TruncatableLog log, final SnapshotEncoder wire)
    {
        this.memberId = memberId;
        this.membership = membership;
        this.log = log;
        this.wire = wire;
    }

    /** Sends this member's released sequence to its peers, periodically because messages may be lost. */
    void work(final long nowNs)
    {
        final long own = releasedBy[memberId];
        if (own == 0 || nowNs - sentNs < REPEAT_NS)
        {
            return;
        }
        sentNs = nowNs;
        final long peers = membership.peersOf(memberId);
        for (int id = MemberSet.first(peers); id != MemberSet.NOBODY; id = MemberSet.next(peers, id))
        {
            wire.sendReleased(id, own);
        }
    }

    /** Records a member's release. A release is permanent, so an older message that arrives late changes nothing. */
    void release(final int member, final long throughSequence)
    {
        if (throughSequence <= releasedBy[member])
        {
            return;
        }
        releasedBy[member] = throughSequence;
        updateReleasedByAll();
    }

    /** Whether {@link #work} has a message to resend. */
    boolean isRepeated()
    {
        return releasedBy[memberId] != 0;
    }

    private void updateReleasedByAll()
    {
        final long members = membership.get().members();
        long least = Long.MAX_VALUE;
        for (int id = MemberSet.first(members); id != MemberSet.NOBODY; id = MemberSet.next(members, id))
        {
            least = Math.min(least, releasedBy[id]);
        }
        releasedByAll = least;
    }

    /** The last sequence that all members have released; 0 if any member has released nothing. */
    long throughSequence()
    {
        if (membership.epoch() != epoch)
        {
            onMembership();
        }
        return releasedByAll;
    }

    /**
     * Forgets the releases of members that were replaced. The new member's application needs the whole remaining log,
     * whatever its predecessor had released.
     */
    private void onMembership()
    {
        epoch = membership.epoch();
        for (int id = 0; id < digests.length; id++)
        {
            if (digests[id] != 0 && digests[id] != membership.digest(id))
            {
                releasedBy[id] = 0;
            }
            digests[id] = membership.digest(id);
        }
        updateReleasedByAll();
    }

    /** The last slot, at most the given one, up to which all commands are released. */
    long throughSlot(final long slot)
    {
        searchedThrough = slot;
        return search.last(log.firstSlotKept(), slot);
    }

    /** An entry whose header is lost is released with the next intact one. */
    private boolean isReleased(final long slot)
    {
        long next = TruncatableLog.UNKNOWN;
        for (long intact = slot; next == TruncatableLog.UNKNOWN && intact <= searchedThrough; intact++)
        {
            next = log.sequenceAfter(intact);
        }
        return next != TruncatableLog.UNKNOWN && next - 1 <= releasedByAll;
    }
}
