// SPDX-License-Identifier: Apache-2.0
package io.synod.replica;

import io.synod.protocol.Ballot;
import io.synod.protocol.Entry;
import io.synod.protocol.Heartbeat;
import io.synod.protocol.MemberSet;
import io.synod.protocol.Slot;
import io.synod.role.Acceptor;
import io.synod.role.CatchUp;
import io.synod.role.EarlyEntries;

/**
 * A member while another one leads or campaigns: promises, accepts, learns what is decided, and fetches the decided
 * slots that it lacks.
 */
final class Follower extends ReplicaPart
{
    private final Acceptor acceptor;
    private final CatchUp catchUp;
    private final EarlyEntries early = new EarlyEntries();

    /** The ballot whose leader is to be told which slot this member expects; {@code NONE} if nothing is to be told. */
    private long gapBallot = Ballot.NONE;
    /** Whether an entry has failed to fit since the last gap was sent. If not, the next gap is only a report. */
    private boolean hasMissed;

    Follower(final ReplicaPart replica)
    {
        super(replica);
        this.acceptor = log.acceptor;
        this.catchUp = new CatchUp(outbox, config.limits(), times);
    }

    /** Whether a ballot is below the promise: then its sender is told so, and its message is void. */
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

    /** Phase 1b. */
    void onPrepare(final long ballot, final long fromSlot)
    {
        if (ballot > acceptor.promisedBallot())
        {
            if (log.promise(ballot, fromSlot))
            {
                deferTo(Ballot.memberId(ballot));
            }
        }
        else if (acceptor.chainBallot() != ballot)
        {
            log.repeatPromise(ballot, fromSlot);
            if (MemberSet.contains(links.good(step.nowNs()), Ballot.memberId(ballot)))
            {
                // A candidate that does not hear this member asks for ever: waiting for it would help nobody.
                deferTo(Ballot.memberId(ballot));
            }
        }
    }

    /** A peer's response to a fetch may be queued behind more of its accepts, also if their ballot is outdated. */
    void onAnyAccept(final int from)
    {
        catchUp.onAccept(from, step.nowNs());
    }

    /** Phase 2b. */
    void onAccept(final long streamFrom, final long fence, final long leaderDecided, final Entry entry)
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
                // Learn first: the entry may start the chain anew further up, and then the chain proves less.
                log.learnFrom(ballot, leaderDecided);
                onStored(ballot, log.accept(streamFrom, fence, entry));
            }
        }
        log.learnFrom(ballot, Math.max(leaderDecided, decidedByHeartbeat(ballot)));
    }

    /** Heartbeats overtake accepts on a busy link, unless the leader is too old to measure round trips. */
    private long decidedByHeartbeat(final long ballot)
    {
        final int leader = Ballot.memberId(ballot);
        return times.isMeasured(leader) && links.leaderBallot(leader) == ballot ?
            links.decidedThrough(leader) : Slot.NONE;
    }

    /** Phase 2b for a value that this member should hold already. */
    void onReAccept(final long streamFrom, final long fence, final long leaderDecided, final Entry entry)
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
        else if (fit == Acceptor.Fit.GAP || !acceptor.holdsValue(entry))
        {
            onGap(ballot);
        }
        else
        {
            log.learnFrom(ballot, leaderDecided);
            onStored(ballot, log.reAccept(ballot, streamFrom, fence, entry.slot()));
        }
        log.learnFrom(ballot, leaderDecided);
    }

    /** The leader of a ballot is alive, and says how far it has decided. */
    void onLeader(final long ballot, final long leaderDecided)
    {
        elector.follow(ballot);
        log.learnFrom(ballot, leaderDecided);
    }

    /**
     * Called before {@link #links} takes a heartbeat. A leader that has just stepped down, but does not report a lost
     * leader, has given way to a candidate. If that one is distant, its prepare arrives later than this news.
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

    /** A peer sends an entry that it knows decided. */
    void onDecidedEntry(final int from, final Entry entry)
    {
        if (entry.slot() != log.decidedThrough() + 1 || log.isTruncated(entry.slot()))
        {
            catchUp.onOther(from, entry.slot(), log.decidedThrough(), step.nowNs());
            step.ignore(Ignored.UNWANTED_FILL);
            if (entry.slot() > log.decidedThrough() + 1 && times.isMeasured(from))
            {
                early.add(entry);
            }
            return;
        }
        Entry next = entry;
        while (next != null && store(from, next))
        {
            final long slot = log.decidedThrough() + 1;
            next = log.isTruncated(slot) ? null : early.take(slot);
        }
    }

    private boolean store(final int from, final Entry entry)
    {
        if (log.gate.isFull())
        {
            catchUp.onDropped();
            step.ignore(Ignored.GATE_FULL);
            return false;
        }
        if (!log.storeDecided(entry))
        {
            catchUp.onDropped();
            return false;
        }
        catchUp.onFilled(from, entry.slot(), step.nowNs());
        return true;
    }

    /** A peer fetches entries. If it is the candidate that has this member's promise, its campaign goes on. */
    void onFetch(final int from)
    {
        final boolean isPromised = Ballot.memberId(acceptor.promisedBallot()) == from &&
            acceptor.chainBallot() < acceptor.promisedBallot();
        if (isPromised && links.saysLeaderAlive(from))
        {
            // A candidate says so while it campaigns. One that has given up does not, and only fills its hole.
            deferTo(from);
        }
    }

    private void deferTo(final int candidate)
    {
        elector.deferToCandidate(step.nowNs(), MemberSet.of(candidate));
    }

    /** Tells the leader which slot this member expects, if that is due. */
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

    /** This member becomes a candidate. */
    void end()
    {
        early.clear();
        catchUp.abandon(log.decidedThrough(), step.nowNs());
    }

    /** Whether this member has a hole that another one could fill. */
    boolean hasFillableHole()
    {
        return log.hasHole() && links.ahead(log.decidedThrough(), step.nowNs()) != MemberSet.EMPTY;
    }

    /** Fetches decided slots that this member lacks. Without room for them it would fetch the same ones for ever. */
    int fetchMissing()
    {
        if (room.isLacking())
        {
            return 0;
        }
        final long decidedThrough = log.decidedThrough();
        // The leader's stream or a snapshot may have brought them.
        early.take(decidedThrough);
        final long ahead = links.ahead(decidedThrough, step.nowNs());
        final long followed = elector.followedBallot();
        final long leader = followed == Ballot.NONE ? MemberSet.EMPTY : MemberSet.of(Ballot.memberId(followed));
        return catchUp.work(decidedThrough, log.hasHole(), acceptor.chainFrom(), ahead, leader, step.nowNs());
    }

    private boolean follows(final long ballot)
    {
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

    private void onStored(final long ballot, final boolean isStored)
    {
        if (isStored && acceptor.chainBallot() != ballot)
        {
            // Staged: there is nothing to acknowledge yet, but the leader must hear that it may send the next slots.
            gapBallot = ballot;
        }
    }
}
