// SPDX-License-Identifier: Apache-2.0
package io.synod.examples.rocksdb;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.IoUtil;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.Consistency;
import io.synod.ReplicatedStateMachine;
import io.synod.node.ClusterAdmin;
import io.synod.node.MemberChangeResult;
import io.synod.node.NodeReport;
import io.synod.node.SynodClient;
import io.synod.processes.FreePorts;
import io.synod.protocol.Ballot;
import io.synod.testkit.JavaProcess;
import io.synod.tools.SynodCommand;
import io.synod.transport.client.MemberChange;
import io.synod.transport.client.SnapshotOutcome;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Takes three processes through snapshots, a restart, the loss of a disk, and a backup, and prints how long each takes.
 * With {@code -Dsynod.rocksdb.mebibytes=2048} it is the manual's measurement, with the default options.
 */
@Tag("once")
@Tag("slow")
@Timeout(value = 30, unit = TimeUnit.MINUTES)
class RocksClusterTest
{
    private static final int MEBIBYTES = Integer.getInteger("synod.rocksdb.mebibytes", 8);
    private static final boolean IS_MEASURING = MEBIBYTES >= 1024;
    private static final int VALUE_LENGTH = 16 << 10;
    private static final int KEYS = MEBIBYTES * ((1 << 20) / VALUE_LENGTH);
    private static final int WINDOW = 256;
    private static final int WAIT_S = IS_MEASURING ? 600 : 120;

    @TempDir
    Path directory;

    private final Map<String, JavaProcess> processes = new HashMap<>();
    private final String members = FreePorts.members(3);
    private long lastSequence;
    private boolean isJoining;

    @AfterEach
    void stop()
    {
        List.copyOf(processes.keySet()).forEach(this::kill);
    }

    @Test
    void survivesARestartTheLossOfADiskAndTheLossOfTheCluster() throws Exception
    {
        IntStream.range(0, 3).forEach(id -> start("m" + id, id, members));
        final int blank;
        try (SynodClient client = SynodClient.builder(members).connect();
            ClusterAdmin admin = SynodClient.builder(members).connectAdmin())
        {
            await("a leader", () -> IntStream.range(0, 3).allMatch(id -> counter("m" + id, "caughtUp") == 1));
            load(client);
            for (int round = 0; IS_MEASURING && round < 2; round++)
            {
                // Snapshots lag behind such a load. Two more let each member truncate its log.
                write(client, 0, 0);
                awaitApplied();
                IntStream.range(0, 3).forEach(id -> takeSnapshot(admin, id));
            }
            final int leader = Ballot.memberId(counter("m0", "leaderBallot"));
            for (int round = 0; round < (IS_MEASURING ? 5 : 1); round++)
            {
                measurePause(client, admin, leader);
            }
            for (int id = 0; id < 3; id++)
            {
                truncate(client, admin, id);
            }

            blank = (leader + 1) % 3;
            final Path home = directory.resolve("m" + blank);
            restart(blank, "restart", () -> {}, () -> {});
            if (IS_MEASURING)
            {
                restart(blank, "restart without the page cache", () -> evict(home), () -> {});
            }
            isJoining = true;
            restart(blank, "blank member", () -> IoUtil.delete(home.toFile(), false),
                () -> await("the admission", () -> admit(admin, blank)));
            isJoining = false;
            check(client);
        }

        final String backup = directory.resolve("backup").toString();
        synod("backup", "--members", members, "--from", "" + blank, "--rate", "1g", "--timeout", "100s", backup);
        stop();
        final String single = FreePorts.members(1);
        synod("restore", backup, "--id", "0", "--members", single, "--dir", directory.resolve("new/member").toString(),
            "--set", "segmentLength=" + (IS_MEASURING ? "64m" : "4m"));
        start("new", 0, single);
        await("the restored member", () -> counter("new", "appliedSequence") >= lastSequence);
        try (SynodClient client = SynodClient.builder(single).connect())
        {
            check(client);
        }
    }

