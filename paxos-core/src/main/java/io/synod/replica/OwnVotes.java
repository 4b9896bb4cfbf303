// SPDX-License-Identifier: Apache-2.0
package io.synod.replica;

import io.synod.port.HistoryOutbox;
import io.synod.protocol.Ballot;
import io.synod.protocol.MemberSet;
import io.synod.protocol.Votes;

/**
 * Records this member's durable votes. A follower's votes also reach its leader, but a leader's would reach nobody. So
 * a leader reports them to its peers, at most once per heartbeat interval.
 */
final class OwnVotes extends ReplicaPart
{
    private final HistoryOutbox history;
    private final Votes votes;
    private long ballot;
    private long through;
    /** The {@link MemberSet} of peers that have not been sent the vote for {@code ballot} and {@code through}. */
    private long unreported;
    private long nextNs = Long.MIN_VALUE;

    OwnVotes(final ReplicaPart replica, final HistoryOutbox history, final Votes votes)
    {
        super(replica);
        this.history = history;
        this.votes = votes;
        // All that a journal has at startup is durable.
        votes.onPromised(log.acceptor.promisedBallot());
        votes.onAccepted(log.acceptor.chainBallot(), log.acceptor.acceptedThrough());
    }

    int work()
    {
        if (log.gate.isPromiseDurable(log.acceptor.promisedBallot()))
        {
            votes.onPromised(log.acceptor.promisedBallot());
        }
        if (votes.onAccepted(log.gate.acceptedBallot(), log.gate.acceptedThrough()) &&
            Ballot.memberId(log.gate.acceptedBallot()) == memberId)
        {
            ballot = log.gate.acceptedBallot();
            through = log.gate.acceptedThrough();
            unreported = membership.peersOf(memberId);
        }
        return unreported == MemberSet.EMPTY || step.nowNs() < nextNs ? 0 : report();
    }

    private int report()
    {
        final long peers = unreported & links.heard(step.nowNs());
        unreported = MemberSet.EMPTY;
        nextNs = step.nowNs() + config.timing().heartbeatIntervalNs();
        int count = 0;
        for (int peer = MemberSet.first(peers); peer != MemberSet.NOBODY; peer = MemberSet.next(peers, peer))
        {
            final boolean isSent = history.sendOwnVote(peer, ballot, through);
            unreported |= isSent ? MemberSet.EMPTY : MemberSet.of(peer);
            count += isSent ? 1 : 0;
        }
        return count;
    }

    long restNs()
    {
        return unreported == MemberSet.EMPTY ? Replica.UNTIL_WOKEN : nextNs - step.nowNs();
    }
}
