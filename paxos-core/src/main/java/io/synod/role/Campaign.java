// SPDX-License-Identifier: Apache-2.0
package io.synod.role;

import java.util.Arrays;

import io.synod.protocol.Ballot;
import io.synod.protocol.Entry;
import io.synod.protocol.MemberSet;
import io.synod.protocol.PromisePart;
import io.synod.protocol.Slot;
import io.synod.protocol.Verify;
import io.synod.quorum.CurrentMembership;

/**
 * Phase 1 of one ballot, for all slots at once (section 3 of {@code docs/internals/protocol.md}; section 2.2 of "Paxos
 * Made Simple"). Complete promises from a phase-1 quorum determine the <em>recovery end</em>, which is the last slot to
 * recover, and the value of each slot up to it.
 * <p>
 * Each promise reports the voter's <em>chain</em>: the consecutive slots that it accepted at its latest ballot. The
 * chain with the highest ballot, and among those the longest, sets the recovery end. Later entries cannot have been
 * chosen, and are <em>void</em>. The candidate then accepts the recovered values into its own journal in order,
 * fetching the bodies that it lacks. It becomes the leader once the slot {@code recoveryEnd} is stored.
 */
public final class Campaign
{
    public enum Stage
    {
        IDLE,
        /** Promises are being collected. */
        PREPARING,
        /** The values are known, and are being stored. */
        RECOVERING
    }

    private static final int LIMIT = Ballot.MAX_MEMBER_ID + 1;
    private static final long NEVER = Long.MIN_VALUE / 2;

    /** The most slots that a promise may cover; further parts are ignored. This many headers take 1 GB of heap. */
    private static final int MAX_RECOVERED_SLOTS = 1 << 24;

    private final CurrentMembership membership;
    private final RecoveredSlots recovered;
    private final long[] wantedFrom = new long[LIMIT];
    private final long[] gapFrom = new long[LIMIT];
    private final long[] askedNs = new long[LIMIT];
    private final long[] chainBallots = new long[LIMIT];
    private final long[] chainFroms = new long[LIMIT];
    private final long[] acceptedThroughs = new long[LIMIT];
    private final long[] firstSlotsKept = new long[LIMIT];

    private Stage stage = Stage.IDLE;
    private long ballot = Ballot.NONE;
    private long fromSlot;
    private long recoveryEnd;
    private long certainThrough;
    private long nextSlot;
    /** The members whose whole promise has arrived. {@code started} has those that have sent at least one part. */
    private long complete;
    private long started;
    /** The members whose promises this campaign ignores, and the next one; see {@link #checkMixesChains}. */
    private long excluded;
    private long nextExcluded;
    private long progressNs;

    public Campaign(final CurrentMembership membership, final int initialSlots)
    {
        this.membership = membership;
        this.recovered = new RecoveredSlots(initialSlots);
    }