    @Test
    void aCheckpointHasNoLaterWriteButQueriesSeeThem() throws IOException
    {
        try (RocksMachine machine = new RocksMachine(directory.resolve("a"));
            RocksMachine other = new RocksMachine(directory.resolve("b")))
        {
            machine.onCommand(new Call(RocksMachine.put(key(1), value(1))), null);
            final long digest = machine.digest();
            final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            try (ReplicatedStateMachine.Snapshot snapshot = machine.snapshot())
            {
                machine.onCommand(new Call(RocksMachine.put(key(1), new byte[0])), null);
                machine.onCommand(new Call(RocksMachine.put(key(2), value(2))), null);
                assertEquals(List.of(0, VALUE_LENGTH), List.of(lengthOf(machine, 1), lengthOf(machine, 2)));
                snapshot.writeTo(bytes);
            }
            other.restore(new ByteArrayInputStream(bytes.toByteArray()));

            assertEquals(List.of(VALUE_LENGTH, 0), List.of(lengthOf(other, 1), lengthOf(other, 2)));
            assertEquals(digest, other.digest());
        }
    }

    private static int lengthOf(final RocksMachine machine, final int key)
    {
        final int[] found = {0};
        machine.onQuery(new Call(key(key)), (buffer, offset, length) -> found[0] = length);

        return found[0];
    }

    private record Call(DirectBuffer buffer, int offset, int length, long sequence, long timeNs, long sessionId)
        implements ReplicatedStateMachine.Command, ReplicatedStateMachine.Query
    {
        Call(final byte[] bytes)
        {
            this(new UnsafeBuffer(bytes), 0, bytes.length, 1, 0, 1);
        }
    }

    private static byte[] key(final int number)
    {
        return ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
    }

    private static byte[] value(final int number)
    {
        final byte[] bytes = new byte[VALUE_LENGTH];
        new SplittableRandom(number).nextBytes(bytes);

        return bytes;
    }

    private void load(final SynodClient client) throws Exception
    {
        final long startNs = System.nanoTime();
        write(client, 0, KEYS);
        awaitApplied();
        report("load of " + MEBIBYTES + " MiB", System.nanoTime() - startNs);
    }

    private void write(final SynodClient client, final int from, final int limit) throws Exception
    {
        final ArrayDeque<CompletableFuture<byte[]>> inFlight = new ArrayDeque<>();
        for (int number = from; number < limit; number++)
        {
            inFlight.add(client.submit(RocksMachine.put(key(number), value(number))));
            if (inFlight.size() == WINDOW)
            {
                inFlight.remove().get();
            }
        }
        for (final CompletableFuture<byte[]> result : inFlight)
        {
            result.get();
        }
        lastSequence = client.append(RocksMachine.put(key(-1), new byte[0])).get();
    }

    /** Fills part of the memtable, and sends small commands one at a time, first without a snapshot and then with. */
    private void measurePause(final SynodClient client, final ClusterAdmin admin, final int leader) throws Exception
    {
        write(client, KEYS, KEYS + KEYS / 100);
        awaitApplied();
        final long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(IS_MEASURING ? 2 : 0);
        report("slowest command without a snapshot", slowestCommand(client, () -> System.nanoTime() - endNs > 0));

        final long startNs = System.nanoTime();
        final CompletableFuture<Void> snapshot = CompletableFuture.runAsync(() -> takeSnapshot(admin, leader));
        report("slowest command during a snapshot", slowestCommand(client, snapshot::isDone));
        report("  the snapshot", System.nanoTime() - startNs);
        snapshot.get();
    }

    /** Includes one command after the end, which may have to write what was held back. */
    private static long slowestCommand(final SynodClient client, final BooleanSupplier isDone) throws Exception
    {
        long slowestNs = 0;
        boolean isLast = false;
        while (!isLast)
        {
            isLast = isDone.getAsBoolean();
            final long startNs = System.nanoTime();
            client.submit(RocksMachine.put(key(-1), key(1))).get();
            slowestNs = Math.max(slowestNs, System.nanoTime() - startNs);
        }

        return slowestNs;
    }

    private static boolean admit(final ClusterAdmin admin, final int id) throws InterruptedException
    {
        final MemberChangeResult result = admin.change(MemberChange.ADMIT, id, Duration.ofSeconds(WAIT_S));

        return result == MemberChangeResult.DONE || result == MemberChangeResult.NO_CHANGE;
    }

