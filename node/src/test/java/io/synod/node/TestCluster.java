// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;

import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.AckHandler;
import io.synod.Appender;
import io.synod.ReplicatedStateMachine;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.journal.Durability;
import io.synod.protocol.Ballot;
import io.synod.testkit.LoopbackPorts;
import io.synod.testkit.Steady;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Members of one cluster in this process, on real sockets and files, with the options of {@link Steady}. */
final class TestCluster implements AutoCloseable
{
    static final long DEADLINE_NS = 30_000_000_000L;
    static final AckHandler NOBODY = (requestId, sequence, durability) ->
    {
    };
    private static final int SEGMENT_LENGTH = 4 << 20;
    private static final int BURST_CALLS = 1000;
    private static final long BURST_NS = 2_000_000L;
    private static final IdleStrategy BETWEEN_BURSTS = new SleepingMillisIdleStrategy(1);

    private final Path directory;
    private final String members;
    private final IntFunction<ReplicatedStateMachine> machines;
    private final UnaryOperator<NodeSetup> setup;
    private final SynodNode[] nodes;

    TestCluster(final Path directory, final int count, final IntFunction<ReplicatedStateMachine> machines)
    {
        this(directory, count, machines, UnaryOperator.identity());
    }

    TestCluster(
        final Path directory,
        final int count,
        final IntFunction<ReplicatedStateMachine> machines,
        final UnaryOperator<NodeSetup> setup)
    {
        this.directory = directory;
        this.setup = setup;
        this.machines = machines;
        members = membersOn(freePorts(count));
        nodes = new SynodNode[count];
        for (int i = 0; i < count; i++)
        {
            start(i);
        }
        for (final SynodNode node : nodes)
        {
            await("all take part", () -> takesPart(node));
        }
    }

    /** Returns the configuration with the options of {@link Steady}. */
    static NodeSetup steady(final NodeSetup config)
    {
        return Steady.of(SynodNode.builder(config)::option).setup();
    }

    static int[] freePorts(final int count)
    {
        return LoopbackPorts.find(count);
    }

    static String membersOn(final int... ports)
    {
        final StringBuilder text = new StringBuilder();
        for (int i = 0; i < ports.length; i++)
        {
            text.append(i == 0 ? "" : ",").append(i).append("=127.0.0.1:").append(ports[i]);
        }
        return text.toString();
    }

    private static boolean takesPart(final SynodNode node)
    {
        try
        {
            return node.awaitTakingPart(Duration.ofMillis(1));
        }
        catch (final InterruptedException ex)
        {
            throw new AssertionError(ex);
        }
    }

    NodeSetup config(final int memberId)
    {
        return steady(Setups.of(memberId, members, directory.resolve("member" + memberId)))
            .with(NodeOptions.SEGMENT_LENGTH, SEGMENT_LENGTH)
            .with(NodeOptions.DURABILITY, Durability.WRITTEN);
    }

    void start(final int memberId)
    {
        final ReplicatedStateMachine machine = machines == null ? null : machines.apply(memberId);
        nodes[memberId] = Nodes.start(setup.apply(config(memberId)).withListening(0), machine);
    }

    void stop(final int memberId)
    {
        nodes[memberId].abort();
        nodes[memberId] = null;
    }

    SynodNode node(final int memberId)
    {
        return nodes[memberId];
    }

    String members()
    {
        return members;
    }

    int leader()
    {
        final int[] leader = { -1 };
        await("someone leads", () ->
        {
            long newest = Ballot.NONE;
            for (final SynodNode node : nodes)
            {
                newest = node == null ? newest : Math.max(newest, node.leaderBallot());
            }
            leader[0] = newest == Ballot.NONE ? -1 : Ballot.memberId(newest);
            return leader[0] >= 0 && nodes[leader[0]] != null && nodes[leader[0]].leaderBallot() == newest;
        });
        return leader[0];
    }

    /** Calls the condition in bursts, because many conditions do work. The pauses leave the processors to members. */
    static void await(final String what, final BooleanSupplier condition)
    {
        await(what, System::nanoTime, condition);
    }

    static void await(final String what, final NanoClock clock, final BooleanSupplier condition)
    {
        long burstStartNs = clock.nanoTime();
        final long deadlineNs = burstStartNs + DEADLINE_NS;
        int calls = 0;
        while (!condition.getAsBoolean())
        {
            final long nowNs = clock.nanoTime();
            if (nowNs - deadlineNs > 0)
            {
                throw new AssertionError("not within the deadline: " + what);
            }
            calls++;
            if (calls == BURST_CALLS || nowNs - burstStartNs >= BURST_NS)
            {
                BETWEEN_BURSTS.idle();
                calls = 0;
                burstStartNs = clock.nanoTime();
            }
        }
    }

    /** A member publishes its decided sequence only after it has sent the acknowledgements. */
    static void assertDecided(final long sequence, final SynodNode node)
    {
        await("command " + sequence + " is decided", () -> node.decidedSequence() >= sequence);
        assertEquals(sequence, node.decidedSequence());
    }

    /** For code that must not throw {@link InterruptedException}. */
    static void await(final CountDownLatch latch)
    {
        try
        {
            latch.await();
        }
        catch (final InterruptedException ex)
        {
            throw new AssertionError(ex);
        }
    }

    /** Appends commands of eight bytes, the numbers from one on; all are acknowledged when it returns. */
    static void append(final Appender appender, final long from, final int count, final AckHandler handler)
    {
        final UnsafeBuffer command = new UnsafeBuffer(new byte[8]);
        final long[] state = { from, 0 };
        await(count + " acknowledgements", () ->
        {
            if (state[0] < from + count)
            {
                command.putLong(0, state[0]);
                state[0] += appender.offer(command, 0, 8) > 0 ? 1 : 0;
            }
            appender.poll((requestId, sequence, durability) ->
            {
                state[1]++;
                handler.onAck(requestId, sequence, durability);
            });
            return state[1] == count;
        });
    }

    /** Reads commands of eight bytes until there are so many. */
    static List<Long> read(final SynodNode node, final int count)
    {
        final List<Long> read = new ArrayList<>();
        try (Subscription subscription = node.subscribe(
            Start.beginning(), (sequence, timeNs, sessionId, buffer, offset, length) ->
                read.add(buffer.getLong(offset))))
        {
            await(count + " commands at " + node.setup().memberId(), () ->
            {
                subscription.poll(100);
                return read.size() >= count;
            });
        }
        return read;
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(
            Arrays.stream(nodes).filter(Objects::nonNull).<AutoCloseable>map(node -> node::abort).toList());
    }
}
