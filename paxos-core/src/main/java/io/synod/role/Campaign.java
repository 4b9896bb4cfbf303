// SPDX-License-Identifier: Apache-2.0
package io.synod.role;

import java.util.Arrays;

import io.synod.annotation.Internal;
import io.synod.protocol.Ballot;
import io.synod.protocol.Entry;
import io.synod.protocol.MemberSet;
import io.synod.protocol.PromisePart;
import io.synod.protocol.Slot;
import io.synod.protocol.Verify;
import io.synod.quorum.Group;

/**
 * Phase 1 of one ballot ({@code docs/internals/protocol.md} 3; phase 1 of "Paxos Made Simple" 2.2, for all slots at
 * once): collects promises. When a phase-1 quorum of them is whole, it knows the fence and the value of each recovered
 * slot.
 * <p>
 * The candidate then accepts these values in its own journal, one after the other, and fetches the bodies that it
 * lacks. When the slot {@code fence} is stored, it leads.
 */
@Internal
public final class Campaign
{
    /** Where a campaign stands. */
    public enum Stage
    {
        /** No campaign. */
        IDLE,
        /** Promises are being collected. */
        PREPARING,
        /** The values are known, and are being stored. */
        RECOVERING
    }

    private static final int LIMIT = Ballot.MAX_MEMBER_ID + 1;
    private static final long NEVER = Long.MIN_VALUE / 2;

    /** Parts that report slots further away are ignored: the headers of 16 million slots take a gigabyte. */
    private static final int MAX_RECOVERED_SLOTS = 1 << 24;

    private final Group group;
    private final RecoveredSlots recovered;
    private final long[] wantedFrom = new long[LIMIT];
    private final long[] gapFrom = new long[LIMIT];
    private final long[] askedNs = new long[LIMIT];
    private final long[] chainBallots = new long[LIMIT];
    private final long[] acceptedThroughs = new long[LIMIT];
    private final long[] firstSlotsKept = new long[LIMIT];

    private Stage stage = Stage.IDLE;
    private long ballot = Ballot.NONE;
    private long fromSlot;
    private long fence;
    private long certainThrough;
    private long nextSlot;
    private long whole;
    private long begun;
    private long progressNs;

    public Campaign(final Group group, final int initialSlots)
    {
        this.group = group;
        this.recovered = new RecoveredSlots(initialSlots);
    }

    /**
     * Begins a campaign at a ballot that this member's own acceptor has promised, from the first slot whose decided
     * value it does not hold.
     */
    public void start(final long newBallot, final long newFromSlot, final long nowNs)
    {
        ballot = newBallot;
        fromSlot = newFromSlot;
        fence = Slot.NONE;
        certainThrough = Slot.NONE;
        nextSlot = newFromSlot;
        whole = MemberSet.EMPTY;
        begun = MemberSet.EMPTY;
        progressNs = nowNs;
        stage = Stage.PREPARING;
        recovered.reset(newFromSlot);
        Arrays.fill(wantedFrom, newFromSlot);
        Arrays.fill(gapFrom, Slot.NONE);
        Arrays.fill(askedNs, NEVER);
    }

    public void end()
    {
        stage = Stage.IDLE;
    }

    /** Takes a part of a promise of exactly this ballot. Parts are taken in order; a missing one is asked for again. */
    public void onPromise(final int from, final PromisePart part, final long nowNs)
    {
        final boolean continues = part.fromSlot() <= wantedFrom[from] && part.slotLimit() >= wantedFrom[from];
        if (part.fromSlot() > wantedFrom[from] && gapFrom[from] != wantedFrom[from])
        {
            // A part was lost: make a prepare due at once, but only once for each lost part.
            gapFrom[from] = wantedFrom[from];
            askedNs[from] = NEVER;
        }
        final boolean isBelievable = part.slotLimit() - fromSlot <= MAX_RECOVERED_SLOTS;
        if (stage != Stage.PREPARING || isWhole(from) || !continues || !isBelievable)
        {
            return;
        }
        for (int i = 0; i < part.count(); i++)
        {
            if (part.slot(i) >= wantedFrom[from])
            {
                recovered.onHeader(from, part, i);
            }
        }
        wantedFrom[from] = part.slotLimit();
        progressNs = nowNs;
        begun = MemberSet.with(begun, from);
        chainBallots[from] = part.chainBallot();
        if (part.isLast())
        {
            whole = MemberSet.with(whole, from);
            acceptedThroughs[from] = part.acceptedThrough();
            firstSlotsKept[from] = part.firstSlotKept();
        }
    }

    /**
     * Whether the values of all recovered slots are known, so that {@link #recover} may be called. That takes whole
     * promises of a phase-1 quorum, and for a slot whose value nobody can send any more, such a quorum without the
     * members that have it damaged. If a promise of a higher chain has only begun, it must become whole first: its
     * first slots alone would mix two chains.
     */
    public boolean hasQuorum()
    {
        if (group.membership().countVoters(whole) < group.quorum().phase1() ||
            greatestChain(begun) > greatestChain(whole))
        {
            return false;
        }
        final long top = fenceOf(fromSlot - 1);
        final long membership = recovered.firstMembership(top - 1);
        for (long slot = fromSlot; slot <= (membership == Slot.NONE ? top : membership); slot++)
        {
            if (recovered.isInDoubt(slot) &&
                group.membership().countVoters(whole & ~recovered.faulty(slot)) < group.quorum().phase1())
            {
                return false;
            }
        }
        return true;
    }

