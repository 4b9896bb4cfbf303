// SPDX-License-Identifier: Apache-2.0
package io.synod.replica;

import io.synod.protocol.Ballot;
import io.synod.protocol.Entry;
import io.synod.protocol.Heartbeat;
import io.synod.protocol.MemberSet;
import io.synod.protocol.Slot;
import io.synod.protocol.Verify;
import io.synod.role.Acceptor;
import io.synod.role.Campaign;
import io.synod.role.CatchUp;
import io.synod.role.EarlyEntries;

/**
 * The follower role: promises, accepts, learns what is decided, and fetches the decided slots that it lacks. The leader
 * sends it a <em>stream</em> of consecutive slots, from {@code streamFrom} on, which the {@link Acceptor} stores as its
 * <em>chain</em>. Missing slots before the chain are a <em>hole</em>, which any peer can fill. {@code recoveryEnd} is
 * the last slot that the leader recovered from earlier ballots.
 */
final class Follower extends ReplicaPart
{
    private final Acceptor acceptor;
    private final CatchUp catchUp;
    private final EarlyEntries early = new EarlyEntries();

    /**
     * The ballot whose leader must be sent a {@code gap} message, which names the slot that this member expects next.
     * It is {@code NONE} if no such message is due.
     */
    private long gapBallot = Ballot.NONE;
    /**
     * Whether an entry has arrived out of order since the last {@code gap} message. If none has, the next {@code gap}
     * message only reports progress, not a loss.
     */
    private boolean hasMissed;

    Follower(final ReplicaPart replica)
    {
        super(replica);
        this.acceptor = log.acceptor;
        this.catchUp = new CatchUp(outbox, config.limits(), times);
    }

    /** Sends a nack and returns true if a ballot is below the promise. The caller must then ignore the message. */
    boolean nacks(final int from, final long ballot)
    {
        final long promisedBallot = acceptor.promisedBallot();
        if (ballot >= promisedBallot)
        {
            return false;
        }
        step.ignore(Ignored.BELOW_PROMISE);
        outbox.sendNack(from, ballot, promisedBallot);
        return true;
    }

    /** Handles a prepare (phase 1b). */
    void onPrepare(final long ballot, final long fromSlot)
    {
        verifyMayFollow(ballot);
        // A candidate that lacks truncated slots gives up on this promise, and this member may have to lead instead.
        final boolean mayWin = !log.isTruncated(fromSlot);
        if (ballot > acceptor.promisedBallot())
        {
            if (log.promise(ballot, fromSlot) && mayWin)
            {
                deferTo(Ballot.memberId(ballot));
            }
        }
        else if (acceptor.chainBallot() != ballot)
        {
            log.repeatPromise(ballot, fromSlot);
            if (mayWin && MemberSet.contains(links.good(step.nowNs()), Ballot.memberId(ballot)))
            {
                // Delay this member's own campaign only if the link works both ways. A candidate that cannot hear this
                // member would repeat its prepare forever.
                deferTo(Ballot.memberId(ballot));
            }
        }
    }

    /**
     * Extends the fetch timeout if the accept is from the peer that this member is fetching from, even at an outdated
     * ballot. That peer's response may be queued behind further accepts.
     */
    void onAnyAccept(final int from)
    {
        catchUp.onAccept(from, step.nowNs());
    }

    /** Handles an accept (phase 2b). */
    void onAccept(final long streamFrom, final long recoveryEnd, final long leaderDecided, final Entry entry)
    {
        final long ballot = entry.ballot();
        if (!follows(ballot))
        {
            return;
        }
        final Acceptor.Fit fit = acceptor.fit(ballot, entry.slot(), streamFrom);
        if (fit != Acceptor.Fit.GAP)
        {
            catchUp.onStreamed(Ballot.memberId(ballot), step.nowNs());
        }
        switch (fit)
        {
            case DUPLICATE -> onDuplicate(ballot);
            case GAP -> onGap(ballot);
            default ->
            {
                // Apply the leader's decisions before storing the entry. The entry may restart the chain at a later
                // slot, and the slots of the old chain could then no longer be marked as decided.
                learnFrom(ballot, leaderDecided);
                onStored(ballot, entry.slot(), log.accept(streamFrom, recoveryEnd, entry));
            }
        }
        learnFrom(ballot, Math.max(leaderDecided, decidedByHeartbeat(ballot)));
    }

    /**
     * Returns the {@code decidedThrough} in the leader's last heartbeat. It may be higher than the value in the current
     * accept, because heartbeats can overtake accepts on a busy link. Returns {@code Slot.NONE} if the round-trip time
     * to the leader has not been measured yet.
     */
    private long decidedByHeartbeat(final long ballot)
    {
        final int leader = Ballot.memberId(ballot);
        return times.isMeasured(leader) && links.leaderBallot(leader) == ballot ?
            links.decidedThrough(leader) : Slot.NONE;
    }

