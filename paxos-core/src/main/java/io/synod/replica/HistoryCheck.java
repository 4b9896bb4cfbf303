// SPDX-License-Identifier: Apache-2.0
package io.synod.replica;

import io.synod.port.HistoryInbox;
import io.synod.port.HistoryOutbox;
import io.synod.port.Inbox;
import io.synod.protocol.Ballot;
import io.synod.protocol.Entry;
import io.synod.protocol.HistoryFault;
import io.synod.protocol.MemberSet;
import io.synod.protocol.Slot;
import io.synod.protocol.Votes;
import io.synod.role.KnownVotes;

/**
 * Stops a member whose journal holds less than it has acknowledged, or other decided values than the cluster (section
 * 14, in {@code docs/internals/protocol-history.md}). After a restart, the replica gets no message from a peer until
 * that peer has reported what it knows. Any input may throw a {@link HistoryFault}, after which the replica gets none.
 * Only for the replica's thread. It allocates only at the first contact, and for a report.
 */
public final class HistoryCheck extends ReplicaPart implements HistoryInbox
{
    private static final int QUERIES_PER_HEARTBEAT = 4;

    private final HistoryOutbox history;
    private final KnownVotes known;
    private final OwnVotes own;
    private final CheckedInbox inbox;
    private final StartupHold hold = new StartupHold();
    private final Entry header = new Entry();
    /** The peers whose reports have agreed with the journal. This and the next two fields are {@link MemberSet}s. */
    private long agreeing;
    private long differing;
    /** The peers to query. */
    private long due;
    private long nonce;
    private long nextQueryNs = Long.MIN_VALUE;
    private boolean isStopped;
    /** The highest ballot at which a leader is known to have been elected. */
    private long leaderBallot;
    /** This member's last decided slot when it learned of that leader; {@link Slot#NONE} once they have compared it. */
    private long uncomparedSlot = Slot.NONE;

    /**
     * Checks a replica that has had no input yet against its own entry in {@code known}.
     *
     * @param digest identifies this member's incarnation.
     * @param isNew  whether the journal was created by this start, so that no peer can know anything of it.
     * @param nonce  a random number, which tells the reports for this start from delayed ones.
     */
    public HistoryCheck(
        final Replica replica, final HistoryOutbox history, final KnownVotes known, final long digest,
        final boolean isNew, final long nonce)
    {
        super(replica);
        this.history = history;
        this.known = known;
        this.nonce = nonce;
        final Votes recorded = known.of(memberId, digest);
        checkHolds(recorded.copy(), memberId);
        own = new OwnVotes(this, history, recorded);
        inbox = new CheckedInbox(this, replica.inbox());
        agreeing = isNew ? ~MemberSet.EMPTY : MemberSet.EMPTY;
        if (!isNew)
        {
            hold.begin();
        }
        leaderBallot = log.acceptor.chainBallot();
    }

    /** Use this instead of {@link Replica#inbox}. */
    public Inbox inbox()
    {
        return inbox;
    }

    /** The peers that the replica ignores because they have decided other values. */
    public long differing()
    {
        return differing & membership.peersOf(memberId);
    }

    /** Sends the messages that are due, and returns their number. Call this after {@link Replica#doWork}. */
    public int work()
    {
        if (isStopped)
        {
            return 0;
        }
        if (hold.onTime(step.nowNs(), due))
        {
            onHoldEnded();
            return 1;
        }
        return own.work() + (due == MemberSet.EMPTY || step.nowNs() < nextQueryNs ? 0 : sendQueries());
    }

    /** See {@link Replica#restNs}. */
    public long restNs()
    {
        return due != MemberSet.EMPTY ? 0 : Math.max(0, Math.min(hold.restNs(step.nowNs()), own.restNs()));
    }

    /** Marks the latest decisions in the journal, so that the next start compares them too. Ends all input. */
    public void close()
    {
        if (!isStopped && !step.hasFailed() && log.marks.markedThrough() < log.decidedThrough() &&
            !journal.isNearlyFull())
        {
            log.marks.mark();
        }
        isStopped = true;
    }

    /** Nothing is lost under back pressure: the peer's next message makes a query due again. */
    private int sendQueries()
    {
        int count = 0;
        for (int peer = MemberSet.first(due); peer != MemberSet.NOBODY; peer = MemberSet.next(due, peer))
        {
            final long slot = isUncompared(peer) ? uncomparedSlot : log.decidedThrough();
            count += history.sendHistoryQuery(peer, nonce, slot) ? 1 : 0;
        }
        due = MemberSet.EMPTY;
        nextQueryNs = step.nowNs() + config.timing().heartbeatIntervalNs() / QUERIES_PER_HEARTBEAT;
        return count;
    }

    private boolean isUncompared(final int peer)
    {
        return uncomparedSlot != Slot.NONE && peer == Ballot.memberId(leaderBallot);
    }

    /** Returns whether the replica may get a message from a peer. */
    boolean admits(final int from)
    {
        final boolean isUnchecked = !MemberSet.contains(agreeing, from);
        if ((isUnchecked || isUncompared(from)) && MemberSet.contains(membership.peersOf(memberId), from))
        {
            due = MemberSet.with(due, from);
            return !isUnchecked && !hold.isOn() && !isStopped;
        }
        return !hold.isOn() && !isStopped;
    }

