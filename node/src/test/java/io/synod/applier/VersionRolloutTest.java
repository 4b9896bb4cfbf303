// SPDX-License-Identifier: Apache-2.0
package io.synod.applier;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.synod.ReplicatedStateMachine;
import io.synod.Versioned;
import io.synod.machine.MachineVersions;
import io.synod.machine.VersionedPart;
import io.synod.memory.MemoryRecord;
import io.synod.protocol.EntryKind;
import io.synod.protocol.MemberSet;
import io.synod.protocol.Role;
import io.synod.quorum.Membership;
import io.synod.replica.Replica;
import io.synod.replica.ReplicaConfig;
import io.synod.support.ServiceBuild;
import io.synod.support.upgrade.PreviousSchemas;
import io.synod.testkit.DirectCluster;
import io.synod.transport.MemberIdentity;
import io.synod.transport.PeerIdentity;
import io.synod.transport.VersionChannel;
import io.synod.transport.VersionInbox;
import io.synod.transport.VersionInbox.Poll;
import io.synod.transport.VersionInbox.Report;
import io.synod.transport.aeron.Sleeper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Whom a leader polls, and when it makes commands wait. The test answers in place of its two peers. */
final class VersionRolloutTest
{
    private static final long MILLISECOND_NS = 1_000_000L;
    private static final long ALL = MemberSet.ofFirst(3);

    private final DirectCluster cluster = new DirectCluster(
        IntStream.range(0, 3).mapToObj(id -> ReplicaConfig.defaults(id, Membership.ofVoters(3))).toList());
    private final List<Throwable> reports = new ArrayList<>();
    private final ApplierMailbox mailbox = new ApplierMailbox(reports::add, new Sleeper());
    private final MachineVersions versions = new MachineVersions(new VersionOne());
    private final Map<Integer, Poll> polls = new TreeMap<>();
    private final int[] schemaVersions = {8, 8, 8};
    private int featureLevel = 8;
    private int leader;
    private VersionRollout rollout;

    private static final class VersionOne implements ReplicatedStateMachine, Versioned
    {
        @Override
        public int version()
        {
            return 1;
        }

        @Override
        public byte[] schema()
        {
            return new byte[100];
        }

        @Override
        public ServiceBuild serviceBuild()
        {
            return new ServiceBuild(new byte[9], 1, null, PreviousSchemas.of(new byte[70]));
        }

        @Override
        public void onVersion(final int version)
        {
            // It has no state.
        }

        @Override
        public void onCommand(final Command command, final Reply reply)
        {
            // It has no state.
        }
    }

    @BeforeEach
    void elect()
    {
        cluster.run(2000 * MILLISECOND_NS);
        leader = cluster.leader();
        mailbox.versions(versions.versioned());
        mailbox.snapshots().onApplied(Long.MAX_VALUE);
        rollout = new VersionRollout(mailbox, cluster.replica(leader), identityOf(leader),
            (to, head, headLength, body, offset, length) -> receive(to, head, headLength), id -> schemaVersions[id],
            () -> featureLevel >= 8);
    }

    private static PeerIdentity identityOf(final int memberId)
    {
        final long[] digests = new long[PeerIdentity.DIGESTS_LENGTH];
        Arrays.fill(digests, 5);
        return new PeerIdentity(new MemberIdentity(7, 0, memberId), 1, ALL, digests);
    }

    private boolean receive(final int to, final DirectBuffer frame, final int length)
    {
        return new VersionChannel(identityOf(to), null).onFrame(frame, 0, length, new VersionInbox()
        {
            @Override
            public void onVersionPoll(final int from, final Poll poll)
            {
                polls.put(to, poll);
            }

            @Override
            public void onVersionReport(final int from, final Poll poll, final Report report)
            {
                throw new AssertionError("nobody has polled the leader");
            }
        });
    }

    private int peer(final int number)
    {
        return (leader + number) % 3;
    }

    private Report agreement()
    {
        return new Report(1, versions.versioned().get(0).current().hash(), true);
    }

    private void work(final int milliseconds)
    {
        for (int i = 0; i < milliseconds; i++)
        {
            rollout.work(cluster.nowNs());
            cluster.run(MILLISECOND_NS);
        }
    }

    private long activations()
    {
        return cluster.journal(leader).records().stream()
            .filter(record -> record.type() == MemoryRecord.Type.ACCEPT && record.kind() == EntryKind.VERSION).count();
    }

