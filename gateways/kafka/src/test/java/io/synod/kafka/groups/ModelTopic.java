// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.groups;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.synod.LogInfo;
import io.synod.LogOptions;
import io.synod.NamedLogs;
import io.synod.OrderedLog;
import io.synod.kafka.cluster.GatewayStore;
import io.synod.simulation.LogsHost;
import io.synod.topics.format.TopicLogs;

/** The topic to which the simulated producers write, and what the cluster has lost so far. */
final class ModelTopic
{
    static final String NAME = "out";
    static final int PARTITIONS = 3;

    private static final int FIRST_LOG_ID = 100;

    final List<ModelPartition> partitions = IntStream.range(0, PARTITIONS).mapToObj(index -> new ModelPartition(
        new LogInfo(new TopicLogs(NAME).partition(index), FIRST_LOG_ID + index,
        TopicLogs.firstOptions(LogOptions.defaults(), PARTITIONS), List.of(0), LogInfo.State.LIVE))).toList();
    /** How often the gateways' store has been restored. */
    int restores;
    long commitsPausedUntilMs;
    LogOptions storeOptions = LogOptions.defaults();

    static ModelTopic of(final LogsHost host)
    {
        return host.shared(ModelTopic.class, ModelTopic::new);
    }

    /** The number of restores and cuts. */
    int losses()
    {
        return restores + partitions.stream().mapToInt(ModelPartition::epoch).sum();
    }

    boolean hasOpenTransaction()
    {
        return partitions.stream().anyMatch(partition -> partition.stableEnd() < partition.end());
    }

    /** Takes the gateways' store back to a sequence, and leaves the other logs as they are. */
    void restoreStore(final LogsHost host, final long sequence)
    {
        restores++;
        final Map<String, Long> sequences = new TreeMap<>(Map.of(GatewayStore.LOG_NAME, sequence));
        Stream.of(TransactionSeeds.INPUT.partition(0), TransactionSeeds.INPUT.groups())
            .forEach(log -> sequences.put(log, host.lastSequence(log)));
        host.restore(sequences);
    }

    /** Returns a process's logs, with this topic's added. They stop working at the next restore of the store. */
    @SuppressWarnings("unchecked")
    NamedLogs logsOf(final LogsHost host, final BooleanSupplier isFaulty)
    {
        final int restoresBefore = restores;
        final BooleanSupplier isCurrent = () -> restores == restoresBefore;
        return SlowLinks.proxy(NamedLogs.class, (proxy, method, arguments) ->
        {
            final ModelPartition partition = partitions.stream()
                .filter(each -> arguments != null && each.info.name().equals(arguments[0])).findAny().orElse(null);
            if (method.getName().equals("alter") && GatewayStore.LOG_NAME.equals(arguments[0]))
            {
                storeOptions = ((UnaryOperator<LogOptions>)arguments[1]).apply(storeOptions);
                return CompletableFuture.completedFuture(null);
            }
            if (partition == null)
            {
                return method.getName().equals("logAsync") ?
                    host.logs().logAsync((String)arguments[0]).thenApply(log -> until(isCurrent, log)) :
                    SlowLinks.invoke(host.logs(), method, arguments);
            }
            return host.after(Duration.ZERO).thenApply(due -> switch (method.getName())
            {
                case "logAsync" -> new PartitionLink(partition, host, isFaulty, isCurrent).log();
                case "find" -> Optional.of(partition.info);
                case "alter" -> alter(partition, (UnaryOperator<LogOptions>)arguments[1]);
                default -> throw new AssertionError("a model topic lacks " + method.getName());
            });
        });
    }

    private static OrderedLog until(final BooleanSupplier isCurrent, final OrderedLog log)
    {
        return SlowLinks.proxy(OrderedLog.class, (proxy, method, arguments) ->
            isCurrent.getAsBoolean() || method.getReturnType() != CompletableFuture.class ?
            SlowLinks.invoke(log, method, arguments) : new CompletableFuture<>());
    }

    private static LogInfo alter(final ModelPartition partition, final UnaryOperator<LogOptions> change)
    {
        final LogInfo old = partition.info;
        partition.info = new LogInfo(old.name(), old.id(), change.apply(old.options()), old.replicas(), old.state());
        return partition.info;
    }
}
