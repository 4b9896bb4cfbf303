// SPDX-License-Identifier: Apache-2.0
package io.synod.scripts;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.codecs.peer.AcceptedDecoder;
import io.synod.codecs.peer.PrepareDecoder;
import io.synod.codecs.peer.PromiseDecoder;
import io.synod.journal.SharedVotes;
import io.synod.memory.Memberships;
import io.synod.memory.MemoryJournal;
import io.synod.protocol.HistoryFault;
import io.synod.protocol.Role;
import io.synod.quorum.CurrentMembership;
import io.synod.quorum.Membership;
import io.synod.replica.HistoryCheck;
import io.synod.replica.Replica;
import io.synod.replica.ReplicaConfig;
import io.synod.role.KnownVotes;
import io.synod.session.LogState;
import io.synod.transport.HistoryChannel;
import io.synod.transport.MemberIdentity;
import io.synod.transport.PeerAdapter;
import io.synod.transport.PeerEncoder;
import io.synod.transport.PeerIdentity;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Three replicas with a {@link HistoryCheck} each, whose disks can go back, in virtual time. Member 0 leads first. */
final class HistoryNodes
{
    private static final Membership MEMBERS = Membership.ofVoters(3);
    private static final long STEP_NS = 1_000_000L;

    /** Every frame that was sent, in order. */
    final List<Frame> sent = new ArrayList<>();
    Predicate<Frame> isLost = frame -> false;

    private final Node[] nodes = new Node[3];
    private int delivered;
    private int starts;
    private long nowNs;

    record Frame(int from, int to, UnsafeBuffer bytes)
    {
        int templateId()
        {
            return PeerAdapter.templateId(bytes, 0, bytes.capacity());
        }
    }

    final class Node
    {
        final MemoryJournal journal;
        final KnownVotes votes;
        final Replica replica;
        final HistoryCheck check;
        boolean isRunning = true;
        boolean isDiskStalled;
        /** Whether it has campaigned, promised or acknowledged since its start. */
        boolean hasVoted;
        HistoryFault fault;

        private final int id;
        private final HistoryChannel channel;
        private final PeerAdapter adapter;

        private Node(final int id, final MemoryJournal journal, final KnownVotes votes, final boolean isNew)
        {
            this.id = id;
            this.journal = journal;
            this.votes = votes;
            final CurrentMembership membership = Memberships.current(MEMBERS);
            final PeerIdentity identity = new PeerIdentity(new MemberIdentity(1, 0, id), membership);
            replica = new Replica(ReplicaConfig.defaults(id, MEMBERS), membership, journal,
                new PeerEncoder(identity, this::offer), LogState.EMPTY);
            channel = new HistoryChannel(identity, this::offer);
            check = new HistoryCheck(replica, channel, votes, Memberships.digestOf(id), isNew, 1000L * ++starts);
            adapter = new PeerAdapter(identity, check.inbox());
        }

        private boolean offer(final int to, final DirectBuffer head, final int headLength, final DirectBuffer body,
            final int bodyOffset, final int bodyLength)
        {
            final UnsafeBuffer bytes = new UnsafeBuffer(new byte[headLength + bodyLength]);
            bytes.putBytes(0, head, 0, headLength);
            bytes.putBytes(headLength, body, bodyOffset, bodyLength);
            final Frame frame = new Frame(id, to, bytes);
            hasVoted |= frame.templateId() == PrepareDecoder.TEMPLATE_ID ||
                frame.templateId() == PromiseDecoder.TEMPLATE_ID || frame.templateId() == AcceptedDecoder.TEMPLATE_ID;
            return sent.add(frame);
        }

        void receive(final Frame frame)
        {
            try
            {
                if (HistoryChannel.takes(frame.templateId()))
                {
                    channel.onFrame(frame.bytes, 0, frame.bytes.capacity(), check);
                }
                else
                {
                    adapter.onFrame(frame.bytes, 0, frame.bytes.capacity());
                }
            }
            catch (final HistoryFault found)
            {
                fault = found;
                isRunning = false;
            }
        }

        private void step()
        {
            if (!isDiskStalled)
            {
                replica.onDurable(journal.tailPosition());
            }
            replica.doWork(nowNs, nowNs);
            check.work();
        }
    }

    HistoryNodes()
    {
        IntStream.range(0, 3).forEach(id -> nodes[id] = new Node(id, new MemoryJournal(), new SharedVotes(), true));
        runMs(5);
        elect(0);
    }

    Node node(final int id)
    {
        return nodes[id];
    }

    void elect(final int id)
    {
        nodes[id].replica.campaign();
        runMs(100);
        assertEquals(Role.LEADER, nodes[id].replica.role());
    }

    /** Decides some entries, and waits until the journals have marked that. */
    void append(final int leader, final int count)
    {
        IntStream.range(0, count).forEach(i -> nodes[leader].replica.tick());
        runMs(1200);
    }

    /** The length of a member's journal, which stands for a copy of it. */
    int copy(final int id)
    {
        return nodes[id].journal.records().size();
    }

    /** Also pauses a member, which continues once {@link Node#isRunning} is set again. */
    void stop(final int... ids)
    {
        IntStream.of(ids).forEach(id -> nodes[id].isRunning = false);
    }

    Node restart(final int id)
    {
        return restart(id, copy(id), nodes[id].votes);
    }

    /** Starts a member whose whole directory has gone back to a copy. */
    Node revert(final int id, final int copy)
    {
        return restart(id, copy, new SharedVotes());
    }

    Node restart(final int id, final int copy, final KnownVotes votes)
    {
        nodes[id] = new Node(id, MemoryJournal.afterCrash(nodes[id].journal, copy, record -> {}), votes, false);
        return nodes[id];
    }

    void runMs(final int ms)
    {
        for (int step = 0; step < ms; step++)
        {
            nowNs += STEP_NS;
            IntStream.range(0, 3).filter(id -> nodes[id].isRunning).forEach(id -> nodes[id].step());
            while (delivered < sent.size())
            {
                final Frame frame = sent.get(delivered++);
                if (nodes[frame.to].isRunning && !isLost.test(frame))
                {
                    nodes[frame.to].receive(frame);
                }
            }
        }
    }
}
