// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

import io.synod.LogInfo;
import io.synod.LogOptions;
import io.synod.MachineKind;
import io.synod.SynodException;
import io.synod.failure.Reason;

/** The catalog of a {@link LogsSimulation} that runs without consensus: just a map from names to logs. */
final class VirtualCatalog extends SimulatedCatalog
{
    private final Map<String, VirtualLog> logs = new TreeMap<>();
    private int lastId = 1;

    VirtualCatalog(final VirtualWorld world, final Map<String, MachineKind> kinds)
    {
        super(world, kinds);
    }

    @Override
    void createAll(final Map<String, LogOptions> first)
    {
        first.forEach(this::createLog);
    }

    private SimulatedLog createLog(final String name, final LogOptions options)
    {
        if (logs.containsKey(name))
        {
            throw new SynodException(Reason.LOG_EXISTS, "log " + name + " already exists");
        }
        final MachineKind kind = kindOf(name, options);
        final List<Integer> replicas = IntStream.range(0, options.replicas()).boxed().toList();
        final LogInfo info = new LogInfo(name, ++lastId, options, replicas, LogInfo.State.LIVE);
        final VirtualLog log = new VirtualLog(this, info, kind);
        logs.put(name, log);
        log.start();
        return log;
    }

    @Override
    Optional<SimulatedLog> find(final String name)
    {
        return Optional.ofNullable(logs.get(name));
    }

    private Void dropLog(final String name)
    {
        logs.get(get(name).info.name()).drop();
        logs.remove(name);
        return null;
    }

    @Override
    List<SimulatedLog> all()
    {
        return List.copyOf(logs.values());
    }

    @Override
    void restore(final Map<String, Long> sequences)
    {
        for (final VirtualLog log : List.copyOf(logs.values()))
        {
            if (sequences.containsKey(log.info.name()))
            {
                log.restore(sequences.get(log.info.name()));
            }
            else
            {
                dropLog(log.info.name());
            }
        }
    }

    @Override
    VirtualProcess newProcess(final int nodeId, final String name)
    {
        return new DelayedClient(nodeId, name);
    }

    /** A process whose requests reach the catalog after a random delay. */
    private final class DelayedClient extends VirtualProcess
    {
        DelayedClient(final int nodeId, final String name)
        {
            super(VirtualCatalog.this, nodeId, name);
        }

        @Override
        public CompletableFuture<LogInfo> create(final String name, final LogOptions options, final boolean mayExist)
        {
            return call(() -> catalog.find(name).filter(log -> mayExist)
                .orElseGet(() -> createLog(name, options)).info);
        }

        @Override
        public CompletableFuture<SimulatedLog> open(final String name)
        {
            return call(() -> catalog.get(name));
        }

        @Override
        public CompletableFuture<LogInfo> alter(final String name, final UnaryOperator<LogOptions> change)
        {
            return CompletableFuture.failedFuture(
                new SynodException(Reason.UNSUPPORTED, "logs can be altered only in a simulation with consensus"));
        }

        @Override
        public CompletableFuture<Void> drop(final String name)
        {
            return call(() -> dropLog(name));
        }

        @Override
        public CompletableFuture<Optional<LogInfo>> find(final String name)
        {
            return call(() -> catalog.find(name).map(log -> log.info));
        }

        @Override
        public CompletableFuture<List<LogInfo>> list(final String prefix)
        {
            return call(() -> catalog.all().stream().map(log -> log.info).filter(log -> log.name().startsWith(prefix))
                .toList());
        }

        private <T> CompletableFuture<T> call(final Supplier<T> request)
        {
            return executor.<T>newFuture().completeAsync(request, task -> after(world.delayNs(), task));
        }
    }
}
