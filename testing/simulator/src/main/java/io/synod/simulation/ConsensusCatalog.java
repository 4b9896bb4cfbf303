// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

import io.synod.Consistency;
import io.synod.LogInfo;
import io.synod.LogOptions;
import io.synod.MachineKind;
import io.synod.catalog.Catalog;
import io.synod.client.catalog.CatalogClient;
import io.synod.client.catalog.CatalogEntry;
import io.synod.client.catalog.CatalogLink;
import io.synod.simulator.catalog.LogsClient;
import io.synod.simulator.catalog.WholeNodes;
import io.synod.simulator.plan.NodeSettings;

/**
 * The catalog of named logs in a {@link LogsSimulation} that runs with consensus. It uses the production code, on the
 * simulated nodes of {@link WholeNodes}.
 */
final class ConsensusCatalog extends SimulatedCatalog
{
    /** Extra client capacity, for the replicas of other logs and for the unexpired sessions of crashed processes. */
    private static final int SPARE_CLIENTS = 256;

    final WholeNodes nodes;
    /** All logs by id, including dropped ones. */
    private final Map<Integer, ConsensusLog> logs = new TreeMap<>();
    private final ConsensusLog catalogLog;
    /** The clients of the processes that have used a log. */
    private final Map<VirtualProcess, LogsClient> clients = new HashMap<>();

    ConsensusCatalog(final VirtualWorld world, final Map<String, MachineKind> kinds, final int replicas)
    {
        super(world, kinds);
        final NodeSettings settings = new NodeSettings(Math.max(replicas, 3 + world.random.nextInt(3)),
            SPARE_CLIENTS + world.settings.programs(), world.settings.longest(),
            world.settings.hasFaults() && world.random.nextBoolean(), false);
        nodes = new WholeNodes(world.random.nextLong(), settings, world.events, this::logOf, null);
        catalogLog = new ConsensusLog(this, new Catalog().entry(Catalog.ID).info(), null);
        if (!world.settings.hasFaults())
        {
            nodes.heal();
        }
    }

    private ConsensusLog logOf(final LogInfo info)
    {
        return logs.computeIfAbsent(info.id(), id -> new ConsensusLog(this, info, kindOf(info.name(), info.options())));
    }

    /** The replicas on a node share its client. */
    LogsClient clientOf(final VirtualProcess process)
    {
        return clients.computeIfAbsent(process, key ->
        {
            if (process.nodeId != WholeNodes.OUTSIDE)
            {
                return nodes.machines.get(process.nodeId).client;
            }
            final LogsClient client = nodes.connect(process::after);
            process.onKill(client::crash);
            return client;
        });
    }

    @Override
    void createAll(final Map<String, LogOptions> first)
    {
        first.forEach(this::kindOf);
        new VirtualRun(world, this).alone(host -> CompletableFuture.allOf(first.entrySet().stream()
            .map(log -> host.logs().create(log.getKey(), log.getValue())).toArray(CompletableFuture<?>[]::new)));
    }

    @Override
    Optional<SimulatedLog> find(final String name)
    {
        return nodes.logs().stream().filter(info -> info.name().equals(name)).findAny().map(this::logOf);
    }

    @Override
    List<SimulatedLog> all()
    {
        return nodes.logs().stream().sorted(Comparator.comparing(LogInfo::name)).<SimulatedLog>map(this::logOf)
            .toList();
    }

    void pause(final int nodeId, final long durationNs)
    {
        nodes.faults().pause(nodeId, durationNs);
        logs.values().forEach(log -> log.processOn(nodeId).ifPresent(process -> process.pause(durationNs)));
    }

    @Override
    void calm()
    {
        nodes.heal();
    }

    @Override
    void finish()
    {
        nodes.settle(() -> null);
    }

    @Override
    void restore(final Map<String, Long> sequences)
    {
        throw new UnsupportedOperationException("restore needs a simulation withoutConsensus()");
    }

    @Override
    VirtualProcess newProcess(final int nodeId, final String name)
    {
        return new RemoteClient(nodeId, name);
    }

    /** A simulated process that uses the production {@link CatalogClient}. Its futures time out in virtual time. */
    private final class RemoteClient extends VirtualProcess implements CatalogLink
    {
        private final VirtualConnection log;
        private final CatalogClient client = new CatalogClient(this, world.random::nextLong);

        private RemoteClient(final int nodeId, final String name)
        {
            super(ConsensusCatalog.this, nodeId, name);
            log = new VirtualConnection(world, this, catalogLog);
        }

        @Override
        public CompletableFuture<byte[]> submit(final byte[] command)
        {
            return log.submit(command);
        }

        @Override
        public CompletableFuture<byte[]> query(final byte[] query, final Consistency consistency)
        {
            return log.query(query, consistency);
        }

        @Override
        public CompletableFuture<LogInfo> create(final String name, final LogOptions options, final boolean mayExist)
        {
            return call(() ->
            {
                kindOf(name, options);
                return client.create(name, options, mayExist).thenApply(CatalogEntry::info);
            });
        }

        @Override
        public CompletableFuture<SimulatedLog> open(final String name)
        {
            return call(() -> client.awaitCreation(name).thenApply(entry -> logOf(entry.info())));
        }

        @Override
        public CompletableFuture<LogInfo> alter(final String name, final UnaryOperator<LogOptions> change)
        {
            return call(() -> client.alter(name, change).thenApply(CatalogEntry::info));
        }

        @Override
        public CompletableFuture<Void> drop(final String name)
        {
            nodes.onDropping(name);
            return call(() -> client.drop(name).thenApply(entry -> null));
        }

        @Override
        public CompletableFuture<Optional<LogInfo>> find(final String name)
        {
            return call(() -> client.find(name).thenApply(entry -> entry.map(CatalogEntry::info)));
        }

        @Override
        public CompletableFuture<List<LogInfo>> list(final String prefix)
        {
            return call(() -> client.list(prefix).thenApply(all -> all.stream().map(CatalogEntry::info).toList()));
        }

        private <T> CompletableFuture<T> call(final Supplier<CompletableFuture<T>> request)
        {
            return executor.<Supplier<CompletableFuture<T>>>newFuture()
                .completeAsync(() -> request, Runnable::run).thenCompose(Supplier::get);
        }
    }
}
