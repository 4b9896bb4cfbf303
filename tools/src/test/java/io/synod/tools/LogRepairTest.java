// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.LogInfo;
import io.synod.LogOptions;
import io.synod.MachineContext;
import io.synod.MachineKind;
import io.synod.NamedLogs;
import io.synod.OrderedLog;
import io.synod.ReplicatedStateMachine;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.journal.JournalInspection;
import io.synod.member.membership.ChecksummedText;
import io.synod.node.NodeReport;
import io.synod.node.SynodClient;
import io.synod.node.SynodNode;
import io.synod.store.Store;
import io.synod.testkit.Steady;
import io.synod.tools.Processes.Run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Replicas of named logs are damaged and lost, on three members in this process. */
@Tag("once")
@Tag("slow")
final class LogRepairTest
{
    private static final LogOptions THREE = LogOptions.defaults();

    private final String members = String.join(",", Processes.addresses(3));
    private final SynodNode[] nodes = new SynodNode[3];
    private final AtomicInteger restores = new AtomicInteger();
    @TempDir
    private Path directory;
    private SynodClient client;
    private NamedLogs logs;
    private volatile boolean isMachineBroken;

    /** Counts its restores, and throws on member 2 when it is told to. */
    private final class Kind implements MachineKind
    {
        @Override
        public String name()
        {
            return "own";
        }

        @Override
        public ReplicatedStateMachine create(final MachineContext context)
        {
            return new ReplicatedStateMachine()
            {
                @Override
                public void onCommand(final Command command, final Reply reply)
                {
                    if (isMachineBroken && context.memberId() == 2)
                    {
                        throw new IllegalStateException("broken on purpose");
                    }
                }

                @Override
                public void onRestored(final long timeNs)
                {
                    restores.incrementAndGet();
                }
            };
        }
    }

    @AfterEach
    void end()
    {
        CloseHelper.close(client);
        CloseHelper.closeAll(nodes);
    }

    @Test
    void damagedReplicasAreReplacedAndLostMajoritiesRecovered() throws Exception
    {
        IntStream.range(0, 3).forEach(this::start);
        client = SynodClient.builder(members).connect();
        logs = client.logs();
        replacesOnlyWhatIsDamagedAndCanBeCopied();
        continuesTheOnlyCopy();
        retiresAnOldReplicaThatReturns();
        removesALostMemberAfterARecovery();
    }

    private void replacesOnlyWhatIsDamagedAndCanBeCopied() throws Exception
    {
        final List<String> damaged = List.of("identity", "segment", "journal");
        Stream.of("identity", "segment", "journal", "plan", "newer").forEach(name -> create(name, THREE));
        create("throws", THREE.withMachine("own"));
        final Map<String, Path> paths = new HashMap<>();
        get(logs.list("")).forEach(log -> paths.put(log.name(), logsOf(2).resolve(Integer.toString(log.id()))));
        nodes[2].close();
        overwrite(paths.get("identity").resolve("journal/identity"));
        overwrite(segmentOf(paths.get("segment")));
        IoUtil.delete(paths.get("journal").resolve("journal").toFile(), false);
        overwrite(paths.get("plan").resolve("plan"));
        ChecksummedText.store(paths.get("newer"), "plan", new StringBuilder("synod-log 2\n"));
        overwrite(segmentOf(logsOf(2).resolve("1")));
        isMachineBroken = true;
        start(2);

        damaged.forEach(name -> Processes.await(name + " is set aside", () -> Files.exists(aside(paths.get(name)))));
        damaged.forEach(name -> awaitLive(name, 3));
        assertTrue(Files.exists(logsOf(2).resolve("1.old")));
        Processes.awaitOutput(1, "newer release", "doctor", "--members", members);
        Processes.awaitOutput(1, "also throws", "doctor", "--members", members);
        Stream.of("plan", "newer", "throws").forEach(name -> assertFalse(Files.exists(aside(paths.get(name))), name));
        assertTrue(Files.readString(paths.get("newer").resolve("plan")).startsWith("synod-log 2"));

        // Without member 0, each log needs the vote of its new replica.
        nodes[0].close();
        Stream.of("identity", "segment", "journal", "plan").forEach(name -> assertEquals(2, append(name), name));
        start(0);
        paths.keySet().forEach(name -> get(logs.drop(name)));
        Processes.await("the directories are deleted",
            () -> paths.values().stream().noneMatch(path -> Files.exists(path) || Files.exists(aside(path))));
        isMachineBroken = false;
    }

    private void continuesTheOnlyCopy() throws Exception
    {
        final LogInfo log = create("single", THREE.withReplicas(1));
        final int member = log.replicas().get(0);
        final Path path = logsOf(member).resolve(Integer.toString(log.id()));
        final LogInfo empty = get(logs.create("empty", THREE.withReplicas(1).withLeader(member)));
        nodes[member].close();
        overwrite(logsOf(member).resolve(empty.id() + "/members"));
        assertHolds(synod(1, "log recover single --yes"), "no running member has a readable replica");
        overwrite(path.resolve("members"));
        start(member);
        Processes.await("the log is not live", () -> infoOf("single").state() == LogInfo.State.MOVING);
        assertHolds(synod(0, "log recover single --dry-run"), ": damaged, has commands up to 1");
        assertFalse(Files.exists(aside(path)));
        final String errors = NodeReport.read(logsOf(member).getParent()).errors().toString();
        assertTrue(errors.contains("log single is damaged") && !errors.contains("replace the member"), errors);

        assertEquals(log.id(), get(logs.recover("single", member)).id());
        assertEquals(2, append("single"));
        assertHolds(synod(0, "log recover empty --yes --from " + member), "recovered empty");
        assertEquals(1, append("empty"));
        Stream.of("single", "empty").forEach(name -> get(logs.drop(name)));
    }

