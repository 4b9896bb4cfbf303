// SPDX-License-Identifier: Apache-2.0
package io.synod.replica;

import io.synod.port.Inbox;
import io.synod.protocol.Ballot;
import io.synod.protocol.Entry;
import io.synod.protocol.Heartbeat;
import io.synod.protocol.MemberSet;
import io.synod.protocol.PromisePart;

/** Notes the votes that each message proves of its sender, and passes on those that a {@link HistoryCheck} admits. */
final class CheckedInbox implements Inbox
{
    private final HistoryCheck check;
    private final Inbox replica;
    /** Each peer's last heartbeat, if it was not admitted. An idle peer may not send another for a leader timeout. */
    private final Heartbeat[] waiting = new Heartbeat[Ballot.MAX_MEMBER_ID + 1];

    CheckedInbox(final HistoryCheck check, final Inbox replica)
    {
        this.check = check;
        this.replica = replica;
    }

    /** Delivers the waiting heartbeats of a {@link MemberSet}, as a slow network could have. */
    void passHeartbeats(final long peers)
    {
        for (int peer = MemberSet.first(peers); peer != MemberSet.NOBODY; peer = MemberSet.next(peers, peer))
        {
            if (waiting[peer] != null)
            {
                onHeartbeat(peer, waiting[peer]);
            }
        }
    }
    @Override
    public void onPrepare(final int from, final long ballot, final long fromSlot)
    {
        check.votesOf(from).onPromised(ballot);
        if (check.admits(from))
        {
            replica.onPrepare(from, ballot, fromSlot);
        }
    }

    @Override
    public void onPromise(final int from, final long ballot, final PromisePart part)
    {
        check.votesOf(from).onPromised(ballot);
        check.votesOf(from).onAccepted(part.chainBallot(), part.acceptedThrough());
        if (check.admits(from))
        {
            replica.onPromise(from, ballot, part);
        }
    }

    @Override
    public void onAccept(
        final int from,
        final long ballot,
        final long chainFrom,
        final long recoveryEnd,
        final long decidedThrough,
        final Entry entry)
    {
        check.votesOf(from).onPromised(ballot);
        if (check.admits(from))
        {
            check.onLeader(ballot);
            check.onProposal(from, ballot, entry);
            replica.onAccept(from, ballot, chainFrom, recoveryEnd, decidedThrough, entry);
        }
    }

    @Override
    public void onReAccept(
        final int from,
        final long ballot,
        final long chainFrom,
        final long recoveryEnd,
        final long decidedThrough,
        final Entry entry)
    {
        check.votesOf(from).onPromised(ballot);
        if (check.admits(from))
        {
            check.onLeader(ballot);
            check.onProposal(from, ballot, entry);
            replica.onReAccept(from, ballot, chainFrom, recoveryEnd, decidedThrough, entry);
        }
    }

    @Override
    public void onAccepted(final int from, final long ballot, final long acceptedThrough)
    {
        check.votesOf(from).onAccepted(ballot, acceptedThrough);
        if (check.admits(from))
        {
            replica.onAccepted(from, ballot, acceptedThrough);
        }
    }

    @Override
    public void onLeaderVote(final int from, final long ballot, final long acceptedThrough)
    {
        check.votesOf(from).onAccepted(ballot, acceptedThrough);
        if (check.admits(from))
        {
            replica.onLeaderVote(from, ballot, acceptedThrough);
        }
    }

    @Override
    public void onGap(final int from, final long ballot, final long expectedSlot, final boolean isReport)
    {
        if (check.admits(from))
        {
            replica.onGap(from, ballot, expectedSlot, isReport);
        }
    }

    @Override
    public void onNack(final int from, final long ballot, final long promisedBallot)
    {
        if (check.admits(from))
        {
            replica.onNack(from, ballot, promisedBallot);
        }
    }

    @Override
    public void onHeartbeat(final int from, final Heartbeat heartbeat)
    {
        if (check.admits(from))
        {
            waiting[from] = null;
            check.onLeader(heartbeat.leaderBallot());
            replica.onHeartbeat(from, heartbeat);
        }
        else
        {
            // The copy has no timestamps, because its wait is no part of the round trip.
            waiting[from] = (waiting[from] == null ? new Heartbeat() : waiting[from]).copyContent(heartbeat)
                .standing(heartbeat.serial(), heartbeat.echoedSerial(), heartbeat.wantsEcho());
        }
    }

    @Override
    public void onFetch(final int from, final long fromSlot, final long slotLimit)
    {
        if (check.admits(from))
        {
            replica.onFetch(from, fromSlot, slotLimit);
        }
    }

    @Override
    public void onFill(final int from, final long decidedThrough, final Entry entry)
    {
        if (check.admits(from))
        {
            replica.onFill(from, decidedThrough, entry);
        }
    }

    @Override
    public void onHandOver(final int from, final long ballot, final boolean isAutomatic)
    {
        if (check.admits(from))
        {
            replica.onHandOver(from, ballot, isAutomatic);
        }
    }
}
