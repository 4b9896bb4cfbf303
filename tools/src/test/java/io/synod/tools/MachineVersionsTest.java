// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.LogOptions;
import io.synod.MachineContext;
import io.synod.MachineKind;
import io.synod.OrderedLog;
import io.synod.ReplicatedStateMachine;
import io.synod.StateMachineFault;
import io.synod.machines.MachineLog;
import io.synod.machines.StateMachines;
import io.synod.node.NodeBuilder;
import io.synod.node.SynodClient;
import io.synod.node.SynodNode;
import io.synod.protocol.ConfigException;
import io.synod.simulator.workload.VersionedHash;
import io.synod.testing.LocalCluster;
import io.synod.testkit.LoopbackPorts;
import io.synod.testkit.Steady;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Upgrades of state machines on real members, observed and controlled with the commands. */
@Tag("slow")
final class MachineVersionsTest
{
    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final byte[] ANY = {1};

    @TempDir
    private Path directory;

    record HashKind(int version) implements MachineKind
    {
        @Override
        public String name()
        {
            return "hash";
        }

        @Override
        public ReplicatedStateMachine create(final MachineContext context)
        {
            return new VersionedHash(version);
        }
    }

    private static int submit(final OrderedLog log) throws Exception
    {
        return VersionedHash.versionOf(log.submit(ANY).get(PATIENCE.toSeconds(), TimeUnit.SECONDS));
    }

    private static void await(final String what, final Callable<Boolean> isDone) throws Exception
    {
        final long startNs = System.nanoTime();
        while (!isDone.call())
        {
            assertTrue(System.nanoTime() - startNs < PATIENCE.toNanos(), what);
            new SleepingMillisIdleStrategy(2).idle();
        }
    }

    /** Runs a command in this JVM. Returns its exit code, followed by its output. */
    static String synod(final String... args)
    {
        final StringWriter text = new StringWriter();
        final PrintWriter out = new PrintWriter(text, true);
        return SynodCommand.commandLine(args).setOut(out).setErr(out).execute(args) + " " + text;
    }

    private static void awaitOutput(final LocalCluster cluster, final String command, final String... parts)
        throws Exception
    {
        final String[] args = (command + " --timeout 60s --members " + cluster.members()).split(" ", -1);
        final long startNs = System.nanoTime();
        for (String out = synod(args); !Stream.of(parts).allMatch(out::contains); out = synod(args))
        {
            assertTrue(System.nanoTime() - startNs < PATIENCE.toNanos(), out);
            new SleepingMillisIdleStrategy(100).idle();
        }
    }

    private static String faultOf(final SynodNode node) throws Exception
    {
        await("the member stops", () -> node.fault() != null);
        return assertInstanceOf(StateMachineFault.class, node.fault()).getMessage();
    }

    @Test
    void aRollingUpgradeUnderLoadSwitchesOnceAndThenRefusesOlderCode() throws Exception
    {
        try (LocalCluster cluster =
            Steady.of(LocalCluster.builder(3)::option).stateMachine(() -> new VersionedHash(1)).start())
        {
            final SynodClient client = cluster.newClient();
            assertEquals(1, submit(client), "the first command");
            final AtomicInteger seen = new AtomicInteger(1);
            final FutureTask<Void> load = new FutureTask<>(() ->
            {
                await("version 3 is activated", () -> seen.accumulateAndGet(submit(client), Math::max) == 3);
                return null;
            });
            new Thread(load).start();

            // Each restart hits the leader, unless that has the new code already.
            final Set<Integer> old = new TreeSet<>(List.of(0, 1, 2));
            while (!old.isEmpty())
            {
                final int leader = cluster.awaitLeader();
                final Integer next = old.contains(leader) ? leader : old.iterator().next();
                assertEquals(1, submit(client));
                assertEquals(1, seen.get());
                cluster.restart(next, () -> new VersionedHash(3));
                old.remove(next);
            }
            load.get();
            awaitOutput(cluster, "status", "the state machine: version 3 is active; deployed: 3 on members 0, 1, 2");
            await("metrics", () -> cluster.node(2).metrics().contains("synod_machine_active_version{machine=\"\"} 3"));

            final String inJournal = faultOf(cluster.restart(2, () -> new VersionedHash(2)));
            assertTrue(inJournal.matches("the log after command \\d+ needs version 3 .* up to 2.*"), inJournal);
            final SynodNode repaired = cluster.restart(2, () -> new VersionedHash(3));
            assertEquals(3, submit(client));
            await("it catches up", () -> repaired.metrics().contains("active_version{machine=\"\"} 3"));
            awaitOutput(cluster, "snapshot take --id 2", "written");
            final String inSnapshot = faultOf(cluster.restart(2, () -> new VersionedHash(2)));
            assertTrue(inSnapshot.matches("the snapshot at command \\d+ needs version 3 .*"), inSnapshot);
            assertEquals(3, submit(client));
        }
    }

    private static Supplier<ReplicatedStateMachine> parts(final int version)
    {
        return () -> new StateMachines().add("a", new VersionedHash(version)).add("b", new VersionedHash(1));
    }

