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
import java.util.function.Supplier;

import io.synod.LogInfo;
import io.synod.LogOptions;
import io.synod.NamedLogs;
import io.synod.OrderedLog;
import io.synod.simulator.SimExecutor;

/** One life of a program or a replica: its tasks and its connections to the logs, which pause and die together. */
final class VirtualProcess implements SimExecutor.Owner, NamedLogs
{
    final SimExecutor executor = new SimExecutor(this);
    private final VirtualWorld world;
    private final VirtualCatalog catalog;
    private final String name;
    private final Map<SimulatedLog, VirtualConnection> connections = new LinkedHashMap<>();
    private final Queue<Runnable> late = new ArrayDeque<>();
    private final List<Runnable> killActions = new ArrayList<>();
    private long pausedUntilNs;
    private boolean isAlive = true;

    VirtualProcess(final VirtualWorld world, final VirtualCatalog catalog, final String name)
    {
        this.world = world;
        this.catalog = catalog;
        this.name = name;
    }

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
            List.copyOf(connections.values()).get(world.random.nextInt(connections.size())).cut(durationNs);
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
        return connections.computeIfAbsent(catalog.get(logName), log -> new VirtualConnection(world, this, log));
    }

    @Override
    public CompletableFuture<OrderedLog> logAsync(final String logName)
    {
        return catalog.find(logName).filter(connections::containsKey).isPresent() ?
            executor.<OrderedLog>newFuture().completeAsync(() -> log(logName), Runnable::run) :
            call(() -> log(logName));
    }

    @Override
    public CompletableFuture<LogInfo> create(final String logName, final LogOptions options)
    {
        return call(() -> catalog.create(logName, options).info);
    }

    @Override
    public CompletableFuture<LogInfo> createIfAbsent(final String logName, final LogOptions options)
    {
        return call(() -> catalog.find(logName).orElseGet(() -> catalog.create(logName, options)).info);
    }

    @Override
    public CompletableFuture<Void> drop(final String logName)
    {
        return call(() ->
        {
            catalog.drop(logName);
            return null;
        });
    }

    @Override
    public CompletableFuture<Optional<LogInfo>> find(final String logName)
    {
        return call(() -> catalog.find(logName).map(log -> log.info));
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

    @Override
    public String toString()
    {
        return name;
    }
}
