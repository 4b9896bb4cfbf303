// SPDX-License-Identifier: Apache-2.0
package io.synod.applier;

import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.ControlledMessageHandler;
import org.agrona.concurrent.NanoClock;

import io.synod.protocol.Ballot;
import io.synod.protocol.MemberSet;
import io.synod.protocol.Role;
import io.synod.quorum.Group;
import io.synod.replica.Replica;
import io.synod.server.ClientService;
import io.synod.server.MachineResponses;
import io.synod.transport.DigestAdapter;
import io.synod.transport.DigestEncoder;
import io.synod.transport.FrameSink;
import io.synod.transport.PeerIdentity;
import io.synod.transport.StateDigests;

/**
 * The replica thread's part of running a state machine: sends the machine's replies and digests, passes queries to it,
 * and appends an empty entry (a <i>tick</i>) when one of its timers is due.
 */
public final class MachineBridge
{
    private static final long TICK_INTERVAL_NS = 10_000_000L;

    private final ApplierMailbox mailbox;
    private final ApplierOutbox outbox;
    private final Replica replica;
    private final ClientService service;
    private final DigestEncoder encoder;
    private final DigestAdapter adapter;
    private final Group group;
    private final int memberId;
    private final long[] digests = new long[StateDigests.MAX_DIGESTS];
    private final ControlledMessageHandler onMessage = this::onMessage;
    /**
     * The first command whose reply this member may send. Earlier commands were decided before this member started, so
     * an earlier leader sent their replies.
     */
    private final long firstReplied;
    private final PendingQueries queries;
    private int reportedEpoch;
    private long tickedNs;
    private long tickedBallot = Ballot.NONE;
    private long tickedSlot;

    /** The clock must be the same as the replica's. */
    public MachineBridge(
        final ApplierMailbox mailbox,
        final Replica replica,
        final ClientService service,
        final PeerIdentity identity,
        final FrameSink sink,
        final Group group,
        final NanoClock clock)
    {
        this.mailbox = mailbox;
        outbox = mailbox.outbox();
        this.replica = replica;
        this.service = service;
        firstReplied = replica.decidedSequence() + 1;
        this.group = group;
        memberId = identity.memberId();
        final QueryReplySink replies = (connectionId, nonce, result, answer, offset, length) ->
            service.machineResponses().onMachineAnswer(connectionId, nonce, result, answer, offset, length);
        queries = new PendingQueries(replica, mailbox, client -> service.isConnected(client), replies, clock);
        outbox.directHandler(onMessage);
        updateMembers();
        encoder = new DigestEncoder(identity, sink);
        adapter = new DigestAdapter(identity, mailbox.inbox()::putPeersDigests);
    }

    /**
     * Submits a query. The answer goes to {@link MachineResponses#onMachineAnswer}.
     *
     * @param leastSequence the sequence that the state must include, or {@code MachineReplies.LATEST}.
     * @param text          the query, which is copied.
     */
    public void ask(
        final long connectionId,
        final long nonce,
        final long leastSequence,
        final DirectBuffer text,
        final int offset,
        final int length)
    {
        queries.add(connectionId, nonce, leastSequence, text, offset, length);
    }

    /** See {@link PendingQueries#work}. Call this after the replica's iteration. */
    public int passQueries(final long nowNs)
    {
        return queries.work(nowNs);
    }

    /** Handles a peer's digests. */
    public void onFrame(final DirectBuffer buffer, final int offset, final int length)
    {
        adapter.onFrame(buffer, offset, length);
    }

    /**
     * Turns replies on or off, because only a leader sends them. Call this before entries decided under the new role
     * are published to the applier.
     */
    public void onRole(final Role role)
    {
        outbox.replyFrom(role == Role.LEADER ? firstReplied : ApplierOutbox.NEVER);
    }