    /** Handles a re-accept: phase 2b for a value that this member should already have. */
    void onReAccept(final long streamFrom, final long recoveryEnd, final long leaderDecided, final Entry entry)
    {
        final long ballot = entry.ballot();
        if (!follows(ballot))
        {
            return;
        }
        final Acceptor.Fit fit = acceptor.fit(ballot, entry.slot(), streamFrom);
        if (fit == Acceptor.Fit.DUPLICATE)
        {
            onDuplicate(ballot);
        }
        else if (fit == Acceptor.Fit.GAP || !acceptor.hasValue(entry))
        {
            onGap(ballot);
        }
        else
        {
            learnFrom(ballot, leaderDecided);
            onStored(ballot, entry.slot(), log.reAccept(ballot, streamFrom, recoveryEnd, entry.slot()));
        }
        learnFrom(ballot, leaderDecided);
    }

    /** Called when a leader's heartbeat reports its {@code decidedThrough}. */
    void onLeader(final long ballot, final long leaderDecided)
    {
        verifyMayFollow(ballot);
        elector.follow(ballot);
        learnFrom(ballot, leaderDecided);
    }

    private void learnFrom(final long ballot, final long leaderDecided)
    {
        final long firstUndecided = log.decidedThrough() + 1;
        log.learnFrom(ballot, leaderDecided);
        if (log.decidedThrough() >= firstUndecided)
        {
            verifyLearned(ballot, firstUndecided, leaderDecided);
        }
    }

    /**
     * Delays this member's campaign if its leader has just stepped down in favor of a candidate. The former leader's
     * heartbeat shows this: it names another ballot or none, but still has {@code leaderAlive} set. That heartbeat
     * arrives sooner than a distant candidate's prepare. Called before {@link #links} processes the heartbeat.
     */
    void deferToSuccessor(final int from, final Heartbeat heartbeat)
    {
        final long followed = elector.followedBallot();
        final boolean wasLeader =
            followed != Ballot.NONE && Ballot.memberId(followed) == from && links.leaderBallot(from) == followed;
        if (wasLeader && heartbeat.leaderBallot() != followed && heartbeat.leaderAlive() && times.isMeasured(from))
        {
            elector.deferToCandidate(step.nowNs(), links.goodVoters(step.nowNs()));
        }
    }

    /** Handles a fetched entry that the peer knows to be decided. */
    void onDecidedEntry(final int from, final Entry entry)
    {
        if (entry.slot() != log.filledThrough() + 1 || log.isTruncated(entry.slot()))
        {
            catchUp.onOther(from, entry.slot(), log.filledThrough(), step.nowNs());
            step.ignore(Ignored.UNWANTED_FILL);
            if (entry.slot() > log.filledThrough() + 1 && times.isMeasured(from))
            {
                early.add(entry);
            }
            return;
        }
        Entry next = entry;
        while (next != null && store(from, next))
        {
            final long slot = log.filledThrough() + 1;
            next = log.isTruncated(slot) ? null : early.take(slot);
        }
    }

    private boolean store(final int from, final Entry entry)
    {
        Verify.that(
            entry.slot() == log.filledThrough() + 1,
            "a fetched entry does not follow the last decided slot (slot, decided)",
            entry.slot(),
            log.filledThrough());
        if (!log.storeDecided(entry))
        {
            catchUp.onDropped();
            return false;
        }
        catchUp.onFilled(from, entry.slot(), step.nowNs());
        return true;
    }

    /**
     * Handles a fetch. If it comes from the candidate that has this member's promise, that candidate is still
     * campaigning, so this member delays its own campaign.
     */
    void onFetch(final int from)
    {
        final boolean isPromised = Ballot.memberId(acceptor.promisedBallot()) == from &&
            acceptor.chainBallot() < acceptor.promisedBallot();
        if (isPromised && links.reportsLeaderAlive(from))
        {
            // A candidate reports "leader alive" while it campaigns, but not once it has given up and only catches up.
            deferTo(from);
        }
    }

    private void deferTo(final int candidate)
    {
        elector.deferToCandidate(step.nowNs(), MemberSet.of(candidate));
    }

    int sendGap()
    {
        if (gapBallot == Ballot.NONE ||
            !outbox.sendGap(Ballot.memberId(gapBallot), gapBallot, acceptor.expectedSlot(gapBallot), !hasMissed))
        {
            return 0;
        }
        gapBallot = Ballot.NONE;
        hasMissed = false;
        return 1;
    }

