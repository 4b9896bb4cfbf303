// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.nodes;

import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

import io.synod.LogOptions;
import io.synod.failure.Reason;
import io.synod.simulation.LogsHost;
import io.synod.simulation.LogsSimulation;
import io.synod.support.Causes;
import io.synod.tools.bank.TransactionSeeds;

/**
 * The scenario {@code nodes}: transactions, a topic with a consumer group, atomic appends to a second topic,
 * exactly-once processing, and logs that come and go, all on the same simulated nodes.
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

    /** Runs one seed, and sends its trace to a consumer unless that is null. */
    public static TransactionSeeds.Result run(final long seed, final Consumer<String> lines)
    {
        return resultOf(seed, TransactionSeeds.withConsensus(seed)
            .and(new TopicWorkload("orders", 2, false).simulation())
            .and(new TopicWorkload("invoices", 2, true).simulation())
            .and(TransformWorkload.simulation())
            .programs(1, NodeSeeds::createAndDrop)
            .trace(lines));
    }

    private static CompletableFuture<?> createAndDrop(final LogsHost host)
    {
        return Loops.repeat(host, 1_000, host::isFaultPeriod, () -> host.logs()
            .createIfAbsent("scratch", LogOptions.defaults())
            .thenCompose(created -> Loops.orUnknown(host.logs().log("scratch").appendAsync(new byte[1])))
            .thenCompose(appended -> host.logs().drop("scratch"))
            .exceptionallyCompose(thrown -> isMissing(thrown) ?
                CompletableFuture.completedFuture(null) : CompletableFuture.failedFuture(thrown)));
    }

    /** Whether the log is missing. A drop that this program sent before its last crash may arrive late. */
    private static boolean isMissing(final Throwable thrown)
    {
        return Causes.hasReason(thrown, Reason.NO_SUCH_LOG);
    }

    private static TransactionSeeds.Result resultOf(final long seed, final LogsSimulation simulation)
    {
        final String failure = simulation.findFailure(seed).orElse(null);
        return new TransactionSeeds.Result(failure, failure == null ? null : "nodes", simulation.faults());
    }

    /** Only the topic with its consumer group, which tries more schedules in the same time. */
    public static final class Groups
    {
        private Groups()
        {
        }

        public static TransactionSeeds.Result run(final long seed)
        {
            return resultOf(seed, new TopicWorkload("orders", 3, false).simulation());
        }
    }

    /** Only the exactly-once processing from topic to topic. */
    public static final class Transforms
    {
        private Transforms()
        {
        }

        public static TransactionSeeds.Result run(final long seed)
        {
            return resultOf(seed, TransformWorkload.simulation());
        }
    }
}
