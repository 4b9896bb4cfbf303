// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.CommandHandler;
import io.synod.LogOptions;
import io.synod.ReplicatedStateMachine;
import io.synod.client.loop.LogRoute;
import io.synod.journal.Durability;
import io.synod.logs.LogPlan;
import io.synod.member.metrics.Metric;
import io.synod.process.NodeProcess;
import io.synod.protocol.MemberSet;

/** Real nodes that host named logs without a catalog, so that a test decides where each log is. */
final class ManualPlacement implements AutoCloseable
{
    final String members;
    private final NodeProcess[] nodes;

    /** Answers commands and queries with the number of commands so far. */
    private static final class Counter implements ReplicatedStateMachine
    {
        private long count;

        @Override
        public void onCommand(final Command command, final Reply reply)
        {
            count++;
            onQuery(null, reply);
        }

        @Override
        public void onQuery(final Query query, final Reply reply)
        {
            reply.reply(new UnsafeBuffer(command(count, Long.BYTES)), 0, Long.BYTES);
        }
    }

    /** Collects the numbers with which commands start. */
    static final class Numbers implements CommandHandler
    {
        final List<Long> all = new ArrayList<>();

        @Override
        public void onCommand(
            final long sequence,
            final long timeNs,
            final long sessionId,
            final DirectBuffer buffer,
            final int offset,
            final int length)
        {
            all.add(buffer.getLong(offset, ByteOrder.BIG_ENDIAN));
        }
    }

    ManualPlacement(final Path directory, final int count, final UnaryOperator<NodeSetup> setups)
    {
        members = TestCluster.membersOn(TestCluster.freePorts(count));
        nodes = new NodeProcess[count];
        for (int id = 0; id < count; id++)
        {
            final NodeSetup setup = setups.apply(
            TestCluster.steady(Setups.of(id, members, directory.resolve("member" + id)))
                .with(NodeOptions.SEGMENT_LENGTH, 4 << 20).with(NodeOptions.DURABILITY, Durability.WRITTEN))
                    .with(NodeOptions.NAMED_LOGS, true);
            nodes[id] = NodeProcess.start(OptionViews.process(setup), null, null);
            nodes[id].replicaManager().start(log -> log.plan().options().machine().isEmpty() ? null : new Counter());
        }
    }

    static byte[] command(final long number, final int length)
    {
        return ByteBuffer.allocate(length).putLong(number).array();
    }

    static <T> T resultOf(final CompletableFuture<T> future) throws Exception
    {
        return future.get(TestCluster.DEADLINE_NS, TimeUnit.NANOSECONDS);
    }

    /** Creates a log, and returns a route to it. */
    LogRoute create(final int id, final String name, final long replicas, final LogOptions options)
    {
        for (int node = MemberSet.first(replicas); node != MemberSet.NOBODY; node = MemberSet.next(replicas, node))
        {
            nodes[node].replicaManager().open(new LogPlan(id, name, replicas, false, options)).join();
        }
        final LogRoute route = new LogRoute(name, () -> {});
        route.update(id, replicas);
        return route;
    }

    LogRoute create(final int id, final long replicas)
    {
        return create(id, "log-" + id, replicas, LogOptions.defaults());
    }

    void delete(final int node, final int id)
    {
        nodes[node].replicaManager().delete(id).join();
    }

    /** Asks all replicas to end an epoch without a change, and returns the newest one that the first node knows. */
    int endEpoch(final int id, final int epoch)
    {
        Arrays.stream(nodes).forEach(node -> node.replicaManager().log(id).change(epoch, null));
        return nodes[0].replicaManager().log(id).control().membership().epoch();
    }

    OptionalLong localEnd(final int node, final int id)
    {
        return nodes[node].replicaManager().log(id).currentEndSequence();
    }

    long mainMetric(final int node, final Metric metric)
    {
        return nodes[node].member().metrics().get(metric);
    }

    long metric(final int node, final int id, final Metric metric)
    {
        return nodes[node].replicaManager().log(id).metrics().get(metric);
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(nodes);
    }
}
