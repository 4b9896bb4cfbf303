// SPDX-License-Identifier: Apache-2.0
package io.synod.applier;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.ReplicatedStateMachine;
import io.synod.StateMachineFault;
import io.synod.machine.ResultsFile;
import io.synod.machine.SkipList;
import io.synod.protocol.Ballot;
import io.synod.protocol.Entry;
import io.synod.protocol.MemberSet;
import io.synod.quorum.Membership;
import io.synod.replica.ReplicaConfig;
import io.synod.simulator.mutant.TestScript;
import io.synod.snapshot.DiskSnapshotStorage;
import io.synod.snapshot.SnapshotStore;
import io.synod.testkit.DirectCluster;
import io.synod.testkit.Entries;
import io.synod.transport.MachineStep;
import io.synod.transport.MemberIdentity;
import io.synod.transport.PeerIdentity;
import io.synod.transport.aeron.Sleeper;
import io.synod.transport.client.SkipRequest;
import io.synod.transport.client.SkipState;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** Member 0 of three, whose state machine throws in command 2. Slot N has command N. */
public final class SkippingTest
{
    private static final long SECOND_NS = 1_000_000_000L;
    private static final long LAST_SLOT = 3;
    private static final MachineStep BAD = new MachineStep(false, 2, 2, 2);

    @TempDir
    private Path directory;
    private final DirectCluster cluster = new DirectCluster(
        IntStream.range(0, 3).mapToObj(id -> ReplicaConfig.defaults(id, Membership.ofVoters(3))).toList());
    private final List<Long> applied = new ArrayList<>();
    private final List<Long> skippedTimers = new ArrayList<>();
    private final Set<Integer> told = new TreeSet<>();
    private Runnable inCommand = SkippingTest::crash;
    private Runnable inTimer = () -> {};
    private long timeOffsetNs;
    private ApplierMailbox mailbox;
    private ApplierAgent agent;
    private BadSteps steps;
    private SkipExchange exchange;

    /** Runs these tests against a mutant. */
    public static TestScript.Result run(final long seed) throws IOException, ReflectiveOperationException
    {
        return TestScript.run(SkippingTest.class);
    }

    private static void crash()
    {
        throw new StackOverflowError();
    }

    private final class Machine implements ReplicatedStateMachine
    {
        @Override
        public boolean onTimerSkipped(final long timerId)
        {
            return skippedTimers.add(timerId);
        }

        @Override
        public void onStart(final Timers timers)
        {
            timers.schedule(-7, LAST_SLOT);
        }

        @Override
        public void onCommand(final Command command, final Reply reply)
        {
            applied.add(command.sequence());
            if (command.sequence() == BAD.id())
            {
                inCommand.run();
                reply.reply(command.buffer(), 0, 0);
            }
        }

        @Override
        public void onTimer(final long timerId, final long timeNs)
        {
            inTimer.run();
        }
    }

    private boolean read(final long slot, final Entry into)
    {
        final Entry entry = Entries.batch(slot, Ballot.pack(1, 0), slot, 1, slot);
        into.slot(slot).kind(entry.kind()).firstSequence(slot).timeNs(timeOffsetNs + slot)
            .body(entry.buffer(), entry.offset(), entry.length());
        return true;
    }

    @BeforeEach
    void restart()
    {
        applied.clear();
        mailbox = new ApplierMailbox(
            problem -> {}, new Sleeper(), new Sleeper(), ApplierMailbox.DEFAULT_LENGTHS, true);
        agent = new ApplierAgent(this::read, new Machine(), mailbox, () -> LAST_SLOT, sequence -> {}, null, 0, 8,
            SkipList.read(directory), new ResultsFile(directory),
            SnapshotStore.open(new DiskSnapshotStorage(directory), false), cluster::nowNs);
        agent.onStart();
        steps = mailbox.health().badSteps();
        final long[] digests = new long[PeerIdentity.DIGESTS_LENGTH];
        Arrays.fill(digests, 5);
        exchange = new SkipExchange(mailbox, cluster.replica(0).view(),
            new PeerIdentity(new MemberIdentity(7, 0, 0), 1, MemberSet.ofFirst(3), digests),
            (to, head, headLength, body, offset, length) -> told.add(to));
    }

    private void failAndRestart()
    {
        assertThrows(StateMachineFault.class, agent::doWork);
        restart();
    }

    private List<Long> work() throws IOException
    {
        steps.store();
        agent.doWork();
        return applied;
    }

    private SkipState request(final MachineStep step, final boolean isOrder)
    {
        return steps.onRequest(new SkipRequest(0, step, isOrder), 0, 0).state();
    }

    @Test
    void aRestartedMemberWaitsForALeaderAndAMomentMoreAndThenTriesAgain() throws IOException
    {
        failAndRestart();
        inCommand = () -> {};
        exchange.work(0);
        exchange.work(100 * SECOND_NS);
        assertEquals(List.of(1L), work());

        cluster.run(2 * SECOND_NS);
        exchange.work(101 * SECOND_NS);
        exchange.work(101 * SECOND_NS + SkipExchange.HOLD_NS);
        assertEquals(List.of(1L, 2L, 3L), work());
        assertEquals(SkipState.APPLIED, request(BAD, true));
        steps.store();
        restart();
        assertEquals(List.of(1L, 2L, 3L), work());
    }

    @Test
    void anOrderIsConfirmedOnceItIsDurableAndIsPassedToPeers() throws IOException
    {
        failAndRestart();
        assertEquals(SkipState.FAILED, request(BAD, true));
        assertEquals(List.of(1L, 3L), work());
        assertEquals(SkipState.SKIPPED, request(BAD, true));

        restart();
        assertEquals(List.of(1L, 3L), work());
        cluster.run(2 * SECOND_NS);
        exchange.work(0);
        assertEquals(Set.of(1, 2), told);
    }

    @Test
    void aNewMemberFollowsAMajorityButNotOnePeer() throws IOException
    {
        exchange.onSkipped(BAD, 1);
        exchange.onSkipped(BAD, 1);
        assertFalse(steps.isStoreDue());
        exchange.onSkipped(BAD, 2);
        assertEquals(List.of(1L, 3L), work());
    }

    @Test
    void aMemberThatHasFailedFollowsOnePeerButARestoredLogMayReuseTheSequence() throws IOException
    {
        failAndRestart();
        exchange.onSkipped(BAD, 1);
        assertEquals(List.of(1L, 3L), work());

        timeOffsetNs = 100;
        inCommand = () -> {};
        restart();
        assertEquals(List.of(1L, 2L, 3L), work());
    }

    @Test
    void aCommandThatIsSkippedWhileItRunsGivesNoAnswerAndStopsTheMember() throws IOException
    {
        inCommand = () -> steps.skips().add(BAD);
        mailbox.outbox().answerFrom(1);
        assertThrows(StateMachineFault.class, agent::doWork);
        assertFalse(mailbox.outbox().hasMessages());
        steps.store();
        assertEquals(SkipState.SKIPPED_AFTER_RESTART, request(BAD, false));
    }

    @Test
    void aTimerIsSkippedLikeACommand() throws IOException
    {
        inCommand = () -> {};
        inTimer = SkippingTest::crash;
        failAndRestart();
        assertEquals(SkipState.FAILED, request(new MachineStep(true, -7, 0, 0), false));
        request(new MachineStep(true, -7, LAST_SLOT, LAST_SLOT), true);
        assertEquals(List.of(1L, 2L, 3L), work());
        assertEquals(List.of(-7L), skippedTimers);
    }
}
