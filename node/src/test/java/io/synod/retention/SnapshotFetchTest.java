// SPDX-License-Identifier: Apache-2.0
package io.synod.retention;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;

import org.agrona.DirectBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.ReplicatedStateMachine;
import io.synod.machine.MachineVersions;
import io.synod.machine.ServiceStates;
import io.synod.protocol.Entry;
import io.synod.protocol.MemberSet;
import io.synod.quorum.CurrentMembership;
import io.synod.quorum.Membership;
import io.synod.replica.Replica;
import io.synod.replica.ReplicaConfig;
import io.synod.snapshot.SnapshotHead;
import io.synod.snapshot.SnapshotStore;
import io.synod.snapshot.SnapshotWriter;
import io.synod.snapshot.memory.SnapshotDisk;
import io.synod.testkit.DirectCluster;
import io.synod.transport.MemberIdentity;
import io.synod.transport.PeerIdentity;
import io.synod.transport.SnapshotEncoder;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Whom a member asks for which part of a snapshot, when peers have different ones. */
final class SnapshotFetchTest
{
    private static final long SECOND_NS = 1_000_000_000L;
    private static final long PATIENCE_NS = SECOND_NS;
    private static final int WINDOW = SnapshotFetch.WINDOW_LENGTH;
    private static final int DIGEST_OFFSET = 56;
    private static final int OFFSET_OFFSET = 64;

    private final SnapshotMailbox mailbox = new SnapshotMailbox();
    private final List<String> asked = new ArrayList<>();
    private final SnapshotStore store = SnapshotStore.open(new SnapshotDisk(new Random(1), () -> {}), false);
    private SnapshotFetch fetch;
    private long nowNs = SECOND_NS;
    private int first;
    private long firstSlotKept = 1;
    private SnapshotSource machine;
    private boolean isRestoring;

    /** A log that is not truncated any further. */
    private final class FixedLog implements TruncatableLog
    {
        @Override
        public long tailPosition()
        {
            return 1;
        }

        @Override
        public long durablePosition()
        {
            return 1;
        }

        @Override
        public long firstPosition()
        {
            return 0;
        }

        @Override
        public int segmentLength()
        {
            return 1 << 20;
        }

        @Override
        public long appendedBytes()
        {
            return 1;
        }

        @Override
        public long positionKeeping(final long bytes)
        {
            return 1 - bytes;
        }

        @Override
        public long positionOf(final long slot)
        {
            return 0;
        }

        @Override
        public boolean readHeader(final long slot, final Entry into)
        {
            return false;
        }

        @Override
        public void dropThrough(final long slot)
        {
            throw new AssertionError("this log is not truncated");
        }

        @Override
        public boolean hasDroppedRecords()
        {
            return false;
        }

        @Override
        public void closeFileWithDroppedRecords()
        {
            // It has none.
        }

        @Override
        public void eraseTruncated()
        {
            // Nothing is truncated.
        }

        @Override
        public long firstSlotKept()
        {
            return firstSlotKept;
        }

        @Override
        public long sequenceAfter(final long slot)
        {
            return UNKNOWN;
        }

        @Override
        public long positionFrom(final long timeNs)
        {
            return 0;
        }

        @Override
        public boolean truncate(final long throughSlot, final long neededPosition)
        {
            return false;
        }

        @Override
        public boolean isTruncatable(final long throughSlot, final long neededPosition)
        {
            return false;
        }

        @Override
        public boolean isOutOfSpace()
        {
            return false;
        }

        @Override
        public void leave(final long bytes)
        {
            // There is no disk.
        }
    }

    @BeforeEach
    void copyToALeader()
    {
        copyToALeader(-1);
    }

    private void copyToALeader(final long roundTripNs)
    {
        asked.clear();
        final DirectCluster cluster = new DirectCluster(
            IntStream.range(0, 3).mapToObj(i -> ReplicaConfig.defaults(i, Membership.ofVoters(3))).toList());
        cluster.measure(roundTripNs);
        cluster.run(SECOND_NS);
        final Replica leader = cluster.replica(cluster.leader());
        final int memberId = cluster.leader();
        first = memberId == 0 ? 1 : 0;
        final long[] digests = new long[PeerIdentity.DIGESTS_LENGTH];
        Arrays.fill(digests, 0, 3, 5);
        final PeerIdentity identity =
            new PeerIdentity(new MemberIdentity(1, 0, memberId), 1, MemberSet.ofFirst(3), digests);
        final SnapshotEncoder wire = new SnapshotEncoder(identity, this::onFrame);
        final TruncatableLog log = new FixedLog();
        fetch = new SnapshotFetch(new RetentionManager.Parts(leader, log, machine, store, mailbox, wire, null, null),
            new ReleasedCommands(memberId, new CurrentMembership(Membership.ofVoters(3)), log, wire),
            slot -> {}, () -> true, () -> false, PATIENCE_NS);
        if (machine == null)
        {
            fetch.copy(1);
        }
        work(0);
    }

