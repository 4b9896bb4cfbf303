// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

import io.synod.Codec;
import io.synod.LogInfo;
import io.synod.LogOptions;
import io.synod.MachineContext;
import io.synod.MachineKind;
import io.synod.OrderedLog;
import io.synod.ReplicatedStateMachine;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.testkit.Steady;
import io.synod.transport.client.MemberChange;

import static io.synod.node.TestCluster.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Named logs on real nodes, through the public API. */
@Tag("slow")
@Tag("once")
final class NamedLogsTest
{
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final LogOptions DEFAULTS = LogOptions.defaults();

    private final int[] ports = TestCluster.freePorts(4);
    private final SynodNode[] nodes = new SynodNode[ports.length];
    /** The open replicas of the kind {@code echo}, by log name and member. */
    private final Map<String, MachineContext> echoes = new ConcurrentHashMap<>();
    private SynodClient client;
    @TempDir
    private Path directory;

    private NodeBuilder builder(final int id, final int count)
    {
        return Steady.of(SynodNode.builder(id, TestCluster.membersOn(Arrays.copyOf(ports, count)), home(id))::option)
            .option("durability", "WRITTEN").option("segmentLength", "4m").machineKind(new Echo());
    }

    private Path home(final int id)
    {
        return directory.resolve("member" + id);
    }

    private void start(final int count, final boolean hasNamedLogs)
    {
        IntStream.range(0, count).forEach(id ->
            nodes[id] = builder(id, count).option("namedLogs", Boolean.toString(hasNamedLogs)).start());
        client = SynodClient.builder(TestCluster.membersOn(Arrays.copyOf(ports, count))).connect();
    }

    @AfterEach
    void stop()
    {
        CloseHelper.close(client);
        CloseHelper.closeAll(nodes);
    }