    /**
     * Whether a voter has truncated slots that the candidate does not hold. The decided entries of these slots may
     * exist no more, and what other voters report for them may be older values. The campaign must be given up then.
     */
    public boolean isBelowTruncation()
    {
        for (int id = MemberSet.first(whole); id != MemberSet.NOBODY; id = MemberSet.next(whole, id))
        {
            if (firstSlotsKept[id] > fromSlot)
            {
                return true;
            }
        }
        return false;
    }

    /**
     * Ends phase 1: from now on the recovered values are stored. If every member that has accepted a value holds it
     * damaged, and a phase-1 quorum of the others has never accepted it, then neither its slot nor a later one was
     * decided: the fence is set before that slot.
     */
    public void recover()
    {
        fence = fenceOf(fromSlot - 1);
        certainThrough = recovered.firstMembership(fence - 1);
        // New members decide what follows: the promises of this campaign may not report all of it.
        if (certainThrough != Slot.NONE)
        {
            fence = certainThrough;
        }
        for (long slot = fromSlot; slot <= fence; slot++)
        {
            if (!recovered.isReported(slot) || recovered.holders(slot) == 0)
            {
                Verify.that(
                    recovered.faulty(slot) != 0, "each slot up to the fence is reported by someone", slot, fence);
                fence = slot - 1;
            }
        }
        if (certainThrough > fence)
        {
            certainThrough = Slot.NONE;
        }
        stage = Stage.RECOVERING;
    }

    /** Fills in slot, origin and checksum of the next recovered value, and the campaign's ballot. */
    public void nextValue(final Entry into)
    {
        into.slot(nextSlot)
            .ballot(ballot)
            .originBallot(recovered.originBallot(nextSlot))
            .checksum(recovered.checksum(nextSlot));
    }

    /**
     * Whether the next recovered slot turned out to be decided, and must be stored as such. That is so up to an entry
     * that replaces the membership, if others follow it: nobody proposes them before that one is decided. The promises
     * of this campaign say nothing certain of those others, because new members decide them. So the campaign ends when
     * the entry is stored, and the next one is among the new members.
     */
    public boolean isNextCertain()
    {
        return nextSlot <= certainThrough;
    }

    /** Whether all slots are stored for which {@link #isNextCertain} held. */
    public boolean hasFoundMembership()
    {
        return certainThrough != Slot.NONE && nextSlot > certainThrough;
    }

    /** The greatest ballot at which the next recovered value was accepted, as far as members have said. */
    public long nextBallot()
    {
        return recovered.ballot(nextSlot);
    }

    /** The next recovered slot is stored at this ballot. */
    public void onStored(final long nowNs)
    {
        nextSlot++;
        progressNs = nowNs;
        if (hasFoundMembership())
        {
            stage = Stage.IDLE;
        }
    }

    /** The members that hold the value of a recovered slot in {@code [fromSlot, fence]}. */
    public long holders(final long slot)
    {
        return recovered.holders(slot);
    }

    /** A member does not hold the value of a slot any more. */
    public void holdsNot(final int memberId, final long slot)
    {
        if (slot >= fromSlot && slot <= fence)
        {
            recovered.removeHolder(memberId, slot);
        }
    }

    /** Whether a prepare to a voter is due. If so, the next one is due after the interval. */
    public boolean takePrepareTurn(final int peer, final long nowNs, final long intervalNs)
    {
        if (isWhole(peer) || nowNs - askedNs[peer] < intervalNs)
        {
            return false;
        }
        askedNs[peer] = nowNs;
        return true;
    }

    public boolean isWhole(final int memberId)
    {
        return MemberSet.contains(whole, memberId);
    }

    public long wantedFrom(final int peer)
    {
        return wantedFrom[peer];
    }

    public Stage stage()
    {
        return stage;
    }

    public long ballot()
    {
        return ballot;
    }

    public long fromSlot()
    {
        return fromSlot;
    }

    public long fence()
    {
        return fence;
    }

    /** The recovered slot to be stored next; above {@link #fence()} when all are stored. */
    public long nextSlot()
    {
        return nextSlot;
    }

    /** When a part of a promise was last taken, or a value last stored, by the clock that {@link #start} was given. */
    public long progressNs()
    {
        return progressNs;
    }

    private long greatestChain(final long members)
    {
        long greatest = Ballot.NONE;
        for (int id = MemberSet.first(members); id != MemberSet.NOBODY; id = MemberSet.next(members, id))
        {
            greatest = Math.max(greatest, chainBallots[id]);
        }
        return greatest;
    }

    /** The promise with the greatest (chainBallot, acceptedThrough) is the source: entries above its end are void. */
    private long fenceOf(final long decidedThrough)
    {
        long sourceBallot = Ballot.NONE;
        long sourceThrough = Slot.NONE;
        for (int id = MemberSet.first(whole); id != MemberSet.NOBODY; id = MemberSet.next(whole, id))
        {
            if (chainBallots[id] > sourceBallot ||
                chainBallots[id] == sourceBallot && acceptedThroughs[id] > sourceThrough)
            {
                sourceBallot = chainBallots[id];
                sourceThrough = acceptedThroughs[id];
            }
        }
        return Math.max(sourceThrough, decidedThrough);
    }
}
