// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.synod.Consistency;
import io.synod.LogOptions;
import io.synod.MachineContext;
import io.synod.MachineKind;
import io.synod.OrderedLog;
import io.synod.ReplicatedStateMachine;
import io.synod.SynodException;
import io.synod.diagnosis.Diagnosis;
import io.synod.diagnosis.Probes;
import io.synod.failure.Reason;
import io.synod.protocol.Ballot;
import io.synod.testkit.Steady;
import io.synod.transport.client.MemberChange;
import io.synod.transport.client.SnapshotOutcome;

import static io.synod.node.ManualPlacement.resultOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Three members whose state machines block, diverge or write bad snapshots, on the main log and on a named log. */
@Tag("slow")
@Tag("once")
final class MachineHealthTest
{
    private static final Duration PATIENCE = Duration.ofNanos(TestCluster.DEADLINE_NS);
    private static final IdleStrategy POLLING = new SleepingMillisIdleStrategy(50);
    private static final String NAME = "sums";
    private static final byte[] ONE = {1};

    enum Where
    {
        MAIN_LOG, NAMED_LOG
    }

    @TempDir
    private Path directory;
    private final String members = TestCluster.membersOn(TestCluster.freePorts(3));
    private final SynodNode[] nodes = new SynodNode[3];
    private final FragileSum[] machines = new FragileSum[3];
    private final CompletableFuture<Void> release = new CompletableFuture<>();
    private Consumer<FragileSum> flaw = machine -> {};
    private boolean hasSpare = true;
    private Where where;
    private SynodClient client;
    private OrderedLog log;
    private int logId;

    @AfterEach
    void stop()
    {
        release.complete(null);
        CloseHelper.close(client);
        CloseHelper.closeAll(nodes);
    }

    private void startAll(final Where newWhere) throws Exception
    {
        where = newWhere;
        IntStream.range(0, 3).forEach(id -> nodes[id] = builder(id).start());
        client = SynodClient.builder(members).connect();
        if (where == Where.NAMED_LOG)
        {
            logId = resultOf(client.logs().create(NAME, LogOptions.defaults().withMachine(NAME))).id();
        }
        log = where == Where.NAMED_LOG ? client.log(NAME) : client;
        assertEquals(1, add());
        await("all members are ready", () -> "" + IntStream.range(0, 3).mapToObj(this::readiness).distinct().toList(),
            "[ok\n]");
        // A member can be ready before it has the command, or a replica of the named log.
        TestCluster.await("all have applied the command",
            () -> Stream.of(machines).allMatch(machine -> machine != null && machine.sum == 1));
    }

    private NodeBuilder builder(final int id)
    {
        final Consumer<FragileSum> ownFlaw = flaw;
        final Supplier<FragileSum> factory = () ->
        {
            machines[id] = new FragileSum();
            ownFlaw.accept(machines[id]);
            return machines[id];
        };
        final NodeBuilder builder = Steady.of(SynodNode.builder(id, members, directory.resolve("member" + id))::option)
            .option("durability", "WRITTEN").option("segmentLength", "4m").http("127.0.0.1:0");
        if (where == Where.NAMED_LOG)
        {
            return builder.namedLogs().machineKind(new Kind(factory, hasSpare));
        }
        return hasSpare ? builder.stateMachineFactory(factory) : builder.stateMachine(factory.get());
    }

    private record Kind(Supplier<FragileSum> factory, boolean allowsTrial) implements MachineKind
    {
        @Override
        public String name()
        {
            return NAME;
        }

        @Override
        public ReplicatedStateMachine create(final MachineContext context)
        {
            return factory.get();
        }
    }

    private long add() throws Exception
    {
        return FragileSum.numberOf(resultOf(log.submitAsync(ONE)));
    }

    private ClusterAdmin admin()
    {
        return where == Where.MAIN_LOG ? client.admin() : client.admin(NAME);
    }

    private int leader() throws InterruptedException
    {
        return Ballot.memberId(admin().leader(PATIENCE).orElseThrow().leaderBallot);
    }

    /** What {@code synod doctor} finds. */
    private String findings()
    {
        try
        {
            final List<ClusterAdmin.Answer> now = client.admin().status(Duration.ofSeconds(1));
            return Diagnosis.of(now, now, Probes.ask("synod", null, now, TimeUnit.SECONDS.toNanos(1))).toString();
        }
        catch (final InterruptedException ex)
        {
            throw new AssertionError(ex);
        }
    }

    private String page(final int id, final String path)
    {
        try
        {
            final HttpResponse<String> response = MemberPagesTest.get(nodes[id], path);
            return response.body();
        }
        catch (final Exception ex)
        {
            throw new AssertionError(ex);
        }
    }