    private void takeSnapshot(final ClusterAdmin admin, final int id)
    {
        await("a snapshot of member " + id, () -> admin.takeSnapshot(id, Duration.ofSeconds(WAIT_S))
            .filter(answer -> answer.outcome() == SnapshotOutcome.WRITTEN).isPresent());
    }

    /** Makes sure that a blank member cannot catch up from this member's log. */
    private void truncate(final SynodClient client, final ClusterAdmin admin, final int id) throws Exception
    {
        for (int round = 0; counter("m" + id, "firstSequence") <= 1; round++)
        {
            assertTrue(round < 1000, "the log is not truncated");
            write(client, 0, 1);
            takeSnapshot(admin, id);
        }
    }

    private void restart(final int id, final String what, final Runnable before, final Runnable after)
    {
        kill("m" + id);
        before.run();
        final long startNs = System.nanoTime();
        start("m" + id, id, members);
        after.run();
        awaitApplied();
        report(what, System.nanoTime() - startNs);
        await("member " + id + " votes", () -> counter("m" + id, "caughtUp") == 1);
        assertEquals(0, counter("m" + id, "damageFound"));
    }

    private static void evict(final Path home)
    {
        assertTrue(JavaProcess.isDone("find", home.toString(), "-type", "f",
            "-exec", "dd", "if={}", "iflag=nocache", "count=0", ";"));
    }

    private static void check(final SynodClient client) throws Exception
    {
        for (int number = 0; number < KEYS; number += 1 + KEYS / 200)
        {
            assertArrayEquals(value(number), client.query(key(number), Consistency.LINEARIZABLE).get());
        }
    }

    private void start(final String name, final int id, final String addresses)
    {
        // A killed process does not delete the native library that it has unpacked.
        final List<String> jvm = List.of("-Xmx256m", "-Djava.io.tmpdir=" + directory);
        final List<String> args = new ArrayList<>(List.of("" + id, addresses, directory.resolve(name).toString(),
            "join=" + isJoining));
        if (!IS_MEASURING)
        {
            args.addAll(List.of("segmentLength=4m", "retention.snapshotInterval=4m", "durability=WRITTEN"));
        }
        final String[] all = args.toArray(String[]::new);
        final JavaProcess process = new JavaProcess(name, directory.resolve(name + ".log"));
        processes.put(name, process);
        process.start(IS_MEASURING ?
            JavaProcess.command(jvm, System.getProperty("java.class.path"), RocksMember.class.getName(), all) :
            JavaProcess.small(jvm, RocksMember.class, all));
        // As under a service manager, the member has no standard input.
        CloseHelper.close(process.process().getOutputStream());
    }

    private void kill(final String name)
    {
        final JavaProcess process = processes.remove(name);
        process.kill();
        assertTrue(process.awaitEnd(WAIT_S));
    }

    private void synod(final String... args)
    {
        final JavaProcess command = new JavaProcess(args[0], directory.resolve(args[0] + ".log"));
        final long startNs = System.nanoTime();
        command.start(JavaProcess.small(List.of(), SynodCommand.class, args));
        assertEquals(0, command.awaitExitCode(WAIT_S), command::toString);
        report(args[0], System.nanoTime() - startNs);
    }

    private long counter(final String name, final String counter)
    {
        try
        {
            final NodeReport report = NodeReport.read(directory.resolve(name).resolve("member"));
            return report.pid() == processes.get(name).process().pid() ? report.counter(counter) : 0;
        }
        catch (final IOException notStarted)
        {
            return 0;
        }
    }

    private void awaitApplied()
    {
        await("sequence " + lastSequence,
            () -> processes.keySet().stream().allMatch(name -> counter(name, "appliedSequence") >= lastSequence));
    }

    private void await(final String what, final Callable<Boolean> condition)
    {
        final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(WAIT_S);
        while (!assertDoesNotThrow(condition::call))
        {
            assertTrue(System.nanoTime() - deadlineNs < 0 && processes.values().stream().allMatch(JavaProcess::isAlive),
                () -> "waiting for " + what + processes.values());
            new SleepingMillisIdleStrategy(IS_MEASURING ? 200 : 50).idle();
        }
    }

    private static void report(final String what, final long durationNs)
    {
        System.out.println(what + ": " + TimeUnit.NANOSECONDS.toMillis(durationNs) + " ms");
    }
}
