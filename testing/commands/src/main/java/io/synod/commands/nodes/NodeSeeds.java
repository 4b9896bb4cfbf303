// SPDX-License-Identifier: Apache-2.0
package io.synod.commands.nodes;

import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

import io.synod.LogOptions;
import io.synod.commands.bank.Loops;
import io.synod.commands.bank.TransactionSeeds;
import io.synod.failure.Reason;
import io.synod.simulation.LogsHost;
import io.synod.support.Causes;

/**
 * The simulation scenario {@code nodes}. It runs transactions, a topic with a consumer group, atomic appends to a
 * second topic, exactly-once processing, and logs that come and go, all on the same simulated nodes.
 */
public final class NodeSeeds
{
    private NodeSeeds()
    {
    }

    public static TransactionSeeds.Result run(final long seed)
    {
        return run(seed, null);
    }

    /** Runs one seed, and passes its trace to {@code lines} unless that is null. */
    public static TransactionSeeds.Result run(final long seed, final Consumer<String> lines)
    {
        return TransactionSeeds.Result.of("nodes", seed, TransactionSeeds.withConsensus(seed)
            .and(new TopicWorkload("orders", 2, false).simulation())
            .and(new TopicWorkload("invoices", 2, true).simulation())
            .and(TransformWorkload.simulation())
            .programs(1, NodeSeeds::createAndDrop)
            .trace(lines));
    }

    private static CompletableFuture<?> createAndDrop(final LogsHost host)
    {
        // The log may be missing, because a drop that this program sent before its last crash may arrive late.
        return Loops.duringFaults(host, 2_000, () -> Loops.ignoring(
            thrown -> Causes.hasReason(thrown, Reason.NO_SUCH_LOG),
            host.logs().createIfAbsent("scratch", LogOptions.defaults())
                .thenCompose(created -> Loops.orUnknown(host.logs().log("scratch").appendAsync(new byte[1])))
                .thenCompose(appended -> host.logs().drop("scratch"))));
    }

    /** Runs only the topic with its consumer group, and so tries more schedules in the same time. */
    public static final class Groups
    {
        private Groups()
        {
        }

        public static TransactionSeeds.Result run(final long seed)
        {
            return TransactionSeeds.Result.of("nodes", seed, new TopicWorkload("orders", 3, false).simulation());
        }
    }

    /** Runs only the exactly-once processing from topic to topic. */
    public static final class Transforms
    {
        private Transforms()
        {
        }

        public static TransactionSeeds.Result run(final long seed)
        {
            return TransactionSeeds.Result.of("nodes", seed, TransformWorkload.simulation());
        }
    }
}
