// SPDX-License-Identifier: Apache-2.0
package io.synod.replica;

import java.util.Arrays;

import io.synod.protocol.Ballot;
import io.synod.protocol.MemberSet;
import io.synod.protocol.Slot;
import io.synod.role.Campaign;
import io.synod.role.PeerCursor;
import io.synod.role.Pipeline;

/** A leader's <em>streams</em>: the slots that it sends to each peer in order. Each current peer has a cursor. */
final class PeerStreams extends ReplicaPart
{
    private static final PeerCursor[] NONE = {};

    private final PeerCursor[] cursorOf = new PeerCursor[Ballot.MAX_MEMBER_ID + 1];
    private final EarlyDecisions early;
    private PeerCursor[] cursors = NONE;
    private int epoch;

    PeerStreams(final ReplicaPart replica, final EarlyDecisions early)
    {
        super(replica);
        this.early = early;
    }

    void start(final long fromSlot)
    {
        if (isMembershipNew())
        {
            epoch = membership.epoch();
            open();
        }
        for (final PeerCursor cursor : cursors)
        {
            cursor.start(fromSlot, step.nowNs());
        }
    }

    /** Whether the membership has changed since the streams were started. */
    boolean isMembershipNew()
    {
        return membership.epoch() != epoch;
    }

    private void open()
    {
        Arrays.fill(cursorOf, null);
        final long peers = MemberSet.without(membership.get().members(), config.memberId());
        cursors = new PeerCursor[MemberSet.size(peers)];
        int i = 0;
        for (int peer = MemberSet.first(peers); peer != MemberSet.NOBODY; peer = MemberSet.next(peers, peer))
        {
            cursorOf[peer] = new PeerCursor(peer, journal, outbox, config.limits(), times);
            cursors[i++] = cursorOf[peer];
        }
    }

    int send(final Pipeline pipeline, final Campaign campaign)
    {
        final long ownThrough = pipeline.acceptedThrough(memberId);
        int sent = 0;
        for (final PeerCursor cursor : cursors)
        {
            sent += cursor.send(pipeline, campaign, step.nowNs());
            if (cursor.isVoteDue(ownThrough, pipeline.decidedThrough()) && early.checkMayAnnounce(cursor.peer()))
            {
                sent += cursor.sendVote(pipeline.ballot(), ownThrough);
            }
        }
        return sent;
    }

    /**
     * Whether a decision waits briefly for an accept to carry it, while no vote is in flight that would wake this
     * leader. The thread must not sleep then, because its shortest sleep is ten times that wait.
     */
    boolean isHoldingDecision(final Pipeline pipeline)
    {
        if (pipeline.decidedThrough() < pipeline.proposedThrough())
        {
            return false;
        }
        for (final PeerCursor cursor : cursors)
        {
            if (cursor.isDecidedHeld(pipeline.decidedThrough(), step.nowNs()))
            {
                return true;
            }
        }
        return false;
    }

    /** The last slot that a peer may have decided by counting this leader's vote. */
    long announcedThrough()
    {
        long through = Slot.NONE;
        for (final PeerCursor cursor : cursors)
        {
            through = Math.max(through, cursor.announcedThrough());
        }
        return through;
    }

    /**
     * Whether no peer had decided more than this leader has now, when a read round began. Each peer that has a vote for
     * an undecided slot must have answered the round without having accepted that slot. Its {@code decidedThrough}
     * would prove nothing, because a restart lowers it.
     */
    boolean isNoneAhead(final Pipeline pipeline, final long round)
    {
        final long answered = links.confirming(pipeline.ballot(), round);
        for (final PeerCursor cursor : cursors)
        {
            final boolean lacksSlot = MemberSet.contains(answered, cursor.peer()) &&
                links.acceptedThroughAt(cursor.peer(), pipeline.ballot()) <= pipeline.decidedThrough();
            if (cursor.announcedThrough() > pipeline.decidedThrough() && !lacksSlot)
            {
                return false;
            }
        }
        return true;
    }

    /** Whether all reachable peers have acknowledged everything in their streams. */
    boolean isDrained(final Pipeline pipeline)
    {
        final long heard = links.heard(step.nowNs());
        for (int peer = MemberSet.first(heard); peer != MemberSet.NOBODY; peer = MemberSet.next(heard, peer))
        {
            if (isOpen(peer) && !cursorOf[peer].isDrained(pipeline))
            {
                return false;
            }
        }
        return true;
    }

    /** False if the peer does not belong to the membership any more. */
    boolean isOpen(final int peer)
    {
        return cursorOf[peer] != null;
    }

    PeerCursor to(final int peer)
    {
        return cursorOf[peer];
    }

    /**
     * The last slot that a peer has stored, according to its acknowledgements or heartbeats. Acknowledgements alone are
     * not enough. A peer may send none for fetched slots, and sends none if nothing was proposed since the election or
     * the last membership change.
     */
    long storedThrough(final int peer)
    {
        return Math.max(isOpen(peer) ? cursorOf[peer].ackedThrough() : Slot.NONE, links.decidedThrough(peer));
    }
}