    private void retiresAnOldReplicaThatReturns()
    {
        final LogInfo log = create("pair/a", THREE.withReplicas(2).withMachine("own"));
        final OrderedLog before = client.log("pair/a");
        final int lost = log.replicas().get(0);
        assertHolds(synod(1, "log recover pair --yes"), "still has a majority");
        // The reply to a command shows that both replicas have it.
        assertEquals(2, append("pair/a"));
        lose(lost, "pair/a");

        final String plan = synod(1, "log recover pair");
        assertHolds(plan, "member " + lost + ": unreachable");
        assertHolds(plan, "Any commands after 2 are lost");
        assertHolds(plan, "add --yes");
        assertEquals(0, restores.get());
        assertHolds(synod(0, "log recover pair --yes"), "recovered pair/a from member " + log.replicas().get(1));
        final CompletionException failure = assertThrows(CompletionException.class, () -> get(before.endSequence()));
        assertEquals(Reason.CLUSTER_REPLACED, SynodException.failureOf(failure).orElseThrow().reason());
        assertEquals(3, append("pair/a"));
        awaitLive("pair/a", 2);
        assertEquals(log.id(), infoOf("pair/a").id());
        Processes.await("both state machines know of the recovery", () -> restores.get() >= 2);

        start(lost);
        Processes.await("the old replica is set aside", () -> Files.exists(logsOf(lost).resolve(log.id() + ".old")));
        assertEquals(4, append("pair/a"));
    }

    private void removesALostMemberAfterARecovery()
    {
        final LogInfo log = create("settings",
            THREE.withReplicas(2).withMachine("store").withSnapshotInterval(1 << 16));
        final int lost = log.replicas().get(0);
        create("sender", THREE.withReplicas(2).withLeader(lost).withMachine("own").withProperty("outbox", "true"));
        try (Store store = Store.on(client.log("settings")))
        {
            IntStream.range(0, 40).forEach(i -> get(store.put("key" + i, new byte[4096])));
        }
        lose(lost, "settings");
        Processes.await("sender has no majority", () -> !get(logs.findSurvivors("sender")).hasMajority());
        assertHolds(synod(1, "log recover sender --yes"), "cannot be recovered alone");
        final int survivor = get(logs.findSurvivors("sender")).best().orElseThrow().member();
        assertEquals(Reason.UNSUPPORTED, SynodException.failureOf(assertThrows(CompletionException.class,
            () -> get(logs.recover("sender", survivor)))).orElseThrow().reason());
        get(logs.drop("sender"));
        final Run refused = Processes.synod("member", "remove", "" + lost, "--members", members, "--timeout", "1s");
        assertNotEquals(0, refused.exitCode(), refused.out());

        assertHolds(synod(0, "log recover --all --yes"), "recovered settings");
        assertHolds(synod(0, "log recover --all --yes"), "no log has lost its majority");
        assertHolds(synod(0, "member remove " + lost), "is removed");
        try (SynodClient other = SynodClient.builder(members).connect(); Store store = Store.on(other.log("settings")))
        {
            IntStream.range(0, 40).forEach(i -> assertTrue(get(store.get("key" + i)).isPresent()));
        }
    }

    private void start(final int id)
    {
        nodes[id] = Steady.of(SynodNode.builder(id, members, directory.resolve("member-" + id))::option).namedLogs()
            .machineKind(new Kind()).option("segmentLength", "4m").start();
    }

    /** Stops a member, and waits until the other replica of a log no longer hears it. */
    private void lose(final int id, final String log)
    {
        nodes[id].close();
        Processes.await(log + " has no majority", () -> !get(logs.findSurvivors(log)).hasMajority());
    }

    private Path logsOf(final int id)
    {
        return directory.resolve("member-" + id).resolve("logs");
    }

    private static Path aside(final Path replica)
    {
        return replica.resolveSibling(replica.getFileName() + ".old");
    }

    private static Path segmentOf(final Path replica)
    {
        try (JournalInspection journal = JournalInspection.open(replica.resolve("journal")))
        {
            return replica.resolve("journal").resolve(journal.segments().get(0).name());
        }
    }

    private static void overwrite(final Path file) throws IOException
    {
        Files.writeString(file, "not the original", StandardOpenOption.WRITE);
    }

    /** Creates a log with all its replicas. Unless it is a store, it gets one command. */
    private LogInfo create(final String name, final LogOptions options)
    {
        get(logs.create(name, options));
        awaitLive(name, options.replicas());
        if (!options.machine().equals(Optional.of("store")))
        {
            assertEquals(1, append(name));
        }
        return infoOf(name);
    }

    private void awaitLive(final String name, final int replicas)
    {
        Processes.await(name + " is live", () -> Optional.of(infoOf(name))
            .filter(log -> log.state() == LogInfo.State.LIVE && log.replicas().size() == replicas).isPresent());
    }

    private LogInfo infoOf(final String name)
    {
        return get(logs.find(name)).orElseThrow();
    }

    private long append(final String name)
    {
        return get(client.log(name).appendAsync(new byte[1]));
    }

    private String synod(final int exitCode, final String words)
    {
        final Run run = Processes.synod((words + " --members " + members + " --timeout 100s").split(" "));
        assertEquals(exitCode, run.exitCode(), run.out() + run.err());
        return run.out() + run.err();
    }

    private static void assertHolds(final String text, final String part)
    {
        assertTrue(text.contains(part), text);
    }

    private static <T> T get(final CompletableFuture<T> future)
    {
        return future.orTimeout(100, TimeUnit.SECONDS).join();
    }
}
