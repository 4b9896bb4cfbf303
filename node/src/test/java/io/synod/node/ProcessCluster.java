// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.agrona.IoUtil;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;

import io.synod.journal.Durability;
import io.synod.testkit.ClusterLauncher;
import io.synod.testkit.JavaProcess;

/** A cluster whose members each run in a separate process. */
final class ProcessCluster implements AutoCloseable
{
    static final int SEGMENT_LENGTH = 16 << 20;
    static final int HEARTBEAT_MS = Integer.getInteger("synod.heartbeatMs", 60);
    private static final Durability DURABILITY =
        Durability.valueOf(System.getProperty("synod.durability", Durability.WRITTEN.name()));
    private static final long DEADLINE_NS = 60_000_000_000L;
    private static final int LEADER_ROLE = 2;

    private final Path directory;
    private final String[] addresses;
    private final IntFunction<List<String>> prefixes;
    private final int segmentLength;
    private final int heartbeatMs;
    private final ClusterLauncher<MemberProcess> launcher;
    /** Further arguments of {@link NodeChild}, for every start and for the next one. */
    private String[] always = {};
    private String[] once = {};

    private ProcessCluster(
        final Path directory,
        final String[] addresses,
        final IntFunction<List<String>> prefixes,
        final int segmentLength,
        final int heartbeatMs)
    {
        this.directory = directory;
        this.addresses = addresses;
        this.prefixes = prefixes;
        this.segmentLength = segmentLength;
        this.heartbeatMs = heartbeatMs;
        launcher = new ClusterLauncher<>(
            addresses.length, directory, (id, log) -> new MemberProcess(directoryOf(id)), this::command);
    }

    /** Members on this machine's loopback; all take part when it returns. */
    static ProcessCluster start(final Path directory, final int count)
    {
        return start(directory, count, SEGMENT_LENGTH, HEARTBEAT_MS);
    }

    /** Members that host a {@link Bank}. */
    static ProcessCluster startBank(final Path directory, final int count)
    {
        final ProcessCluster cluster = new ProcessCluster(directory,
            IntStream.of(TestCluster.freePorts(count)).mapToObj(port -> "127.0.0.1:" + port).toArray(String[]::new),
            memberId -> List.of(), SEGMENT_LENGTH, HEARTBEAT_MS);
        cluster.always = new String[]{NodeChild.BANK};
        return cluster.started();
    }

    /** The same, with segments of the journal, and heartbeats, as wanted. */
    static ProcessCluster start(
        final Path directory, final int count, final int segmentLength, final int heartbeatMs)
    {
        final int[] ports = TestCluster.freePorts(count);
        return start(
            directory,
            IntStream.of(ports).mapToObj(port -> "127.0.0.1:" + port).toArray(String[]::new),
            memberId -> List.of(),
            segmentLength,
            heartbeatMs);
    }

    /** Members at these addresses, each started with its prefix; all take part when it returns. */
    static ProcessCluster start(
        final Path directory,
        final String[] addresses,
        final IntFunction<List<String>> prefixes,
        final int segmentLength,
        final int heartbeatMs)
    {
        return new ProcessCluster(directory, addresses, prefixes, segmentLength, heartbeatMs).started();
    }

    private ProcessCluster started()
    {
        boolean isStarted = false;
        try
        {
            launchAll();
            awaitAllSeated();
            isStarted = true;
            return this;
        }
        finally
        {
            if (!isStarted)
            {
                close();
            }
        }
    }

    int size()
    {
        return addresses.length;
    }

    String members()
    {
        return IntStream.range(0, addresses.length).mapToObj(this::member).collect(Collectors.joining(","));
    }

    /** What a client is told that is to speak to this member alone. */
    String member(final int memberId)
    {
        return memberId + "=" + addresses[memberId];
    }

    void launch(final int memberId, final String... more)
    {
        once = more;
        launcher.start(memberId);
    }

    private ProcessBuilder command(final int memberId)
    {
        final List<String> args = new ArrayList<>(List.of(Integer.toString(memberId), members(),
            directoryOf(memberId).toString(), DURABILITY.name(), Integer.toString(segmentLength),
            Integer.toString(heartbeatMs)));
        args.addAll(List.of(always));
        args.addAll(List.of(once));
        return JavaProcess.smallWithin(
            prefixes.apply(memberId), List.of(), NodeChild.class, args.toArray(String[]::new));
    }