    private void onHoldEnded()
    {
        inbox.passHeartbeats(hold.reported() & ~differing);
    }

    Votes votesOf(final int peer)
    {
        return known.of(peer, membership.digest(peer));
    }

    /** Called before the replica can learn anything from the leader of a ballot, which may be {@link Ballot#NONE}. */
    void onLeader(final long ballot)
    {
        if (ballot > leaderBallot)
        {
            leaderBallot = ballot;
            nonce++;
            if (Ballot.memberId(ballot) == memberId)
            {
                uncomparedSlot = Slot.NONE;
            }
            else if (uncomparedSlot == Slot.NONE)
            {
                uncomparedSlot = log.decidedThrough();
            }
        }
    }

    /** Called before the replica stores a proposal, which must not replace a decided value. */
    void onProposal(final int from, final long ballot, final Entry entry)
    {
        if (ballot >= log.acceptor.promisedBallot() && membership.isVoter(from) &&
            differs(entry.slot(), entry.originBallot(), entry.checksum()))
        {
            history.sendDiverged(from, entry.slot());
            throw diverged(entry.slot(), "the leader, member " + from + ", has");
        }
    }

    @Override
    public void onOwnVote(final int from, final long ballot, final long acceptedThrough)
    {
        votesOf(from).onAccepted(ballot, acceptedThrough);
    }

    @Override
    public void onDiverged(final int from, final long slot)
    {
        agreeing = MemberSet.without(agreeing, from);
        differing = MemberSet.with(differing, from);
    }

    @Override
    public void onHistoryQuery(final int from, final long queryNonce, final long decidedThrough)
    {
        if (!isStopped)
        {
            final long slot = Math.min(decidedThrough, log.decidedThrough());
            final boolean isKnown = readDecided(slot);
            history.sendHistoryReport(from, queryNonce, votesOf(from).copy(), slot,
                isKnown ? header.originBallot() : Ballot.NONE, isKnown ? header.checksum() : 0);
            // The peer's replica runs, but may be asleep: do not wait for its next heartbeat.
            due |= MemberSet.of(from) & ~agreeing & ~hold.reported();
        }
    }

    @Override
    public void onHistoryReport(
        final int from, final long queryNonce, final Votes.Bound votes, final long slot, final long originBallot,
        final int checksum)
    {
        if (isStopped || queryNonce != nonce)
        {
            return;
        }
        checkHolds(votes, from);
        due = MemberSet.without(due, from);
        if (originBallot != Ballot.NONE && differs(slot, originBallot, checksum))
        {
            onDifferent(from, slot, originBallot > header.originBallot());
        }
        else
        {
            onAgreed(from);
        }
        if (hold.onReport(from, MemberSet.without(membership.get().members(), memberId)))
        {
            onHoldEnded();
        }
        inbox.passHeartbeats(hold.isOn() ? MemberSet.EMPTY : agreeing & MemberSet.of(from));
    }

    private void onAgreed(final int from)
    {
        agreeing = MemberSet.with(agreeing, from);
        differing = MemberSet.without(differing, from);
        uncomparedSlot = isUncompared(from) ? Slot.NONE : uncomparedSlot;
    }

    /** {@code isLater}: whether the peer's value is from a later ballot than this member's. */
    private void onDifferent(final int from, final long slot, final boolean isLater)
    {
        history.sendDiverged(from, slot);
        onDiverged(from, slot);
        // During the hold, a peer that agrees may still answer. The next message of this peer repeats the query.
        final boolean isLeftBehind = isLater && !hold.isOn() && !isMajority(MemberSet.with(agreeing, memberId));
        if (isLeftBehind || isUncompared(from))
        {
            throw diverged(slot, "member " + from + " has");
        }
        if (isMajority(differing))
        {
            throw diverged(slot, "most voters have");
        }
    }

    private boolean isMajority(final long members)
    {
        return 2 * MemberSet.size(members & membership.voters()) > MemberSet.size(membership.voters());
    }

    private boolean differs(final long slot, final long originBallot, final int checksum)
    {
        return readDecided(slot) && (header.originBallot() != originBallot || header.checksum() != checksum);
    }

    private boolean readDecided(final long slot)
    {
        return slot <= log.decidedThrough() && slot >= journal.firstSlotKept() && journal.readHeader(slot, header);
    }

    private HistoryFault diverged(final long slot, final String others)
    {
        isStopped = true;
        return HistoryFault.diverged(others + " another value in slot " + slot);
    }

    private void checkHolds(final Votes.Bound votes, final int witness)
    {
        final long chainBallot = log.acceptor.chainBallot();
        final long through = log.acceptor.acceptedThrough();
        final boolean lacksEntries = votes.chainBallot() > chainBallot ||
            votes.chainBallot() == chainBallot && votes.acceptedThrough() > through;
        if (lacksEntries || votes.promisedBallot() > log.acceptor.promisedBallot())
        {
            isStopped = true;
            throw HistoryFault.outdated((witness == memberId ? "the file 'node'" : "member " + witness) +
                " shows that it had " + (lacksEntries ?
                "acknowledged slot " + votes.acceptedThrough() + " at ballot " + Ballot.toString(votes.chainBallot()) +
                ", but it ends with slot " + through + " at ballot " + Ballot.toString(chainBallot) :
                "promised ballot " + Ballot.toString(votes.promisedBallot()) + ", which it lacks"));
        }
    }
}
