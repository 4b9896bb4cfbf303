// SPDX-License-Identifier: Apache-2.0
package io.synod.applier;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

import org.agrona.DirectBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.synod.ReplicatedStateMachine;
import io.synod.Versioned;
import io.synod.machine.AnswerCache;
import io.synod.machine.Applier;
import io.synod.machine.DigestHistory;
import io.synod.machine.ServiceStates;
import io.synod.machine.SkipList;
import io.synod.machine.VersionedPart;
import io.synod.protocol.MemberSet;
import io.synod.quorum.Membership;
import io.synod.replica.ReplicaConfig;
import io.synod.simulator.mutant.TestScript;
import io.synod.support.ServiceState;
import io.synod.testkit.DirectCluster;
import io.synod.transport.MemberIdentity;
import io.synod.transport.PeerIdentity;
import io.synod.transport.VersionChannel;
import io.synod.transport.VersionInbox;
import io.synod.transport.VersionInbox.Report;
import io.synod.transport.aeron.Sleeper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** When a member tries a migration, and what its leader waits for. The test plays the applier thread and the peers. */
public final class MigrationGateTest
{
    private static final long MILLISECOND_NS = 1_000_000L;

    private final DirectCluster cluster = new DirectCluster(
        IntStream.range(0, 3).mapToObj(id -> ReplicaConfig.defaults(id, Membership.ofVoters(3))).toList());
    private final List<Throwable> logged = new ArrayList<>();
    private final ApplierMailbox mailbox = new ApplierMailbox(logged::add, new Sleeper());
    private final Migrating service = new Migrating();
    private final Applier applier = new Applier((slot, entry) -> cluster.journal(0).read(slot, entry), service,
        (session, request, sequence, buffer, offset, length) -> {}, DigestHistory.small(), SkipList.empty(),
        new AnswerCache(1));
    private final VersionedPart part = applier.versions().versioned().get(0);
    private final List<Runnable> answers = new ArrayList<>();
    private boolean isApplierRunning = true;
    private int peersVersion = 2;
    private int member;
    private VersionRollout rollout;
    private Report report;

    private static final class Migrating implements ReplicatedStateMachine, Versioned, ServiceState
    {
        private String failure;
        private int trials;

        @Override
        public int version()
        {
            return 2;
        }

        @Override
        public ServiceState serviceState()
        {
            return this;
        }

        @Override
        public int migratedVersion()
        {
            return 1;
        }

        @Override
        public String tryMigration(final long timeNs)
        {
            trials++;
            return failure;
        }

        @Override
        public boolean isLarge()
        {
            return false;
        }

        @Override
        public boolean isHashDue(final long previousNs, final long timeNs)
        {
            return false;
        }

        @Override
        public long hash(final Runnable onProgress)
        {
            return 0;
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

    /** For the mutants. */
    public static TestScript.Result run(final long seed) throws Exception
    {
        return TestScript.run(MigrationGateTest.class);
    }

    @BeforeEach
    void elect()
    {
        cluster.run(2000 * MILLISECOND_NS);
        applier.versions().activate(0, 1, new byte[0], 0, 0);
        mailbox.versions(applier.versions().versioned());
        mailbox.snapshots().services(new ServiceStates(service, applier.versions()));
        mailbox.snapshots().onApplied(Long.MAX_VALUE);
        mailbox.health().caughtUp = new MachineHealth.CatchUpPoint(1, 0, 0);
    }

    /** The peers answer without a trial. */
    private void start(final int memberId)
    {
        member = memberId;
        rollout = new VersionRollout(mailbox, cluster.replica(member), identityOf(member),
            (to, head, headLength, body, offset, length) -> receive(to, head, headLength),
            id -> 8, () -> true);
    }

    private static PeerIdentity identityOf(final int memberId)
    {
        final long[] digests = new long[PeerIdentity.DIGESTS_LENGTH];
        Arrays.fill(digests, 5);
        return new PeerIdentity(new MemberIdentity(7, 0, memberId), 1, MemberSet.ofFirst(3), digests);
    }

    private boolean receive(final int to, final DirectBuffer frame, final int length)
    {
        return new VersionChannel(identityOf(to), null).onFrame(frame, 0, length, new VersionInbox()
        {
            @Override
            public void onVersionPoll(final int from, final Poll poll)
            {
                answers.add(
                    () -> rollout.onVersionReport(to, poll, new Report(peersVersion, part.current().hash(), true)));
            }

            @Override
            public void onVersionReport(final int from, final Poll poll, final Report received)
            {
                report = received;
            }
        });
    }

    private void work(final int milliseconds)
    {
        for (int i = 0; i < milliseconds; i += 10)
        {
            rollout.work(cluster.nowNs());
            answers.forEach(Runnable::run);
            answers.clear();
            cluster.run(10 * MILLISECOND_NS);
            if (isApplierRunning)
            {
                applier.work(cluster.replica(0).decidedThrough(), Integer.MAX_VALUE);
                mailbox.health().migrations[0].runIfWanted(applier, cluster::nowNs, mailbox);
            }
        }
    }

    /** Appends an entry, after which a trial has the given result. */
    private void changeState(final String failure)
    {
        assertTrue(cluster.replica(cluster.leader()).tick() > 0);
        cluster.run(10 * MILLISECOND_NS);
        service.failure = failure;
    }

    /** Returns the version in a follower's answer to its leader. */
    private int poll()
    {
        rollout.onVersionPoll(cluster.leader(), new VersionInbox.Poll(cluster.replica(member).leaderBallot(), 1, 0));
        return report.supported();
    }

    @Test
    void aFailureBlocksTheActivationButNoCommandUntilTheStateIsCorrected()
    {
        start(cluster.leader());
        service.failure = "its keys are equal";
        work(5000);
        assertEquals(1, part.active());
        assertFalse(rollout.tryHoldCommand());
        assertEquals("version 2 of the state machine: its keys are equal", mailbox.health().migrationFailure());
        assertEquals(List.of(1, 1), List.of(service.trials, logged.size()));

        changeState(null);
        work(2000);
        assertEquals(2, part.active());
        assertNull(mailbox.health().migrationFailure());
        assertFalse(rollout.tryHoldCommand());
    }

    @Test
    void aLeaderHoldsCommandsAndTriesTheStateThatTheActivationWillMeet()
    {
        start(cluster.leader());
        peersVersion = 1;
        work(900);
        assertEquals(1, service.trials);
        assertFalse(rollout.tryHoldCommand());

        changeState("its keys are equal");
        peersVersion = 2;
        isApplierRunning = false;
        work(4000);
        assertTrue(rollout.tryHoldCommand());

        isApplierRunning = true;
        work(100);
        assertEquals(1, part.active());
        assertFalse(rollout.tryHoldCommand());
    }

    @Test
    void commandsContinueIfAMemberIsRolledBackDuringTheTrial()
    {
        start(cluster.leader());
        isApplierRunning = false;
        work(100);
        assertTrue(rollout.tryHoldCommand());

        peersVersion = 1;
        work(3100);
        assertFalse(rollout.tryHoldCommand());
    }

    @Test
    void aFollowerReportsItsVersionOnlyAfterARecentSuccess()
    {
        start((cluster.leader() + 1) % 3);
        assertEquals(0, poll());
        work(100);
        assertEquals(2, poll());

        changeState("its keys are equal");
        work(4000);
        assertEquals(0, poll());
        work(100);
        assertEquals(0, poll());

        changeState(null);
        work(1100);
        assertNull(mailbox.health().migrationFailure());
        assertEquals(2, poll());
    }
}