    /** A member is killed, and its disk is lost. Another machine with its address asks to be admitted as it. */
    void lose(final int memberId)
    {
        kill(memberId);
        IoUtil.delete(directoryOf(memberId).toFile(), false);
        launch(memberId, NodeChild.JOIN);
    }

    void launchAll()
    {
        for (int i = 0; i < addresses.length; i++)
        {
            launch(i);
        }
    }

    private Path directoryOf(final int memberId)
    {
        return directory.resolve("member" + memberId);
    }

    void awaitAllSeated()
    {
        for (int i = 0; i < addresses.length; i++)
        {
            final MemberProcess process = launcher.member(i);
            if (!process.isEnded() && !process.isPaused())
            {
                await("member " + i + " takes part", process::isSeated);
            }
        }
    }

    MemberProcess process(final int memberId)
    {
        return launcher.member(memberId);
    }

    boolean isRunning(final int memberId)
    {
        final MemberProcess process = launcher.member(memberId);
        return !process.isEnded() && !process.isPaused() && process.isSeated();
    }

    long counter(final int memberId, final String name)
    {
        return launcher.member(memberId).counter(name);
    }

    void kill(final int memberId)
    {
        launcher.kill(memberId);
    }

    void killAll()
    {
        for (int i = 0; i < addresses.length; i++)
        {
            kill(i);
        }
    }

    void end(final int memberId)
    {
        launcher.stop(memberId);
    }

    /** Who leads at the highest ballot, of those that run. */
    int leader()
    {
        final int[] leader = { -1 };
        await("someone leads", () ->
        {
            leader[0] = launcher.leader(
                id -> isRunning(id) && counter(id, "role") == LEADER_ROLE ? counter(id, "leaderBallot") : 0);
            return leader[0] >= 0;
        });
        return leader[0];
    }

    /** A member that runs and does not lead. */
    int follower()
    {
        final int leader = leader();
        for (int i = 1; i < addresses.length; i++)
        {
            final int other = (leader + i) % addresses.length;
            if (isRunning(other))
            {
                return other;
            }
        }
        throw new AssertionError("no follower runs");
    }

    /** Waits until every member that runs knows what the leader knows now. */
    void awaitCaughtUp()
    {
        final long decided = counter(leader(), "decidedSequence");
        for (int i = 0; i < addresses.length; i++)
        {
            final int member = i;
            await(() -> "member " + member + " has caught up to " + decided, () ->
                !isRunning(member) || counter(member, "decidedSequence") >= decided);
        }
    }

    /**
     * Waits until all running members have decided the same commands, including all that a settled load has seen
     * acknowledged. Equal counters alone prove nothing, because members write them only ten times a second.
     */
    long awaitEven(final Load load)
    {
        final long[] greatest = { load.lastSequence() };
        await(() -> "all members have decided " + greatest[0] + " commands", () ->
        {
            long least = Long.MAX_VALUE;
            for (int i = 0; i < addresses.length; i++)
            {
                if (isRunning(i))
                {
                    final long decided = counter(i, "decidedSequence");
                    greatest[0] = Math.max(greatest[0], decided);
                    least = Math.min(least, decided);
                }
            }
            return least == greatest[0];
        });
        return greatest[0];
    }

    static void await(final String what, final BooleanSupplier condition)
    {
        await(() -> what, DEADLINE_NS, condition);
    }

    static void await(final Supplier<String> what, final BooleanSupplier condition)
    {
        await(what, DEADLINE_NS, condition);
    }

    static void await(final Supplier<String> what, final long timeoutNs, final BooleanSupplier condition)
    {
        final IdleStrategy idle = newIdle();
        final long deadlineNs = System.nanoTime() + timeoutNs;
        while (!condition.getAsBoolean())
        {
            if (System.nanoTime() - deadlineNs > 0)
            {
                throw new AssertionError("not within " + timeoutNs / 1_000_000_000L + " s: " + what.get());
            }
            idle.idle();
        }
    }

    /** So that who waits leaves the processors to the members. */
    static IdleStrategy newIdle()
    {
        return new BackoffIdleStrategy(1, 1, 10_000, 1_000_000);
    }

    @Override
    public void close()
    {
        launcher.close();
        launcher.members().forEach(MemberProcess::closeCounters);
    }
}
