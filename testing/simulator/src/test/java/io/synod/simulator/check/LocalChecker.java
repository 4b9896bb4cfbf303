// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.check;

import java.util.HashMap;
import java.util.Map;

import io.synod.memory.MemoryJournal;
import io.synod.memory.MemoryRecord;
import io.synod.protocol.Ballot;
import io.synod.protocol.PromisePart;
import io.synod.protocol.Role;
import io.synod.replica.Replica;
import io.synod.replica.ReplicaView;

/**
 * Watches one member, over all its lives, without knowing the others: checks what concerns it alone (I2, I3, I6, I9,
 * I11) and writes down as {@link MemberFacts} what concerns all. It does what {@link MemberChecker} does, cut in two,
 * so that a search can run one member at a time.
 */
public final class LocalChecker
{
    private final int memberId;
    private final boolean isAgreementOnly;
    private final MemberFacts facts = new MemberFacts();
    private final Map<Long, Integer> lifeOfBallot = new HashMap<>();
    private DurableMirror mirror;
    private int life;
    private long promisedBefore;
    private long vouchedPromise;
    private long decidedBefore;
    private long ledBefore;
    private int campaigns;

    /**
     * A checker of a member that has not started yet. With {@code isAgreementOnly} it checks nothing, so that a broken
     * disk is seen only by what it does to others.
     */
    public LocalChecker(final int memberId, final boolean isAgreementOnly)
    {
        this.memberId = memberId;
        this.isAgreementOnly = isAgreementOnly;
        mirror = new DurableMirror(memberId, this::onVote);
    }

    public MemberFacts facts()
    {
        return facts;
    }

    /** How many campaigns this checker has seen the member begin. */
    public int campaigns()
    {
        return campaigns;
    }

    /** The disk has lied: what it holds is handed to {@link #onDurable} once more, from the first record on. */
    public void onDiskLied()
    {
        mirror = new DurableMirror(memberId, this::onVote);
    }

    private void onVote(final int voter, final long ballot, final long slot, final long originBallot)
    {
        facts.votes.add(new MemberFacts.Accepted(ballot, slot, originBallot));
    }

    /** The member has appended a record. */
    public void onAppend(final MemoryRecord record)
    {
        switch (record.type())
        {
            case ACCEPT, RE_ACCEPT ->
            {
                check(record.ballot() >= mirror.promisedBallot(), "I3",
                    "an entry was accepted at ballot {}, below the durable promise {},", record.ballot(),
                    mirror.promisedBallot());
                facts.accepted.add(new MemberFacts.Accepted(record.ballot(), record.slot(), record.originBallot()));
            }
            case PROMISE -> campaigns += Ballot.memberId(record.ballot()) == memberId ? 1 : 0;
            default ->
            {
                // Decided entries and marks are looked at when they count.
            }
        }
    }

    /** A record of the member has become durable. */
    public void onDurable(final MemoryRecord record)
    {
        mirror.onDurable(record);
    }

    /** The member has started again from what its disk holds. */
    public void onStart(final Replica replica)
    {
        final ReplicaView view = replica.view();
        life++;
        check(view.promisedBallot() == mirror.promisedBallot(), "I11",
            "the promise is {} after a restart, but the surviving records give {},", view.promisedBallot(),
            mirror.promisedBallot());
        check(view.promisedBallot() >= vouchedPromise, "I2",
            "the promise is {} after a restart, but {} was acknowledged,", view.promisedBallot(), vouchedPromise);
        check(view.chainBallot() == mirror.chainBallot() && view.chainFrom() == mirror.chainFrom() &&
            view.acceptedThrough() == mirror.acceptedThrough(), "I11",
            "the chain has ballot {} (expected {}), from {} (expected {}) and through {} (expected {}) after a restart",
            view.chainBallot(), mirror.chainBallot(), view.chainFrom(), mirror.chainFrom(), view.acceptedThrough(),
            mirror.acceptedThrough());
        promisedBefore = view.promisedBallot();
        decidedBefore = 0;
        ledBefore = 0;
    }