    private static void deploy(final LocalCluster cluster, final int memberId, final int version)
    {
        cluster.stop(memberId);
        cluster.restart(memberId, new HashKind(version));
        cluster.restart(memberId, parts(version));
        cluster.awaitLeader();
    }

    @Test
    void inManualModeMembersRollBackUntilAnOperatorActivatesOnAllLogs() throws Exception
    {
        try (LocalCluster cluster = Steady.of(LocalCluster.builder(2)::option).option("machineVersions", "manual")
            .stateMachine(parts(1)).machineKind(new HashKind(1)).start())
        {
            final SynodClient client = cluster.newClient();
            client.logs().create("named", LogOptions.defaults().withReplicas(2).withMachine("hash")).get();
            final OrderedLog named = client.logs().log("named");
            final OrderedLog part = MachineLog.of(client, "a");
            assertEquals(List.of(1, 1), List.of(submit(named), submit(part)), "the first commands");

            deploy(cluster, 0, 2);
            awaitOutput(cluster, "activate", "1 ", "'a' cannot be activated: the code on member 1 supports only");
            deploy(cluster, 1, 2);
            awaitOutput(cluster, "doctor --pause 10ms", "healthy",
                "note: version 2 of state machine 'a' is not active yet: all members support it",
                "note: named logs with a version that is not active yet: named");
            awaitOutput(cluster, "log describe named", "version 1 is active; deployed: 2 on members 0, 1");
            deploy(cluster, 1, 1);
            assertEquals(List.of(1, 1), List.of(submit(named), submit(part)), "after a rollback");
            deploy(cluster, 1, 2);

            awaitOutput(cluster, "activate --log named", "log named: version 2 of the state machine is active");
            assertEquals(List.of(2, 1), List.of(submit(named), submit(part)));
            awaitOutput(cluster, "activate --all", "version 2 of state machine 'a' is active");
            assertEquals(List.of(2, 1), List.of(submit(part), submit(MachineLog.of(client, "b"))));
            assertEquals(List.of(), client.admin().activateVersions(PATIENCE));
        }
    }

    @Test
    void aRestoredClusterAndItsNewMemberKeepTheActiveVersion() throws Exception
    {
        final Path backup = directory.resolve("backup");
        final String members;
        try (LocalCluster cluster = LocalCluster.builder(1).stateMachine(() -> new VersionedHash(1)).start())
        {
            members = cluster.members();
            assertEquals(1, submit(cluster.node(0)));
            awaitOutput(cluster, "snapshot take", "written");
            cluster.restart(0, () -> new VersionedHash(2));
            await("version 2 is activated", () -> submit(cluster.node(0)) == 2);
            assertEquals('0', synod("backup", backup.toString(), "--members", members).charAt(0));
        }
        final Path first = directory.resolve("0");
        final String restored = synod(
            "restore", backup.toString(), "--id", "0", "--dir", first.toString(), "--members", members);
        assertEquals('0', restored.charAt(0), restored);

        try (SynodNode node = start(SynodNode.builder(0, members, first));
            SynodNode joiner = start(SynodNode.builder(
                1, members + ",1=127.0.0.1:" + LoopbackPorts.find(1)[0], directory.resolve("1")).join()))
        {
            assertEquals(2, submit(node));
            final String added = synod("member", "add", "1", "--timeout", "90s", "--members", members);
            assertEquals('0', added.charAt(0), added);
            await("the new member catches up", () -> joiner.appliedSequence() == node.decidedSequence());
            assertTrue(joiner.metrics().contains("synod_machine_active_version{machine=\"\"} 2"));

            assertEquals(3, node.admin().activateVersions(PATIENCE).get(0).active());
            assertEquals(3, submit(joiner));
        }
    }

    private static SynodNode start(final NodeBuilder builder)
    {
        return builder.option("machineVersions", "manual").stateMachine(new VersionedHash(3)).start();
    }

    @Test
    void anIdleNamedLogIsUpgradedWithoutBeingWoken() throws Exception
    {
        try (LocalCluster cluster = Steady.of(LocalCluster.builder(2)::option).machineKind(new HashKind(1)).start())
        {
            try (SynodClient client = cluster.newClient())
            {
                client.logs().create("named", LogOptions.defaults().withReplicas(2).withMachine("hash")).get();
                assertEquals(1, submit(client.logs().log("named")));
            }
            final SynodNode first = cluster.restart(0, new HashKind(2));
            await("version 2 waits", () -> first.metrics().contains("synod_machine_pending_versions 1"));

            cluster.restart(1, new HashKind(2));

            await("version 2 is active", () -> first.metrics().contains("synod_machine_pending_versions 0"));
            assertEquals(2, submit(first.logs().log("named")));
        }
    }

    @Test
    void aSchemaThatFitsNoEntryFailsAtStartup()
    {
        final ConfigException refusal = assertThrows(ConfigException.class, () -> LocalCluster.builder(1)
            .stateMachine(() -> new VersionedHash(1)
            {
                @Override
                public byte[] schema()
                {
                    return new byte[2 << 20];
                }
            }).start().close());

        assertTrue(refusal.getMessage().contains("too small for the description of version 1"), refusal::getMessage);
    }
}