    private String readiness(final int id)
    {
        return page(id, "/readyz");
    }

    /** Returns the first text that contains the expected part. */
    private static String await(final String what, final Supplier<String> text, final String expected)
    {
        final long deadlineNs = System.nanoTime() + TestCluster.DEADLINE_NS;
        String now = text.get();
        while (!now.contains(expected))
        {
            assertTrue(System.nanoTime() - deadlineNs < 0, what + ": expected '" + expected + "' in " + now);
            POLLING.idle();
            now = text.get();
        }
        return now;
    }

    @ParameterizedTest
    @EnumSource
    void aLeaderWhoseStateMachineBlocksHandsOverAndIsNamed(final Where place) throws Exception
    {
        startAll(place);
        final int stuck = leader();

        machines[stuck].gate = release;
        final long startNs = System.nanoTime();

        assertEquals(2, add());
        assertTrue(System.nanoTime() - startNs < TimeUnit.SECONDS.toNanos(10), "the answer comes within 10 s");
        assertNotEquals(stuck, leader());
        final String found = await("doctor", this::findings, "onCommand of the state machine has not returned");
        assertTrue(found.contains("member " + stuck), found);
        await("/readyz", () -> readiness(stuck), "is stuck in onCommand");
        await("metrics", () -> page(stuck, place == Where.MAIN_LOG ? "/metrics" : "/metrics/logs").lines()
            .filter(line -> line.contains("_stuck{") && line.endsWith("} 1")).toList().toString(), "\"onCommand\"");
        assertEquals(2, FragileSum.numberOf(resultOf(nodes[stuck].hostsNamedLogs() ?
            nodes[stuck].log(NAME).queryAsync(ONE, Consistency.atLeast(2)) :
            nodes[stuck].queryAsync(ONE, Consistency.atLeast(2)))));

        // when: the others block too
        IntStream.range(0, 3).forEach(id -> machines[id].gate = release);
        final int last = leader();
        final CompletableFuture<byte[]> waiting = log.submitAsync(ONE);

        await("the client's timeout", () -> assertThrows(TimeoutException.class,
            () -> waiting.get(200, TimeUnit.MILLISECONDS)).getMessage(), "member " + last + " in onCommand");
        release.complete(null);
        assertEquals(3, FragileSum.numberOf(resultOf(waiting)));
        await("/readyz", () -> readiness(stuck), "ok");
    }

    @Test
    void aShortCommandThatBlocksTheReplicaThreadIsNamedToo() throws Exception
    {
        flaw = machine -> machine.isShort = true;
        startAll(Where.MAIN_LOG);
        final int stuck = leader();
        machines[stuck].gate = release;

        assertEquals(2, add());

        await("doctor", this::findings, "member " + stuck + " has a stuck state machine");
    }

    @ParameterizedTest
    @EnumSource
    void statesThatAllDifferAreReportedAndNobodyStopsOrAnswers(final Where place) throws Exception
    {
        startAll(place);

        IntStream.range(0, 3).forEach(id -> machines[id].bias = 10L + id);
        resultOf(log.appendAsync(ONE));

        await("doctor", this::findings, "members 1, 2 have another state after command 2; no majority");
        if (place == Where.MAIN_LOG)
        {
            await("/readyz", () -> readiness(0), "the state machines have diverged");
            assertTrue(page(0, "/metrics").contains("synod_alarm{kind=\"states_differ\"} 1"));
        }
        for (final String finding : place == Where.NAMED_LOG ? List.of("seen by members 0, 1, 2") :
            List.of("members 0, 2 have another state", "members 0, 1 have another state"))
        {
            await("doctor", this::findings, finding);
        }
        final CompletableFuture<byte[]> answer = log.submitAsync(ONE);
        TestCluster.await("all have applied it", () -> Stream.of(machines).allMatch(machine -> machine.sum > 20));
        assertThrows(TimeoutException.class, () -> answer.get(500, TimeUnit.MILLISECONDS));
        assertTrue(Stream.of(nodes).allMatch(node -> node.fault() == null));
    }

    @ParameterizedTest
    @EnumSource
    void aMemberThatRestartsWithAnotherStateStopsWithoutAnsweringAndCanBeReplaced(final Where place) throws Exception
    {
        startAll(place);
        assertEquals(SnapshotOutcome.WRITTEN, admin().takeSnapshot(2, PATIENCE).orElseThrow().outcome());
        nodes[2].close();

        flaw = machine -> machine.restoreError = 1000;
        nodes[2] = builder(2).start();

        if (place == Where.MAIN_LOG)
        {
            assertEquals(1, localSumOrOne(nodes[2]));
            TestCluster.await("it stops", () -> nodes[2].fault() != null);
            assertEquals(1, assertInstanceOf(DivergenceFault.class, nodes[2].fault()).sequence());
            await("doctor", this::findings, "member 2 has another state after command 1");
        }
        else
        {
            await("doctor", this::findings, "member 2 has diverged by command 1");
        }
        assertEquals(2, add());

        bringBack(2);
        TestCluster.await("it has the right state", () -> machines[2].sum == 2);
        await("doctor", () -> "<" + findings() + ">", "<[]>");
    }