    /** A step of the member is over. */
    public void onStep(final Replica replica, final MemoryJournal journal)
    {
        final ReplicaView view = replica.view();
        check(view.promisedBallot() >= promisedBefore, "I2", "the promise fell to {} from {}", view.promisedBallot(),
            promisedBefore);
        promisedBefore = view.promisedBallot();
        check(view.chainBallot() <= view.promisedBallot(), "I3", "the chain has ballot {}, above the promise {},",
            view.chainBallot(), view.promisedBallot());
        check(view.chainFrom() <= view.acceptedThrough() + 1, "I3", "the chain starts at slot {}, but ends at slot {},",
            view.chainFrom(), view.acceptedThrough());
        if (replica.role() == Role.LEADER && view.ledBallot() != ledBefore)
        {
            ledBefore = view.ledBallot();
            usesBallot(ledBefore);
            facts.led.add(new MemberFacts.Led(ledBefore, view.leaderChainFrom(), view.leaderRecoveryEnd()));
        }
        final long decided = replica.decidedThrough();
        check(decided >= decidedBefore, "I9", "decidedThrough fell to {} from {}", decided, decidedBefore);
        if (decided > decidedBefore)
        {
            onDecided(replica, view, journal, decided);
        }
    }

    private void onDecided(
        final Replica replica, final ReplicaView view, final MemoryJournal journal, final long decided)
    {
        for (long slot = decidedBefore + 1; slot <= decided; slot++)
        {
            final MemoryRecord record = journal.at(slot);
            Violation.check(record != null, "I9", "member {} decided slot {}, but has no entry for it", memberId, slot);
            final MemoryRecord before = facts.decided.putIfAbsent(slot, record);
            Violation.check(before == null || before.originBallot() == record.originBallot(), "I1",
                "member {} decided two different values in slot {}", memberId, slot);
            if (replica.role() == Role.LEADER)
            {
                facts.leaderDecided.add(new MemberFacts.LeaderDecided(view.ledBallot(), slot));
            }
        }
        decidedBefore = decided;
        final long digest = replica.sessions().digest();
        final Long before = facts.sessionDigests.putIfAbsent(decided, digest);
        Violation.check(before == null || before == digest, "I13",
            "the session table of member {} at slot {} differs from an earlier one at that slot", memberId, decided);
    }

    /** The member sends a prepare or an accept, or leads. */
    public void usesBallot(final long ballot)
    {
        check(Ballot.memberId(ballot) == memberId, "I4", "ballot {}, which another member owns, was used", ballot);
        check(mirror.promisedBallot() >= ballot, "I6", "ballot {} was used while the durable promise was only {}",
            ballot, mirror.promisedBallot());
        final Integer before = lifeOfBallot.putIfAbsent(ballot, life);
        check(before == null || before == life, "I4", "ballot {} was used in two runs", ballot);
    }

    /** The member sends a promise. */
    public void onSendPromise(final long ballot, final PromisePart part)
    {
        check(mirror.promisedBallot() >= ballot, "I6",
            "a promise of ballot {} was sent while the durable promise was only {}", ballot, mirror.promisedBallot());
        if (part.chainBallot() == mirror.chainBallot() && part.acceptedThrough() > mirror.acceptedThrough())
        {
            facts.toldOf.add(part.acceptedThrough());
        }
        vouchedPromise = Math.max(vouchedPromise, ballot);
    }

    /** The member vouches for its chain, up to and including {@code acceptedThrough}. */
    public void onSendAccepted(final long ballot, final long acceptedThrough)
    {
        check(mirror.acceptedThroughAt(ballot) >= acceptedThrough, "I6",
            "ballot {} was acknowledged through slot {} while it was durable only through slot {}", ballot,
            acceptedThrough, mirror.acceptedThroughAt(ballot));
        vouchedPromise = Math.max(vouchedPromise, ballot);
    }

    private void check(final boolean holds, final String invariant, final String what, final long... numbers)
    {
        if (!holds && !isAgreementOnly)
        {
            Violation.check(false, invariant, what + " at member " + memberId, numbers);
        }
    }
}
