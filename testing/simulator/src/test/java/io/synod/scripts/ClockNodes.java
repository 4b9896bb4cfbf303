// SPDX-License-Identifier: Apache-2.0
package io.synod.scripts;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.clock.ClusterClock;
import io.synod.memory.MemoryJournal;
import io.synod.protocol.MemberSet;
import io.synod.quorum.Membership;
import io.synod.quorum.Quorum;
import io.synod.replica.Replica;
import io.synod.replica.ReplicaConfig;
import io.synod.transport.ClockChannel;
import io.synod.transport.FrameSink;
import io.synod.transport.MemberIdentity;
import io.synod.transport.PeerAdapter;
import io.synod.transport.PeerEncoder;
import io.synod.transport.PeerIdentity;

/** Nodes with a main log and a {@link ClusterClock} each, in virtual time. */
final class ClockNodes
{
    private static final long STEP_NS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final long START_NS = TimeUnit.DAYS.toNanos(20_000);

    private final List<Node> nodes = new ArrayList<>();
    private long nowNs = 1;

    final class Node
    {
        final ClusterClock clock;
        final Replica replica;
        long wrongByNs;
        /** A paused node gets its frames later. */
        boolean isPaused;
        /** How long the monotonic clock has been stopped. */
        long suspendedNs;
        /** Whether the node neither sends nor takes readings, and so trusts its own clock. */
        boolean isUnchecked;
        boolean hasClients;

        private final MemoryJournal journal = new MemoryJournal();
        private final Queue<UnsafeBuffer> frames = new ArrayDeque<>();
        private final PeerAdapter adapter;

        private Node(final int id, final int count)
        {
            final long all = MemberSet.ofFirst(count);
            final PeerIdentity identity = new PeerIdentity(new MemberIdentity(1, 0, id), 1, all,
                LongStream.rangeClosed(1, PeerIdentity.DIGESTS_LENGTH).toArray());
            final FrameSink sink = (to, head, headLength, body, bodyOffset, bodyLength) ->
            {
                final byte[] frame = new byte[headLength + bodyLength];
                head.getBytes(0, frame, 0, headLength);
                body.getBytes(bodyOffset, frame, headLength, bodyLength);
                return nodes.get(to).frames.add(new UnsafeBuffer(frame));
            };
            replica = new Replica(ReplicaConfig.defaults(id, new Membership(1, all, 0, Quorum.majority(count))),
                journal, new PeerEncoder(identity, sink));
            adapter = new PeerAdapter(identity, replica.inbox());
            clock = new ClusterClock(id, () -> nowNs - suspendedNs, () -> trueNs() + wrongByNs);
            clock.connect(replica.view(), identity, sink);
        }

        void step()
        {
            replica.reads().wallClock(trueNs() + wrongByNs);
            for (UnsafeBuffer frame = frames.poll(); frame != null; frame = frames.poll())
            {
                if (PeerAdapter.templateId(frame, 0, frame.capacity()) != ClockChannel.TEMPLATE_ID)
                {
                    adapter.onFrame(frame, 0, frame.capacity());
                }
                else if (!isUnchecked)
                {
                    clock.onFrame(frame, 0, frame.capacity());
                }
            }
            if (isUnchecked)
            {
                replica.doWork(nowNs, trueNs() + wrongByNs);
            }
            else
            {
                clock.work(nowNs - suspendedNs);
                clock.run(replica, replica.view(), nowNs - suspendedNs, hasClients);
            }
            replica.onDurable(journal.tailPosition());
        }

        boolean hasLease()
        {
            replica.reads().wallClock(trueNs() + wrongByNs);
            return replica.reads().isCovered(nowNs - suspendedNs);
        }

        /** How far the node's time is ahead of the true time. */
        long errorMs()
        {
            return clock.currentTimeMs() - TimeUnit.NANOSECONDS.toMillis(trueNs());
        }
    }

    ClockNodes(final int count)
    {
        for (int id = 0; id < count; id++)
        {
            nodes.add(new Node(id, count));
        }
    }

    Node node(final int id)
    {
        return nodes.get(id);
    }

    long trueNs()
    {
        return START_NS + nowNs;
    }

    /** Lets time pass within a step of a node, before it reads the wall clock. The other nodes stall too. */
    void stallMs(final Node node, final long ms)
    {
        final long stepNs = nowNs;
        nowNs += TimeUnit.MILLISECONDS.toNanos(ms);
        node.clock.work(stepNs);
    }

    /** Stops a node with its monotonic clock. It keeps the frames that arrive in the first step, and no later ones. */
    void suspendMs(final Node node, final long ms)
    {
        final long stepMs = TimeUnit.NANOSECONDS.toMillis(STEP_NS);
        node.isPaused = true;
        runMs(stepMs);
        final List<UnsafeBuffer> arrived = List.copyOf(node.frames);
        runMs(ms - stepMs);
        node.frames.clear();
        node.frames.addAll(arrived);
        node.suspendedNs += TimeUnit.MILLISECONDS.toNanos(ms);
        node.isPaused = false;
    }

    void runMs(final long ms)
    {
        for (long step = TimeUnit.MILLISECONDS.toNanos(ms) / STEP_NS; step > 0; step--)
        {
            nowNs += STEP_NS;
            nodes.stream().filter(node -> !node.isPaused).forEach(Node::step);
        }
    }
}
