// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.check;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.agrona.DirectBuffer;
import org.agrona.collections.Long2LongHashMap;

import io.synod.memory.MemoryRecord;
import io.synod.protocol.Ballot;
import io.synod.protocol.MemberSet;
import io.synod.protocol.MembershipDescriptor;
import io.synod.quorum.CurrentMembership;
import io.synod.quorum.Membership;

/**
 * The global view of the log, which no member has. It records which value was accepted at which ballot, and which
 * values are chosen. A value is chosen once a phase-2 quorum of voters has durably accepted it at one ballot. A value
 * is identified by its origin ballot: the ballot at which it was first proposed. Checks I1, I4, I5, I7 and I8 of {@code
 * docs/internals/protocol-invariants.md} on every update.
 */
public final class ChosenLog
{
    private static final int SLOT_BITS = 24;

    /** A value accepted somewhere for a slot. */
    private record Accepted(long ballot, long originBallot)
    {
    }

    /**
     * A membership, and the slot of the entry that established it. The initial membership has slot 0, and the
     * incarnations of its members are unknown.
     */
    private record Change(long slot, CurrentMembership current)
    {
        boolean names(final int memberId, final long digest)
        {
            return current.digest(memberId) == 0 || current.digest(memberId) == digest;
        }
    }

    private final Map<Long, DirectBuffer> proposed = new HashMap<>();
    private final List<Change> changes = new ArrayList<>();
    private int proposedEpoch;
    private final Long2LongHashMap values = new Long2LongHashMap(Ballot.NONE);
    private final Long2LongHashMap votes = new Long2LongHashMap(0);
    private final Long2LongHashMap chosenOrigin = new Long2LongHashMap(Ballot.NONE);
    private final Long2LongHashMap chosenBallot = new Long2LongHashMap(Ballot.NONE);
    private final List<List<Accepted>> accepted = new ArrayList<>();
    private long chosenThrough;
    private long decidedThrough;

    public ChosenLog(final Membership membership)
    {
        changes.add(new Change(0, new CurrentMembership(membership)));
    }

    /** Records that a member has accepted a value, which need not be durable yet. */
    public void onAccept(final long ballot, final long slot, final long originBallot)
    {
        final long before = values.get(key(ballot, slot));
        if (before == originBallot)
        {
            return;
        }
        Violation.check(before == Ballot.NONE, "I4", "ballot {} has two values in slot {}, with the origins {} and {}",
            ballot, slot, before, originBallot);
        values.put(key(ballot, slot), originBallot);
        while (accepted.size() <= slot)
        {
            accepted.add(new ArrayList<>(2));
        }
        accepted.get((int)slot).add(new Accepted(ballot, originBallot));
        if (chosenOrigin.get(slot) != Ballot.NONE && ballot > chosenBallot.get(slot))
        {
            checkAfterChosen(slot, ballot, originBallot);
        }
    }

    /** Records an accepted membership, encoded as in {@link io.synod.protocol.MembershipDescriptor}. */
    public void onMembership(final long slot, final long originBallot, final DirectBuffer description)
    {
        proposed.putIfAbsent(key(originBallot, slot), description);
        proposedEpoch = Math.max(proposedEpoch, MembershipDescriptor.epoch(description, 0));
    }

    /** Whether a membership was proposed that may still be chosen. */
    public boolean isMembershipUndecided()
    {
        return proposedEpoch > membership().epoch();
    }

    public Membership membership()
    {
        return changes.get(changes.size() - 1).current().get();
    }

    public int membershipChanges()
    {
        return changes.size() - 1;
    }

    /** Whether the last chosen membership contains this incarnation of a member. */
    public boolean names(final int memberId, final long digest)
    {
        final Change last = changes.get(changes.size() - 1);
        return last.current().get().isMember(memberId) && last.names(memberId, digest);
    }

    private Change before(final long slot)
    {
        int i = changes.size() - 1;
        while (changes.get(i).slot() >= slot)
        {
            i--;
        }
        return changes.get(i);
    }

    /**
     * Records that a member has durably accepted a value. {@code digest} distinguishes the member from earlier ones
     * with the same id; 0 matches any.
     */
    public void onVote(
        final int memberId, final long digest, final long ballot, final long slot, final long originBallot)
    {
        final Change change = before(slot);
        if (digest != 0 && !change.names(memberId, digest))
        {
            // I17: only the incarnation in the slot's membership has a vote.
            return;
        }
        final long key = key(ballot, slot);
        final long bits = votes.get(key) | MemberSet.of(memberId);
        votes.put(key, bits);
        if (change.current().get().countVoters(bits) >= change.current().get().quorum().phase2())
        {
            onChosen(ballot, slot, originBallot);
        }
    }

    /** Called when a member learns that a slot is decided. Checks that the slot is chosen, and with the same value. */
    public void onDecided(final int memberId, final long slot, final long originBallot)
    {
        Violation.check(chosenOrigin.get(slot) != Ballot.NONE, "I9",
            "member {} decided slot {} before a quorum had accepted it", memberId, slot);
        Violation.check(chosenOrigin.get(slot) == originBallot, "I1",
            "member {} decided in slot {} the value with origin {}, but the chosen value has origin {}", memberId, slot,
            originBallot, chosenOrigin.get(slot));
        decidedThrough = Math.max(decidedThrough, slot);
    }

    /** The greatest slot that any member has known to be decided, or 0. Covers everything acknowledged to clients. */
    public long decidedThrough()
    {
        return decidedThrough;
    }