    private static <T> T get(final CompletableFuture<T> future)
    {
        return future.orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS).join();
    }

    private static String failure(final Reason reason, final Executable call)
    {
        final Throwable thrown = assertThrows(RuntimeException.class, call);
        assertEquals(reason, SynodException.failureOf(thrown).orElseThrow(() -> new AssertionError(thrown)).reason());
        return thrown.getMessage();
    }

    private static long append(final OrderedLog log, final String text)
    {
        return get(log.appendAsync(text.getBytes(StandardCharsets.UTF_8)));
    }

    private static List<String> read(final OrderedLog log, final int count)
    {
        final List<String> read = new ArrayList<>();
        try (Subscription subscription =
            log.subscribe(Start.sequence(1), Codec.utf8().handler(one -> read.add(one.value()))))
        {
            await(count + " commands of " + log, () -> subscription.poll(100) >= 0 && read.size() >= count);
        }
        return read;
    }

    private List<LogInfo> list()
    {
        return get(client.logs().list(""));
    }

    private boolean isStored(final int node, final LogInfo log)
    {
        return Files.exists(home(node).resolve("logs").resolve(Integer.toString(log.id())));
    }

    @Test
    void logsAreCreatedUsedAndDroppedAfterARollingRestartWithTheOption()
    {
        start(3, false);
        for (int id = 0; id < 3; id++)
        {
            final String message = failure(Reason.NAMED_LOGS_DISABLED, () -> client.log("orders"));
            assertTrue(message.matches(".*namedLogs=true.* restart members? \\d.*"), message);
            nodes[id].close();
            nodes[id] = builder(id, 3).namedLogs().start();
        }
        final LogInfo first = get(client.logs().create("orders", DEFAULTS));
        assertEquals(new LogInfo("orders", first.id(), DEFAULTS, first.replicas(), first.state()), first);
        assertEquals(first.id(), get(nodes[1].logs().createIfAbsent("orders", DEFAULTS)).id());
        failure(Reason.LOG_EXISTS, () -> get(client.logs().create("orders", DEFAULTS)));
        failure(Reason.NO_SUCH_LOG, () -> client.log("Orders"));
        final String message = failure(
            Reason.NO_SUCH_LOG, () -> get(client.logs().create("bank", DEFAULTS.withMachine("bank"))));
        assertTrue(message.contains("kind 'bank'"), message);

        final OrderedLog orders = client.log("orders");
        assertSame(orders, client.log("orders"));
        assertEquals(1, append(client, "in log 0"));
        assertEquals(1, append(orders, "a"));
        assertEquals(2, append(nodes[2].log("orders"), "b"));
        assertEquals(List.of("a", "b"), read(orders, 2));

        get(nodes[0].logs().drop("orders"));
        await("all directories are deleted", () -> IntStream.range(0, 3).noneMatch(node -> isStored(node, first)));
        assertEquals(List.of(), get(nodes[0].logs().list("")));
        assertNotEquals(first.id(), get(nodes[0].logs().create("orders", DEFAULTS)).id());
        failure(Reason.NO_SUCH_LOG, () -> read(orders, 1));
        failure(Reason.NO_SUCH_LOG, () -> append(orders, "c"));
        assertEquals(1, append(client.log("orders"), "d"));

        checkThatAMachineThatThrowsStopsOnlyItsLog();
    }

    private void checkThatAMachineThatThrowsStopsOnlyItsLog()
    {
        get(client.logs().create("good", DEFAULTS.withMachine("echo")));
        get(client.logs().create("bad", DEFAULTS.withMachine("echo").withReplicas(1)));
        final CompletableFuture<byte[]> poison = client.log("bad").submitAsync(new byte[0]);
        await("the replica closes", () -> echoes.keySet().stream().noneMatch(key -> key.startsWith("bad")));
        assertEquals(7, get(client.log("good").submitAsync(new byte[] {7}))[0]);
        assertEquals(2, append(client, "in log 0"));
        IntStream.range(0, 3).forEach(id -> assertNull(nodes[id].fault()));
        get(client.logs().drop("bad"));
        await("the command fails", poison::isCompletedExceptionally);
    }

    @Test
    void logsFollowWhenMembersAreAddedRemovedAndReplaced() throws InterruptedException
    {
        start(3, true);
        final List<String> names = List.of("one/0", "one/1", "one/2", "three/0", "three/1", "three/2");
        for (final String name : names)
        {
            get(client.logs().create(name, DEFAULTS.withMachine("echo").withReplicas(name.startsWith("one") ? 1 : 3)));
            append(client.log(name), name);
        }
        // A log may start on a majority only. Until it has settled, the planner moves the other logs instead.
        await("all have their replicas", () -> list().stream().allMatch(
            log -> log.state() == LogInfo.State.LIVE && log.replicas().size() == log.options().replicas()));
        nodes[3] = builder(3, 4).namedLogs().join().start();
        admit(3);
        assertEquals(MemberChangeResult.DONE, client.admin().change(MemberChange.PROMOTE, 3, PATIENCE));
        await("the new member has replicas", () -> list().stream().anyMatch(log -> log.replicas().contains(3)));

        final int removed = list().stream().filter(log -> log.replicas().size() == 1).mapToInt(
            log -> log.replicas().get(0)).min().orElseThrow();
        assertEquals(MemberChangeResult.DONE, client.admin().change(MemberChange.REMOVE, removed, PATIENCE));
        assertFalse(list().stream().anyMatch(log -> log.replicas().contains(removed)));
        nodes[removed].close();
        names.forEach(name -> assertEquals(2, append(client.log(name), "moved")));
        names.forEach(name -> assertEquals(List.of(name, "moved"), read(client.log(name), 2)));

        for (final String name : names.subList(0, 3))
        {
            get(client.logs().drop(name));
        }
        await("all have settled", () -> list().stream().allMatch(
            log -> log.state() == LogInfo.State.LIVE && log.replicas().size() == 3));
        nodes[3].close();
        IoUtil.delete(home(3).toFile(), false);
        nodes[3] = builder(3, 4).namedLogs().join().start();
        admit(3);
        await("the replacement leads a log", () -> echoes.values().stream().anyMatch(
            echo -> echo.memberId() == 3 && echo.isLeader()));
        await("all have settled", () -> list().stream().allMatch(
            log -> log.state() == LogInfo.State.LIVE && log.replicas().size() == 3 && isStored(3, log)));
        names.subList(3, 6).forEach(name -> assertEquals(3, append(client.log(name), "replaced")));
    }

    /** The leader waits only a few seconds for a member to apply. */
    private void admit(final int id) throws InterruptedException
    {
        MemberChangeResult result = MemberChangeResult.NO_APPLICANT;
        for (int i = 0; i < 10 && result == MemberChangeResult.NO_APPLICANT; i++)
        {
            result = client.admin().change(MemberChange.ADMIT, id, PATIENCE);
        }
        assertEquals(MemberChangeResult.DONE, result);
    }

    /** Replies with the command, and throws for an empty one. */
    private final class Echo implements MachineKind
    {
        @Override
        public String name()
        {
            return "echo";
        }

        @Override
        public ReplicatedStateMachine create(final MachineContext context)
        {
            final String key = context.logName() + " " + context.memberId();
            echoes.put(key, context);
            context.onClose(() -> echoes.remove(key, context));
            return (command, reply) ->
            {
                assertNotEquals(0, command.length());
                reply.reply(command.buffer(), command.offset(), command.length());
            };
        }
    }

    @Test
    void theCreatorOfALogWithTooFewReplicasIsWarned()
    {
        start(3, true);
        try (LoggedLines logged = new LoggedLines())
        {
            get(client.logs().create("whole", DEFAULTS));
            nodes[2].close();
            get(client.logs().create("degraded", DEFAULTS));

            assertEquals(1, logged.count("has only 2 of 3 replicas"));
        }
    }
}