    /** Sends the machine's answers, and proposes a tick if a timer is due. Call this before the replica's iteration. */
    public int work(final long nowNs)
    {
        updateMembers();
        final int workCount = outbox.read(onMessage) + queries.begin();
        if (outbox.awaitedTimeNs() <= replica.timeNs() && nowNs - tickedNs >= TICK_INTERVAL_NS && !isTickUndecided())
        {
            // On a follower this does nothing. The leader's own state machine has the same timer.
            tickedNs = nowNs;
            tickedSlot = replica.tick();
            tickedBallot = replica.leaderBallot();
        }
        return workCount;
    }

    /**
     * Returns how long the replica thread may sleep before this bridge has work, unless the applier wakes it. See
     * {@link Replica#restNs}.
     */
    public long restNs()
    {
        if (queries.isWaiting() || outbox.hasMessages())
        {
            return 0;
        }
        final long awaitedNs = outbox.awaitedTimeNs();
        return replica.role() != Role.LEADER || awaitedNs == ApplierOutbox.NEVER ?
            Replica.UNTIL_WOKEN : Math.max(awaitedNs, replica.timeNs()) - replica.timeNs();
    }

    /**
     * Applies decided commands on this thread, if that takes only microseconds. Call this before acknowledgements are
     * sent, so that clients get them together with the answers.
     *
     * @return false if the applier thread must be woken.
     */
    public boolean applyShort()
    {
        final boolean isApplied = mailbox.applyShort(replica.decidedThrough());
        outbox.read(onMessage);
        return isApplied;
    }

    /** Updates the member count, because digests are compared among the current members. */
    private void updateMembers()
    {
        if (group.epoch() != reportedEpoch)
        {
            reportedEpoch = group.epoch();
            mailbox.inbox().memberCount(MemberSet.size(group.membership().members()));
        }
    }

    /** Whether the last tick is not decided yet. A single tick is enough for all timers that are due. */
    private boolean isTickUndecided()
    {
        return tickedSlot > replica.decidedThrough() && tickedBallot == replica.leaderBallot();
    }

    private ControlledMessageHandler.Action onMessage(
        final int type, final MutableDirectBuffer buffer, final int index, final int length)
    {
        if (type > ApplierOutbox.LONG)
        {
            final DirectBuffer answer = outbox.longReply();
            final boolean isTaken = onAnswer(type - ApplierOutbox.LONG, buffer, index, answer, 0, answer.capacity());
            if (isTaken)
            {
                outbox.removeLongReply();
            }
            return isTaken ? ControlledMessageHandler.Action.CONTINUE : ControlledMessageHandler.Action.ABORT;
        }
        if (type != ApplierOutbox.DIGESTS)
        {
            final int from = index + ApplierOutbox.HEADER_LENGTH;
            return onAnswer(type, buffer, index, buffer, from, length - ApplierOutbox.HEADER_LENGTH) ?
                ControlledMessageHandler.Action.CONTINUE : ControlledMessageHandler.Action.ABORT;
        }
        final long lastSequence = DigestMessage.lastSequence(buffer, index);
        final int count = DigestMessage.read(buffer, index, length, digests);
        final long peers = group.peersOf(memberId);
        for (int peer = MemberSet.first(peers); peer != MemberSet.NOBODY; peer = MemberSet.next(peers, peer))
        {
            // Under back pressure the digests are dropped, which is harmless because later ones follow.
            encoder.sendStateDigest(peer, lastSequence, digests, 0, count);
        }
        return ControlledMessageHandler.Action.CONTINUE;
    }

    /** Sends an answer to its client. Returns false, leaving it in the outbox, if the client's queue is full. */
    private boolean onAnswer(
        final int type,
        final DirectBuffer header,
        final int index,
        final DirectBuffer answer,
        final int offset,
        final int length)
    {
        final long first = header.getLong(index);
        final long second = header.getLong(index + 8);
        final long third = header.getLong(index + 16);
        if (type == ApplierOutbox.RESULT)
        {
            return service.machineResponses().onResult(first, second, third, answer, offset, length);
        }
        queries.onAnswer(first, second, third, answer, offset, length);
        return true;
    }
}