    private boolean onFrame(
        final int to, final DirectBuffer head, final int headLength, final DirectBuffer body, final int bodyOffset,
        final int bodyLength)
    {
        asked.add((to == first ? "first " : "second ") + head.getLong(DIGEST_OFFSET) + " " +
            head.getLong(OFFSET_OFFSET) / WINDOW);
        return true;
    }

    private void work(final long laterNs)
    {
        nowNs += laterNs;
        fetch.work(nowNs);
    }

    private void arrives(final long digest, final int windows)
    {
        mailbox.progress = new SnapshotMailbox.Progress(digest, (long)windows * WINDOW, 9L * WINDOW);
        work(PATIENCE_NS / 10);
    }

    @Test
    void asksForOneWindowAfterTheOther()
    {
        arrives(77, 1);
        arrives(77, 2);

        assertEquals(List.of("first 0 0", "first 77 1", "first 77 2"), asked);
    }

    @Test
    void keepsSeveralWindowsInFlightOnALongLink()
    {
        copyToALeader(35_000_000L);
        mailbox.received.expect(8 * WINDOW);
        arrives(77, 1);
        for (int i = 0; i < 6; i++)
        {
            work(PATIENCE_NS / 50);
        }
        assertEquals(List.of("first 0 0", "first 77 1", "first 77 2", "first 77 3", "first 77 4"), asked);

        asked.clear();
        arrives(77, 2);
        work(PATIENCE_NS / 50);
        assertEquals(List.of("first 77 5"), asked);

        asked.clear();
        work(2 * PATIENCE_NS);
        work(PATIENCE_NS / 50);
        assertEquals(List.of("first 77 2"), asked, "after a timeout only one, until the peer responds");
    }

    @Test
    void asksAnUnmeasuredPeerForOneWindowAtATime()
    {
        mailbox.received.expect(8 * WINDOW);
        arrives(77, 1);
        work(PATIENCE_NS / 50);

        assertEquals(List.of("first 0 0", "first 77 1"), asked);
    }

    @Test
    void asksTheSamePeerAgainIfSnapshotsHaveFiles(@TempDir final Path directory) throws IOException
    {
        try (SnapshotWriter writer = store.create(new SnapshotHead(2, 256, 9, 0, 1)))
        {
            writer.attach(Files.writeString(directory.resolve("file"), "state"), () -> {});
            writer.finish();
        }
        work(PATIENCE_NS);
        work(PATIENCE_NS);

        assertEquals(List.of("first 0 0", "first 0 0", "second 0 0"), asked);
    }

    /** It was asked for the rest of another snapshot, which it does not have. */
    @Test
    void goesOnWithTheSnapshotOfTheNextPeer()
    {
        arrives(77, 3);
        work(PATIENCE_NS);
        work(PATIENCE_NS);
        arrives(88, 1);
        arrives(88, 2);

        assertEquals(
            List.of("first 0 0", "first 77 3", "first 77 3", "second 77 3", "second 88 1", "second 88 2"), asked);
    }

    @Test
    void fetchesForAStateMachineOnlyIfItsRestoreLeavesItCutOff()
    {
        firstSlotKept = 2;
        isRestoring = true;
        final ReplicatedStateMachine plain = (command, reply) -> {};
        final Map<String, Object> others = Map.of("services", new ServiceStates(plain, new MachineVersions(plain)));
        machine = (SnapshotSource)Proxy.newProxyInstance(
            SnapshotSource.class.getClassLoader(), new Class<?>[] {SnapshotSource.class},
            (self, method, args) -> "isRestoring".equals(method.getName()) ?
                (Object)isRestoring : others.getOrDefault(method.getName(), 0L));
        copyToALeader(-1);
        work(2 * PATIENCE_NS);
        work(2 * PATIENCE_NS);
        assertEquals(List.of(), asked);

        isRestoring = false;
        work(2 * PATIENCE_NS);
        work(2 * PATIENCE_NS);
        assertEquals(List.of("first 0 0"), asked);

        arrives(77, 1);
        assertEquals(1, mailbox.neededSlot);
    }
}
