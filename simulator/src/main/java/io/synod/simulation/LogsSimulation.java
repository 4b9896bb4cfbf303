// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.Function;

import io.synod.LogOptions;
import io.synod.MachineKind;

/**
 * Tests state machines and clients that use several named logs, on one thread and in virtual time. Use it for
 * everything that crosses logs, such as messages and transactions, and {@link Simulation} for one state machine.
 * <pre>{@code
 * LogsSimulation.of(accountKind)
 *     .log("alice", Messaging.options("account"))
 *     .log("bob", Messaging.options("account"))
 *     .programs(3, Payer::start)
 *     .atEnd(Auditor::start)
 *     .run(Seeds.first(100));
 * }</pre>
 * Consensus is not simulated here: each log is an ordered list of commands, which its replicas apply at their own pace.
 * A seed decides the delays and the faults:
 * <ul>
 * <li>Replicas crash, pause, and restart from snapshots. Leaders change, and a former leader may not know it yet.
 * <li>A log loses its quorum, its clock jumps forward, or a client cannot reach it.
 * <li>A command ends with an unknown outcome, and is in the log at once, later or never.
 * <li>Programs pause, and crash and restart.
 * </ul>
 * A run fails if a state machine or a task throws, if replicas differ in their results, digests or snapshots, or if a
 * program fails or has not finished three virtual minutes after the last fault.
 */
public final class LogsSimulation
{
    private static final int MAX_PROGRAMS = 1_000;

    private final Map<String, MachineKind> kinds = new HashMap<>();
    private final Map<String, LogOptions> logs = new LinkedHashMap<>();
    private final List<Function<LogsHost, CompletableFuture<?>>> programs = new ArrayList<>();
    private final Map<String, Integer> faults = new ConcurrentSkipListMap<>();
    private Function<LogsHost, CompletableFuture<?>> first = host -> CompletableFuture.completedFuture(null);
    private Function<LogsHost, CompletableFuture<?>> last = first;
    private boolean hasFaults = true;
    private Consumer<String> lines;

    private LogsSimulation()
    {
    }

    /**
     * Creates a simulation without logs or programs.
     *
     * @param kinds the kinds of state machine that logs may have.
     */
    public static LogsSimulation of(final MachineKind... kinds)
    {
        final LogsSimulation simulation = new LogsSimulation();
        for (final MachineKind kind : kinds)
        {
            if (simulation.kinds.put(kind.name(), kind) != null)
            {
                throw new IllegalArgumentException("two kinds of state machine have the name " + kind.name());
            }
        }
        return simulation;
    }

    /**
     * Adds a log that exists from the start. Programs can create others.
     *
     * @param name    the log's name.
     * @param options of which only the state machine, the replicas and the properties matter here.
     * @return this.
     */
    public LogsSimulation log(final String name, final LogOptions options)
    {
        if (logs.putIfAbsent(name, Objects.requireNonNull(options, "options must not be null")) != null)
        {
            throw new IllegalArgumentException("the simulation already has a log " + name);
        }
        return this;
    }

    /**
     * Sets a program that runs alone, before the other programs and before any fault.
     *
     * @param program returns a future that completes when it has finished. It must not block.
     * @return this.
     */
    public LogsSimulation atStart(final Function<LogsHost, CompletableFuture<?>> program)
    {
        first = Objects.requireNonNull(program, "program must not be null");
        return this;
    }

    /**
     * Adds programs that run concurrently, under faults. They follow the rules of a {@link Program}.
     *
     * @param count   the number of programs.
     * @param program starts a program, initially and after every crash, and returns a future for its end.
     * @return this.
     */
    public LogsSimulation programs(final int count, final Function<LogsHost, CompletableFuture<?>> program)
    {
        Objects.requireNonNull(program, "program must not be null");
        programs.addAll(Collections.nCopies(Simulation.inRange("programs", count, MAX_PROGRAMS), program));
        return this;
    }

    /**
     * Sets a program that checks the result. It starts when the others have finished and no more faults will begin.
     *
     * @param program returns a future that completes when it has finished. It must not block.
     * @return this.
     */
    public LogsSimulation atEnd(final Function<LogsHost, CompletableFuture<?>> program)
    {
        last = Objects.requireNonNull(program, "program must not be null");
        return this;
    }

    /**
     * Disables random faults. Delays and snapshots remain.
     *
     * @return this.
     */
    public LogsSimulation withoutFaults()
    {
        hasFaults = false;
        return this;
    }

    /**
     * Reports the faults, and what programs {@linkplain LogsHost#tell tell}.
     *
     * @param newLines receives each line.
     * @return this.
     */
    public LogsSimulation trace(final Consumer<String> newLines)
    {
        lines = newLines;
        return this;
    }

    /**
     * Runs the given seeds, and stops at the first failure.
     *
     * @param seeds one for each run.
     * @throws AssertionError if a run fails. The message names the seed.
     */
    public void run(final Seeds seeds)
    {
        seeds.stream().forEach(seed ->
        {
            final Throwable failure = failureOf(seed);
            if (failure != null)
            {
                throw new AssertionError(
                    failure + "\nTo replay it: .trace(System.out::println).run(Seeds.of(" + seed + "))", failure);
            }
        });
    }

    /**
     * Runs one seed.
     *
     * @param seed decides everything in the run.
     * @return a description of the failure; empty if the run passed.
     */
    public Optional<String> findFailure(final long seed)
    {
        return Optional.ofNullable(failureOf(seed)).map(Throwable::toString);
    }

    /** Returns how often each kind of fault has been injected, over all runs so far. */
    public Map<String, Integer> faults()
    {
        return new TreeMap<>(faults);
    }

    private Throwable failureOf(final long seed)
    {
        JvmFlag.check();
        final VirtualWorld world = new VirtualWorld(seed, lines, kind -> faults.merge(kind, 1, Integer::sum));
        try
        {
            final VirtualCatalog catalog = new VirtualCatalog(world, kinds);
            logs.forEach(catalog::create);
            final VirtualRun run = new VirtualRun(world, catalog);
            run.alone(first);
            run.together(programs, hasFaults);
            run.alone(last);
        }
        catch (final RuntimeException | AssertionError ex)
        {
            world.fail(ex);
        }
        return world.failure();
    }
}