    /** Called when this member becomes a candidate. */
    void end()
    {
        early.clear();
        catchUp.abandon(log.filledThrough(), step.nowNs());
    }

    /**
     * Whether this member lacks decided slots that a peer can send, and that the leader's stream will not deliver or a
     * full journal cannot store.
     */
    boolean hasFillableHole()
    {
        return (log.hasHole() || space.isFull()) && links.ahead(log.decidedThrough(), step.nowNs()) != MemberSet.EMPTY;
    }

    /** Fetches missing decided slots, unless the journal is full: the same slots would then be fetched forever. */
    int fetchMissing()
    {
        if (space.isLacking())
        {
            return 0;
        }
        final long decidedThrough = log.filledThrough();
        // Discard buffered entries that the leader's stream or a snapshot has since delivered.
        early.take(decidedThrough);
        final long all = links.ahead(decidedThrough, step.nowNs());
        final long ahead = log.isBackfilling() ? links.retaining(all, decidedThrough + 1) : all;
        final long followed = elector.followedBallot();
        final long leader = followed == Ballot.NONE ? MemberSet.EMPTY : MemberSet.of(Ballot.memberId(followed));
        return catchUp.work(decidedThrough, log.hasHole(), acceptor.chainFrom(), ahead, leader, step.nowNs());
    }

    private boolean follows(final long ballot)
    {
        verifyMayFollow(ballot);
        elector.follow(ballot);
        if (log.gate.isFull())
        {
            step.ignore(Ignored.GATE_FULL);
            return false;
        }
        return true;
    }

    private void onGap(final long ballot)
    {
        step.ignore(Ignored.GAP);
        hasMissed = true;
        gapBallot = ballot;
    }

    private void onDuplicate(final long ballot)
    {
        step.ignore(Ignored.DUPLICATE);
        if (acceptor.chainBallot() == ballot)
        {
            log.gate.repeatAccepted(ballot);
        }
        else
        {
            gapBallot = ballot;
        }
    }

    private void onStored(final long ballot, final long slot, final boolean isStored)
    {
        if (!isStored)
        {
            return;
        }
        verifyStored(ballot, slot);
        if (acceptor.chainBallot() != ballot)
        {
            // The entry is stored, but cannot be acknowledged until slot recoveryEnd arrives. Report the progress,
            // which the leader needs before it sends more slots.
            gapBallot = ballot;
        }
    }

    /**
     * Checks the callers, not the peer. They have nacked a ballot below the promise, and have ended this member's
     * campaign for any other (protocol.md 4.2 and 4.9).
     */
    private void verifyMayFollow(final long ballot)
    {
        Verify.that(
            ballot >= acceptor.promisedBallot(),
            "a ballot below the promise was not rejected (ballot, promised)",
            ballot,
            acceptor.promisedBallot());
        Verify.that(
            campaign.stage() == Campaign.Stage.IDLE,
            "a campaign continues although the member follows another ballot (campaign, followed)",
            campaign.ballot(),
            ballot);
    }

    /** An accept raises the promise, and its slot is then either in the chain or staged (protocol.md 4.2 and 4.3). */
    private void verifyStored(final long ballot, final long slot)
    {
        Verify.that(
            acceptor.promisedBallot() == ballot,
            "the promise is not at the ballot of the entry just accepted (promised, ballot)",
            acceptor.promisedBallot(),
            ballot);
        final boolean isHeld = acceptor.chainBallot() == ballot ?
            acceptor.chainFrom() <= slot && slot <= acceptor.acceptedThrough() :
            acceptor.stagedBallot() == ballot && acceptor.stagedThrough() == slot;
        Verify.that(isHeld, "an accepted entry is neither in the chain nor staged (slot, ballot)", slot, ballot);
    }

    /**
     * Only the chain at a leader's ballot is known to have that leader's values (protocol.md 4.5). This holds for newly
     * decided slots only: fetched ones may be ahead of the chain.
     */
    private void verifyLearned(final long ballot, final long fromSlot, final long leaderDecided)
    {
        Verify.that(
            acceptor.chainBallot() == ballot,
            "a leader's decision was applied to the chain of another ballot (leader, chain)",
            ballot,
            acceptor.chainBallot());
        Verify.that(
            fromSlot >= acceptor.chainFrom(),
            "a slot in a hole was marked as decided (slot, first slot of the chain)",
            fromSlot,
            acceptor.chainFrom());
        final long provedThrough = Math.min(leaderDecided, acceptor.acceptedThrough());
        Verify.that(
            log.decidedThrough() <= provedThrough,
            "a slot was marked as decided before it was both accepted here and decided by the leader (slot, limit)",
            log.decidedThrough(),
            provedThrough);
    }
}
