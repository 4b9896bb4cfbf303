// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;

import org.agrona.concurrent.NanoClock;

import io.synod.LogDescription;
import io.synod.LogInfo;
import io.synod.LogOptions;
import io.synod.LogSurvivors;
import io.synod.NamedLogs;
import io.synod.OrderedLog;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.simulator.environment.SimExecutor;
import io.synod.spi.ExistingLogs;

/**
 * The simulated process of a program or a replica. It lasts until it crashes; a restart creates a new instance. A pause
 * or crash affects both its tasks and its connections to the logs. Subclasses implement the catalog requests, such as
 * creating a log.
 */
abstract class VirtualProcess implements SimExecutor.Owner, NamedLogs
{
    final SimExecutor executor = new SimExecutor(this);
    /** The node on which the process runs, or {@link io.synod.simulator.catalog.WholeNodes#OUTSIDE}. */
    final int nodeId;
    final SimulatedCatalog catalog;
    private final VirtualWorld world;
    private final String name;
    private final Map<SimulatedLog, VirtualConnection> connections = new LinkedHashMap<>();
    private final Queue<Runnable> late = new ArrayDeque<>();
    private final List<Runnable> killActions = new ArrayList<>();
    private long pausedUntilNs;
    private boolean isAlive = true;

    VirtualProcess(final SimulatedCatalog catalog, final int nodeId, final String name)
    {
        world = catalog.world;
        this.catalog = catalog;
        this.nodeId = nodeId;
        this.name = name;
    }

    /** Asks the catalog to create a log. If {@code mayExist} is true, the request also succeeds if the log exists. */
    abstract CompletableFuture<LogInfo> create(String logName, LogOptions options, boolean mayExist);

    /** Completes when the log can be used. */
    abstract CompletableFuture<SimulatedLog> open(String logName);

    @Override
    public long nowNs()
    {
        return world.nowNs();
    }

    @Override
    public void after(final long delayNs, final Runnable action)
    {
        world.after(delayNs, () ->
        {
            late.add(action);
            resume();
        });
    }

    private void resume()
    {
        while (isAlive && world.nowNs() >= pausedUntilNs && !late.isEmpty())
        {
            late.remove().run();
        }
    }

    @Override
    public void onTaskFailed(final Throwable thrown)
    {
        world.fail(thrown);
    }

    @Override
    public void fail(final Throwable thrown)
    {
        world.fail(thrown);
    }

    void pause(final long durationNs)
    {
        pausedUntilNs = Math.max(pausedUntilNs, world.nowNs() + durationNs);
        world.after(durationNs, this::resume);
    }

    void cutOneConnection(final long durationNs)
    {
        if (!connections.isEmpty())
        {
            world.pick(List.copyOf(connections.values())).cut(durationNs);
        }
    }

    void kill()
    {
        isAlive = false;
        killActions.forEach(Runnable::run);
        killActions.clear();
    }

    void onKill(final Runnable action)
    {
        killActions.add(action);
    }

    boolean isAlive()
    {
        return isAlive;
    }

    @Override
    public OrderedLog log(final String logName)
    {
        return connect(catalog.get(logName));
    }

    private OrderedLog connect(final SimulatedLog log)
    {
        return connections.computeIfAbsent(log, key -> new VirtualConnection(world, this, log));
    }

    @Override
    public CompletableFuture<OrderedLog> logAsync(final String logName)
    {
        return catalog.find(logName).filter(connections::containsKey).isPresent() ?
            executor.<OrderedLog>newFuture().completeAsync(() -> log(logName), Runnable::run) :
            open(logName).thenApply(this::connect);
    }

    @Override
    public CompletableFuture<LogInfo> create(final String logName, final LogOptions options)
    {
        return create(logName, options, false);
    }

    @Override
    public CompletableFuture<LogInfo> createIfAbsent(final String logName, final LogOptions options)
    {
        return createOrFind(logName, options).thenApply(log -> ExistingLogs.require(options, log));
    }

    @Override
    public CompletableFuture<LogInfo> createOrFind(final String logName, final LogOptions options)
    {
        return create(logName, options, true);
    }

    @Override
    public Optional<NanoClock> simulatedClock()
    {
        return Optional.of(world::nowNs);
    }

    @Override
    public String toString()
    {
        return name;
    }

    @Override
    public CompletableFuture<LogSurvivors> findSurvivors(final String name)
    {
        return unsupported("recovered");
    }

    @Override
    public CompletableFuture<LogInfo> recover(final String name, final int survivor)
    {
        return unsupported("recovered");
    }

    @Override
    public CompletableFuture<List<LogDescription>> describeAll(final String prefix)
    {
        return unsupported("described");
    }

    private static <T> CompletableFuture<T> unsupported(final String action)
    {
        return CompletableFuture.failedFuture(
            new SynodException(Reason.UNSUPPORTED, "only the logs of a real cluster can be " + action));
    }
}
