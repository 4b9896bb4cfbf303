// SPDX-License-Identifier: Apache-2.0
package io.synod.scripts;

import java.io.IOException;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.clock.UncheckedTime;
import io.synod.member.peers.DataVolume;
import io.synod.member.peers.FeatureLevel;
import io.synod.member.peers.NodeRecords;
import io.synod.member.peers.PeerGate;
import io.synod.protocol.Ballot;
import io.synod.protocol.ConfigException;
import io.synod.protocol.MemberSet;
import io.synod.protocol.MembershipDescriptor;
import io.synod.quorum.CurrentMembership;
import io.synod.transport.FrameChecksum;
import io.synod.transport.FrameOrigin;
import io.synod.transport.MemberIdentity;
import io.synod.transport.PeerEncoder;
import io.synod.transport.PeerIdentity;

/** Three nodes with a {@link PeerGate} and a real directory each, in virtual time. Each step sends a vote to all. */
final class GateNodes
{
    private static final int COUNT = 3;
    private static final long STEP_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final int VERSION_OFFSET = 6;
    private static final int CHECKSUM_OFFSET = 12;

    /** How often each directory has been started. */
    final int[] lives = new int[COUNT];

    private final Path root;
    private final Node[] nodes = new Node[COUNT];
    private final long[] digests = { 10, 11, 12 };
    private int epoch = 1;
    private int absentMembers;
    private long nowNs = 1;
    /** Rising ids are the worst case: a copy's new mark is then above the peers' record of the same generation. */
    private int startId;

    final class Node
    {
        final UncheckedTime unchecked = new UncheckedTime();
        final NodeRecords records;
        final PeerGate gate;
        /** The schema version of its frames, if that is not the current one; otherwise 0. */
        int oldVersion;
        /** Whether its frames arrive with an old version, but with the checksum of the current one. */
        boolean isGarbled;
        boolean isActive = true;
        long votesFrom;
        long muted;
        ConfigException fault;

        private final int id;
        private final Queue<UnsafeBuffer> frames = new ArrayDeque<>();
        private final PeerEncoder encoder;

        private Node(final int id)
        {
            this.id = id;
            final MemberIdentity own = new MemberIdentity(1, 0, id);
            final CurrentMembership membership = newMembership();
            records = new NodeRecords(directory(id), digests[id], ++lives[id], unchecked, ++startId, nowNs);
            gate = new PeerGate(records, DataVolume.UNKNOWN, own, this::offer, peers -> muted = peers);
            gate.connect(membership);
            encoder = new PeerEncoder(new PeerIdentity(own, membership), this::offer);
        }

        private boolean offer(final int to, final DirectBuffer head, final int headLength, final DirectBuffer body,
            final int bodyOffset, final int bodyLength)
        {
            final UnsafeBuffer frame = new UnsafeBuffer(new byte[headLength]);
            frame.putBytes(0, head, 0, headLength);
            // A node of the previous release does not know that its peers are newer.
            final boolean isForPrevious = nodes[to] != null && nodes[to].oldVersion == FeatureLevel.PREVIOUS &&
                !level(to).isCurrent();
            final int version = oldVersion == 0 && isForPrevious ? FeatureLevel.PREVIOUS : oldVersion;
            if (version != 0)
            {
                frame.putShort(VERSION_OFFSET, (short)version, ByteOrder.LITTLE_ENDIAN);
                frame.putInt(CHECKSUM_OFFSET,
                    new FrameChecksum().compute(frame, 0, headLength, headLength, headLength), ByteOrder.LITTLE_ENDIAN);
            }
            if (isGarbled)
            {
                frame.putShort(VERSION_OFFSET, (short)0);
            }
            return nodes[to] != null && !MemberSet.contains(muted, to) && nodes[to].frames.add(frame);
        }

        /** A node before the previous release is taken to have no gate, and so to accept everything. */
        private boolean hasGate()
        {
            return oldVersion == 0 || oldVersion >= FeatureLevel.PREVIOUS;
        }