    /**
     * Starts a campaign at a ballot that this member's own acceptor has promised. {@code newFromSlot} is the first slot
     * whose decided value this member lacks.
     */
    public void start(final long newBallot, final long newFromSlot, final long nowNs)
    {
        ballot = newBallot;
        fromSlot = newFromSlot;
        recoveryEnd = Slot.NONE;
        certainThrough = Slot.NONE;
        nextSlot = newFromSlot;
        complete = MemberSet.EMPTY;
        started = MemberSet.EMPTY;
        excluded = nextExcluded;
        nextExcluded = MemberSet.EMPTY;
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

    /** Handles a part of a promise for this ballot. Parts must arrive in order; a lost one is requested again. */
    public void onPromise(final int from, final PromisePart part, final long nowNs)
    {
        final boolean continues = part.fromSlot() <= wantedFrom[from] && part.slotLimit() >= wantedFrom[from];
        if (part.fromSlot() > wantedFrom[from] && gapFrom[from] != wantedFrom[from])
        {
            // A part was lost. Resend the prepare immediately, but only once per lost part.
            gapFrom[from] = wantedFrom[from];
            askedNs[from] = NEVER;
        }
        final boolean isPlausible = part.slotLimit() - fromSlot <= MAX_RECOVERED_SLOTS;
        if (stage != Stage.PREPARING || isComplete(from) || !continues || !isPlausible ||
            MemberSet.contains(excluded, from))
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
        started = MemberSet.with(started, from);
        chainBallots[from] = part.chainBallot();
        chainFroms[from] = part.chainFrom();
        if (part.isLast())
        {
            complete = MemberSet.with(complete, from);
            acceptedThroughs[from] = part.acceptedThrough();
            firstSlotsKept[from] = part.firstSlotKept();
        }
    }

    /**
     * Whether the values of all recovered slots are known, so that {@link #recover} may be called. This requires
     * complete promises from a phase-1 quorum. If no member can supply a slot's value, the members whose copy is
     * damaged do not count toward the quorum. A partial promise with a higher chain ballot must be completed first,
     * because using only its first slots would mix two chains.
     */
    public boolean hasQuorum()
    {
        if (membership.get().countVoters(complete) < membership.quorum().phase1() ||
            greatestChain(started) > greatestChain(complete))
        {
            return false;
        }
        for (long slot = lastToRecover(); slot >= fromSlot; slot--)
        {
            if (recovered.isInDoubt(slot) &&
                membership.get().countVoters(complete & ~recovered.faulty(slot)) < membership.quorum().phase1())
            {
                return false;
            }
        }
        return true;
    }

    private long lastToRecover()
    {
        final long top = recoveryEndOf(fromSlot - 1);
        final long membershipSlot = recovered.firstMembership(top - 1);
        return membershipSlot == Slot.NONE ? top : membershipSlot;
    }

    /**
     * Whether a voter has truncated slots that the candidate lacks. The campaign must then be abandoned: the decided
     * entries may no longer exist anywhere, and other voters may report older values for those slots.
     */
    public boolean isBelowTruncation()
    {
        for (int id = MemberSet.first(complete); id != MemberSet.NOBODY; id = MemberSet.next(complete, id))
        {
            if (firstSlotsKept[id] > fromSlot)
            {
                return true;
            }
        }
        return false;
    }

    /**
     * Whether a member has lost a header in its chain, and the others know that slot only from a lower ballot. Their
     * value may be a void one, which does not fit between its neighbors in that chain. The campaign must then be
     * abandoned. The next one does without that member, as {@link #hasQuorum} has shown to be possible.
     */
    public boolean checkMixesChains()
    {
        for (long slot = lastToRecover(); slot >= fromSlot; slot--)
        {
            final long damaged = recovered.isInDoubt(slot) && recovered.holders(slot) != 0 ? recovered.faulty(slot) : 0;
            for (int id = MemberSet.first(damaged); id != MemberSet.NOBODY; id = MemberSet.next(damaged, id))
            {
                if (chainBallots[id] > recovered.ballot(slot) && chainFroms[id] <= slot)
                {
                    nextExcluded = excluded | damaged;
                    return true;
                }
            }
        }
        return false;
    }

    /**
     * Ends phase 1 and starts storing the recovered values. If all reported copies of a value are damaged, and a
     * phase-1 quorum of other members never accepted it, then neither its slot nor any later one was decided. The
     * recovery end is then set before that slot.
     */
    public void recover()
    {
        recoveryEnd = recoveryEndOf(fromSlot - 1);
        certainThrough = recovered.firstMembership(recoveryEnd - 1);
        // Stop at a decided membership entry. The new membership decides the slots after it, so this campaign's
        // promises may not report them all.
        if (certainThrough != Slot.NONE)
        {
            recoveryEnd = certainThrough;
        }
        for (long slot = fromSlot; slot <= recoveryEnd; slot++)
        {
            if (!recovered.isReported(slot) || recovered.holders(slot) == 0)
            {
                Verify.that(
                    recovered.faulty(slot) != 0, "each slot up to the recovery end is reported by someone", slot,
                    recoveryEnd);
                recoveryEnd = slot - 1;
            }
        }
        if (certainThrough > recoveryEnd)
        {
            certainThrough = Slot.NONE;
        }
        stage = Stage.RECOVERING;
    }

    /** Sets {@code into} to the next recovered value's slot, origin ballot and checksum, at this campaign's ballot. */
    public void nextValue(final Entry into)
    {
        into.slot(nextSlot)
            .ballot(ballot)
            .originBallot(recovered.originBallot(nextSlot))
            .checksum(recovered.checksum(nextSlot));
    }

    /**
     * Whether the next recovered slot is known to be decided, and must be stored as decided. A leader proposes nothing
     * after a membership entry until that entry is decided. So if other entries follow a membership entry, all slots
     * through that entry are decided. The new membership decides the later entries, so this campaign's promises are not
     * conclusive for them. The campaign therefore ends once the membership entry is stored, and the next one runs in
     * the new membership.
     */
    public boolean isNextCertain()
    {
        return nextSlot <= certainThrough;
    }

    /** Whether all slots for which {@link #isNextCertain} was true have been stored. */
    public boolean hasFoundMembership()
    {
        return certainThrough != Slot.NONE && nextSlot > certainThrough;
    }

    /** The highest ballot that any promise reported for the next recovered value. */
    public long nextBallot()
    {
        return recovered.ballot(nextSlot);
    }

    public void onStored(final long nowNs)
    {
        nextSlot++;
        progressNs = nowNs;
        if (hasFoundMembership())
        {
            stage = Stage.IDLE;
        }
    }

    /** The members that have the value of a recovered slot in {@code [fromSlot, recoveryEnd]}. */
    public long holders(final long slot)
    {
        return recovered.holders(slot);
    }

    public void onValueLost(final int memberId, final long slot)
    {
        if (slot >= fromSlot && slot <= recoveryEnd)
        {
            recovered.removeHolder(memberId, slot);
        }
    }

    /** Whether a prepare to a voter is due. If so, schedules the next one after the interval. */
    public boolean takePrepareTurn(final int peer, final long nowNs, final long intervalNs)
    {
        if (isComplete(peer) || nowNs - askedNs[peer] < intervalNs)
        {
            return false;
        }
        askedNs[peer] = nowNs;
        return true;
    }

    public boolean isComplete(final int memberId)
    {
        return MemberSet.contains(complete, memberId);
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

    public long recoveryEnd()
    {
        return recoveryEnd;
    }

    /** The recovered slot to be stored next; above {@link #recoveryEnd()} when all are stored. */
    public long nextSlot()
    {
        return nextSlot;
    }

    /** The last time a part of a promise arrived or a value was stored, on the clock passed to {@link #start}. */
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

    /**
     * Returns the recovery end: the last slot of the chain with the highest {@code (chainBallot, acceptedThrough)}, but
     * at least {@code decidedThrough}.
     */
    private long recoveryEndOf(final long decidedThrough)
    {
        long sourceBallot = Ballot.NONE;
        long sourceThrough = Slot.NONE;
        for (int id = MemberSet.first(complete); id != MemberSet.NOBODY; id = MemberSet.next(complete, id))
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