    /**
     * Called when a leader decides a slot. Checks that a quorum has voted for it at the leader's ballot, unless it was
     * already chosen at a lower ballot.
     */
    public void onLeaderDecided(final long ballot, final long slot)
    {
        final Membership membership = before(slot).current().get();
        final int count = membership.countVoters(votes.get(key(ballot, slot)));
        final long firstBallot = chosenBallot.get(slot);
        Violation.check(count >= membership.quorum().phase2() || firstBallot < ballot && firstBallot != Ballot.NONE,
            "I7", "the leader of ballot {} decided slot {} with {} votes at that ballot, fewer than a quorum", ballot,
            slot, count);
    }

    /**
     * Checks that a new leader has recovered every value chosen at a lower ballot. The leader proposes the slots from
     * {@code firstUndecided} through {@code recoveryEnd} again at its own ballot.
     */
    public void onLead(final long ballot, final long firstUndecided, final long recoveryEnd)
    {
        for (long slot = firstUndecided; slot <= chosenThrough; slot++)
        {
            if (chosenOrigin.get(slot) != Ballot.NONE && chosenBallot.get(slot) < ballot)
            {
                Violation.check(slot <= recoveryEnd, "I5",
                    "the leader of ballot {} must recover the chosen slot {}, but its recovery ends at slot {}", ballot,
                    slot, recoveryEnd);
                checkAfterChosen(slot, ballot, values.get(key(ballot, slot)));
            }
        }
    }

    public boolean isChosen(final long slot)
    {
        return chosenOrigin.get(slot) != Ballot.NONE;
    }

    public long chosenOrigin(final long slot)
    {
        return chosenOrigin.get(slot);
    }

    /** The greatest slot with a chosen value; 0 if there is none. */
    public long chosenThrough()
    {
        return chosenThrough;
    }

    private void onChosen(final long ballot, final long slot, final long originBallot)
    {
        final long before = chosenOrigin.get(slot);
        if (before == Ballot.NONE || ballot < chosenBallot.get(slot))
        {
            chosenBallot.put(slot, ballot);
        }
        if (before != Ballot.NONE)
        {
            Violation.check(before == originBallot, "I1",
                "two values were chosen for slot {}, with the origins {} and {}", slot, before, originBallot);
            return;
        }
        chosenOrigin.put(slot, originBallot);
        chosenThrough = Math.max(chosenThrough, slot);
        final DirectBuffer description = proposed.get(key(originBallot, slot));
        if (description != null)
        {
            final CurrentMembership next = new CurrentMembership(description, slot);
            checkQuorumsMeet(membership(), next.get(), slot);
            checkQuorumsMeet(next.get(), membership(), slot);
            changes.add(new Change(slot, next));
        }
        for (final Accepted other : accepted.get((int)slot))
        {
            if (other.ballot() > ballot)
            {
                checkAfterChosen(slot, other.ballot(), other.originBallot());
            }
        }
    }

    /**
     * Checks that two memberships' quorums intersect. Tries each way to split the voters in two, so as not to rely on
     * the arithmetic of {@link Membership#meets}.
     */
    private static void checkQuorumsMeet(final Membership electing, final Membership deciding, final long slot)
    {
        for (long part = electing.voters(); part != MemberSet.EMPTY; part = part - 1 & electing.voters())
        {
            Violation.check(electing.countVoters(part) < electing.quorum().phase1() ||
                deciding.countVoters(~part) < deciding.quorum().phase2(), "I8",
                "quorums do not intersect at slot {}: the member set {} of epoch {} could elect a leader " +
                "while the others decide", slot, part, electing.epoch());
        }
    }

    private void checkAfterChosen(final long slot, final long ballot, final long originBallot)
    {
        Violation.check(originBallot == chosenOrigin.get(slot), "I5",
            "slot {} was accepted at the later ballot {} with origin {}, but the chosen value has origin {}", slot,
            ballot, originBallot, chosenOrigin.get(slot));
    }

    /** Copies the chosen values of another log, in preparation for a {@link #restore}. */
    public void copy(final ChosenLog other)
    {
        chosenOrigin.putAll(other.chosenOrigin);
        chosenBallot.putAll(other.chosenBallot);
        chosenThrough = other.chosenThrough;
        decidedThrough = other.decidedThrough;
    }

    /** Makes an entry the chosen one of its slot, as a recovery does. Call {@link #restore} afterward. */
    public void adopt(MemoryRecord record)
    {
        chosenOrigin.put(record.slot(), record.originBallot());
        chosenBallot.put(record.slot(), record.ballot());
        chosenThrough = Math.max(chosenThrough, record.slot());
    }

    /** Continues from a backup that ends at {@code throughSlot}, and forgets all later proposals. */
    public void restore(final long throughSlot, final CurrentMembership members)
    {
        for (long slot = throughSlot + 1; slot <= chosenThrough; slot++)
        {
            chosenOrigin.remove(slot);
            chosenBallot.remove(slot);
        }
        values.clear();
        votes.clear();
        accepted.clear();
        proposed.clear();
        proposedEpoch = 0;
        changes.clear();
        changes.add(new Change(0, members));
        chosenThrough = Math.min(chosenThrough, throughSlot);
        decidedThrough = Math.min(decidedThrough, throughSlot);
    }

    private static long key(final long ballot, final long slot)
    {
        return ballot << SLOT_BITS | slot;
    }
}