        private void step()
        {
            for (UnsafeBuffer frame = frames.poll(); frame != null; frame = frames.poll())
            {
                final FrameOrigin origin = new FrameOrigin(new MemberIdentity(1, 0, id));
                origin.wrap(frame, 0, frame.capacity());
                if (!hasGate() || gate.admits(frame, 0, frame.capacity()))
                {
                    votesFrom = MemberSet.with(votesFrom, origin.senderId());
                }
            }
            for (int peer = 0; peer < COUNT; peer++)
            {
                if (peer != id)
                {
                    encoder.sendAccepted(peer, Ballot.pack(1, 0), 1);
                }
            }
            if (hasGate())
            {
                gate.work(nowNs, isActive);
                if (records.isSaveDue(nowNs))
                {
                    records.save(nowNs);
                }
            }
        }
    }

    GateNodes(final Path root)
    {
        this.root = root;
    }

    private CurrentMembership newMembership()
    {
        final int size = COUNT + absentMembers;
        final UnsafeBuffer description = new UnsafeBuffer(
            new byte[MembershipDescriptor.HEADER_LENGTH + size * MembershipDescriptor.memberLength(0)]);
        final long voters = MemberSet.ofFirst(COUNT);
        int at = MembershipDescriptor.putHeader(description, 0, epoch, 2, 2, voters, MemberSet.ofFirst(size) & ~voters);
        for (int id = 0; id < size; id++)
        {
            at += MembershipDescriptor.putMember(description, at, id < COUNT ? digests[id] : 100 + id, "");
        }
        return new CurrentMembership(description, 0);
    }

    Path directory(final int id)
    {
        final Path directory = root.resolve("member" + id);
        directory.toFile().mkdir();
        return directory;
    }

    Node start(final int id)
    {
        nodes[id] = new Node(id);
        return nodes[id];
    }

    void startAll()
    {
        IntStream.range(0, COUNT).forEach(this::start);
        runSeconds(1);
    }

    /** Starts all nodes with these schema versions. */
    void startAll(final int... versions)
    {
        for (int id = 0; id < COUNT; id++)
        {
            start(id).oldVersion = versions[id] == FeatureLevel.CURRENT ? 0 : versions[id];
        }
        runSeconds(3);
    }

    Node node(final int id)
    {
        return nodes[id];
    }

    FeatureLevel level(final int id)
    {
        return nodes[id].records.level();
    }

    void crash(final int... ids)
    {
        IntStream.of(ids).forEach(id -> nodes[id] = null);
    }

    /** Gives a member another incarnation. The nodes that start later know it. */
    void replace(final int id)
    {
        digests[id] += COUNT;
    }

    /** Changes the membership to have this many further members, which never run. Nodes that start later know it. */
    void changeAbsentMembers(final int count)
    {
        absentMembers = count;
        epoch++;
    }

    byte[] copy(final int id) throws IOException
    {
        return Files.readAllBytes(directory(id).resolve("node"));
    }

    /** The level in a node's file, which is what it announces. */
    int storedLevel(final int id) throws IOException
    {
        return Files.readAllLines(directory(id).resolve("node")).stream().filter(line -> line.startsWith("level "))
            .mapToInt(line -> Integer.parseInt(line.split(" ")[1])).findFirst().orElseThrow();
    }

    void revert(final int id, final byte[] copy) throws IOException
    {
        Files.write(directory(id).resolve("node"), copy);
    }

    void runSeconds(final int seconds)
    {
        for (long step = TimeUnit.SECONDS.toNanos(seconds) / STEP_NS; step > 0; step--)
        {
            nowNs += STEP_NS;
            Stream.of(nodes).filter(node -> node != null && node.fault == null).forEach(node ->
            {
                try
                {
                    node.step();
                }
                catch (final ConfigException ex)
                {
                    node.fault = ex;
                }
            });
        }
    }
}