    /** The query fails if the node stops first, or is answered by another member. */
    private static long localSumOrOne(final SynodNode node) throws Exception
    {
        try
        {
            return FragileSum.numberOf(resultOf(node.queryAsync(ONE, Consistency.LOCAL)));
        }
        catch (final ExecutionException | IllegalStateException ex)
        {
            return 1;
        }
    }

    /** The steps of "Diverged state machines" in the manual. */
    private void bringBack(final int id)
    {
        nodes[id].close();
        flaw = machine -> {};
        final Path own = directory.resolve("member" + id);
        IoUtil.delete((where == Where.MAIN_LOG ? own : own.resolve("logs").resolve("" + logId)).toFile(), false);
        nodes[id] = where == Where.MAIN_LOG ? builder(id).join().start() : builder(id).start();
        if (where == Where.MAIN_LOG)
        {
            await("it is admitted", () -> admit(id).toString(), "DONE");
        }
    }

    private MemberChangeResult admit(final int id)
    {
        try
        {
            return client.admin().change(MemberChange.ADMIT, id, PATIENCE);
        }
        catch (final InterruptedException ex)
        {
            throw new AssertionError(ex);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aSnapshotThatCannotBeRestoredIsDiscarded(final Where place) throws Exception
    {
        flaw = machine -> machine.forgetsFlush = true;
        startAll(place);

        assertEquals(SnapshotOutcome.FAILED, admin().takeSnapshot(0, PATIENCE).orElseThrow().outcome());

        assertEquals(0, admin().status(PATIENCE).get(0).status().log.snapshotSlot());
        await("doctor", this::findings, "restore threw java.io.EOFException");
        assertEquals(2, add());
    }

    @ParameterizedTest
    @EnumSource
    void aSnapshotThatNobodyCanTryIsNotTakenAndTheRemedyIsNamed(final Where place) throws Exception
    {
        hasSpare = false;
        flaw = machine -> machine.forgetsFlush = true;
        startAll(place);

        assertEquals(SnapshotOutcome.UNSUPPORTED, admin().takeSnapshot(0, PATIENCE).orElseThrow().outcome());

        assertEquals(0, admin().status(PATIENCE).get(0).status().log.snapshotSlot());
        await("doctor", this::findings, "allowsTrial");
        assertEquals("ok\n", readiness(0));
        assertEquals(2, add());
    }

    @ParameterizedTest
    @EnumSource
    void aTrialRestoreThatHangsIsNamed(final Where place) throws Exception
    {
        final List<FragileSum> created = new CopyOnWriteArrayList<>();
        flaw = created::add;
        startAll(place);
        created.stream().filter(each -> !List.of(machines).contains(each)).forEach(spare -> spare.gate = release);

        try (SynodClient second = SynodClient.builder(members).connect())
        {
            final ClusterAdmin other = place == Where.MAIN_LOG ? second.admin() : second.admin(NAME);
            final FutureTask<SnapshotOutcome> snapshot =
                new FutureTask<>(() -> other.takeSnapshot(0, PATIENCE).orElseThrow().outcome());
            new Thread(snapshot).start();
            try
            {
                await("doctor", this::findings, "the state machine's snapshot has not returned");
            }
            finally
            {
                release.complete(null);
            }
            assertEquals(SnapshotOutcome.WRITTEN, snapshot.get());
        }
        await("doctor", () -> "<" + findings() + ">", "<[]>");
    }

    @Test
    void aReplyThatIsTooLongFailsOnlyItsRequest() throws Exception
    {
        startAll(Where.MAIN_LOG);

        final CompletableFuture<byte[]> tooLong = log.submitAsync(new byte[] {FragileSum.TOO_LONG});
        final CompletableFuture<byte[]> next = log.submitAsync(ONE);

        final Throwable failure = assertThrows(ExecutionException.class, () -> resultOf(tooLong)).getCause();
        assertEquals(Reason.RESULT_LOST, SynodException.failureOf(failure).orElseThrow().reason());
        assertFalse(SynodException.failureOf(failure).orElseThrow().isRetrySafe());
        assertEquals(2 + FragileSum.TOO_LONG, FragileSum.numberOf(resultOf(next)));
        IntStream.range(0, 3).forEach(id -> assertNull(nodes[id].fault()));
    }
}