    @Test
    void anEmptyLogActivatesWithAMajorityOnlyForAWaitingCommand()
    {
        for (int i = 0; i < 40; i++)
        {
            work(100);
            rollout.onVersionReport(peer(2), polls.get(peer(2)), agreement());
        }
        assertEquals(0, activations());

        assertTrue(rollout.tryHoldCommand());
        work(1);
        rollout.onVersionReport(peer(2), polls.get(peer(2)), agreement());
        work(1);

        assertEquals(1, activations());
        assertFalse(rollout.tryHoldCommand());
    }

    @Test
    void aLateAnswerDoesNotCountAndNothingIsSentAfterTheActivation()
    {
        work(1);
        final Map<Integer, Poll> late = Map.copyOf(polls);
        work(1100);
        late.forEach((id, poll) -> rollout.onVersionReport(id, poll, agreement()));
        work(1);
        assertEquals(0, activations());

        polls.forEach((id, poll) -> rollout.onVersionReport(id, poll, agreement()));
        work(1);
        polls.clear();
        work(1100);

        assertEquals(1, activations());
        assertEquals(Map.of(), polls);
        assertEquals(Replica.UNTIL_WOKEN, rollout.restNs());
    }

    @Test
    void aLeaderPollsOnlyOnceItKnowsTheActiveVersions()
    {
        mailbox.snapshots().onApplied(0);
        work(10);

        assertEquals(Map.of(), polls);
        assertTrue(rollout.restNs() < 100 * MILLISECOND_NS);
    }

    @Test
    void commandsWaitWhileAFullWindowKeepsTheActivationOut()
    {
        final Replica replica = cluster.replica(leader);
        final long session = replica.openSession();
        assertEquals(1, replica.offer(session, 1, new UnsafeBuffer(new byte[1]), 0, 1));
        work(1);
        assertFalse(rollout.tryHoldCommand());
        while (replica.tick() > 0)
        {
            assertEquals(Role.LEADER, replica.role());
        }

        polls.forEach((id, poll) -> rollout.onVersionReport(id, poll, agreement()));
        rollout.work(cluster.nowNs());
        assertTrue(rollout.tryHoldCommand());
        work(100);

        assertEquals(1, activations());
        assertFalse(rollout.tryHoldCommand());
    }

    private VersionedPart.Definition definitionAt(final int level)
    {
        final VersionedPart part = versions.versioned().get(0);
        return level == 8 ? part.current() : part.previous();
    }

    @ParameterizedTest
    @ValueSource(ints = {7, 8})
    void theOldestMemberGetsTheSchemaThatItKnows(final int level)
    {
        schemaVersions[peer(2)] = level;
        work(1);
        rollout.onVersionReport(peer(1), polls.get(peer(1)), agreement());
        rollout.onVersionReport(peer(2), polls.get(peer(2)), new Report(1, definitionAt(level).hash(), true));

        assertEquals(definitionAt(level).activation().capacity(), activatedLength());
        assertEquals(definitionAt(level).hash(), rollout.reportOf(versions.versioned().get(0), peer(2)).schemaHash());
    }

    @ParameterizedTest
    @ValueSource(ints = {7, 8})
    void aMemberThatIsDownCountsAsOldUnlessTheFeatureLevelIsHigher(final int level)
    {
        featureLevel = level;
        schemaVersions[peer(2)] = -1;
        work(4001);
        assertTrue(rollout.tryHoldCommand());
        rollout.onVersionReport(peer(1), polls.get(peer(1)), agreement());

        assertEquals(definitionAt(level).activation().capacity(), activatedLength());
    }

    @Test
    void theNewestSchemaWaitsForMembersThatHaveNoReplica()
    {
        featureLevel = 7;
        work(1);
        polls.forEach((id, poll) -> rollout.onVersionReport(id, poll, agreement()));

        assertEquals(definitionAt(7).activation().capacity(), activatedLength());
    }

    private int activatedLength()
    {
        work(10);
        return cluster.journal(leader).records().stream()
            .filter(record -> record.type() == MemoryRecord.Type.ACCEPT && record.kind() == EntryKind.VERSION)
            .findFirst().orElseThrow().body().capacity();
    }

    @Test
    void anotherDefinitionOfTheVersionIsReportedOnce()
    {
        for (int i = 0; i < 2; i++)
        {
            work(1001);
            rollout.onVersionReport(peer(1), polls.get(peer(1)), new Report(1, agreement().schemaHash() + 1, true));
        }

        assertEquals(1, reports.size());
        assertTrue(reports.get(0).getMessage().contains("different definitions"), reports::toString);
    }
}
