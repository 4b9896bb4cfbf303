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

import org.agrona.BitUtil;

import io.synod.LogOptions;
import io.synod.MachineKind;
import io.synod.protocol.InvariantViolation;

/**
 * Tests state machines and clients that use several named logs, on one thread and in virtual time. Use it for
 * everything that crosses logs, such as messages and transactions.
 * <pre>{@code
 * Simulation.ofLogs(accountKind)
 *     .log("alice", Messaging.options("account"))
 *     .log("bob", Messaging.options("account"))
 *     .programs(3, Payer::start)
 *     .atEnd(Auditor::start)
 *     .run(Seeds.first(100));
 * }</pre>
 * Unless you call {@link #withoutConsensus}, the logs share three to five simulated nodes. These run Synod's production
 * code for the main log, the catalog, consensus, journals, the write-ahead file, snapshots and clients. A seed decides
 * the delays and the faults:
 * <ul>
 * <li>Nodes crash, lose power and pause, with all their replicas. Leaders change, and a former leader may believe that
 * it still leads.
 * <li>The network loses and reorders messages, and is partitioned. Sessions expire.
 * <li>Nodes are added, removed and replaced, or lose directories. The catalog then moves replicas.
 * <li>A log loses its quorum, its clock jumps forward, or a client cannot reach it.
 * <li>A command ends with an unknown outcome, and enters the log at once, later or never.
 * <li>Programs pause, and crash and restart.
 * </ul>
 * A run fails if a state machine or a task throws, if replicas differ in their digests, or if a program fails or
 * has not finished three virtual minutes after the last fault.
 */
public final class LogsSimulation
{
    private static final int MAX_PROGRAMS = 1_000;
    /**
     * The initial limit on the command length. It is low, so that journals are small and get truncated. A run restarts
     * with a higher limit if a program sends a longer command.
     */
    private static final int FIRST_LONGEST = 4 << 10;

    private final Map<String, MachineKind> kinds = new HashMap<>();
    private final Map<String, LogOptions> logs = new LinkedHashMap<>();
    private final List<Function<LogsHost, CompletableFuture<?>>> programs = new ArrayList<>();
    private final Map<String, Integer> faults = new ConcurrentSkipListMap<>();
    private Function<LogsHost, CompletableFuture<?>> first = host -> CompletableFuture.completedFuture(null);
    private Function<LogsHost, CompletableFuture<?>> last = first;
    private boolean hasFaults = true;
    private boolean hasConsensus = true;
    private Consumer<String> lines;

    LogsSimulation(final MachineKind... allKinds)
    {
        for (final MachineKind kind : allKinds)
        {
            if (kinds.put(kind.name(), kind) != null)
            {
                throw new IllegalArgumentException("two kinds of state machine have the name " + kind.name());
            }
        }
    }

    /**
     * Adds a log that exists from the start. Programs can create others.
     *
     * @param name    the log's name.
     * @param options the log's options. The simulation uses only the state machine, the replicas, the properties and
     *     the retention in bytes. If no retention in bytes is set, a log with a state machine is truncated as early as
     *     possible.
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
     * Sets a program that runs alone, before the other programs. The only faults at that time are lost messages.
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
     * @param program starts a program, initially and after every crash, and returns a future that completes when it has
     *     finished.
     * @return this.
     */
    public LogsSimulation programs(final int count, final Function<LogsHost, CompletableFuture<?>> program)
    {
        Objects.requireNonNull(program, "program must not be null");
        programs.addAll(Collections.nCopies(Simulation.inRange("programs", count, MAX_PROGRAMS), program));
        return this;
    }

    /**
     * Sets a program that checks the result. It starts when the other programs have finished and no more faults will
     * begin.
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
     * Adds the state machines, logs and programs of another simulation, so that both workloads share the nodes and
     * their faults. The added programs get the next numbers. The other simulation's {@link #atStart} and {@link #atEnd}
     * programs run after this simulation's.
     *
     * @param other the simulation to add, which is not modified. Its remaining settings are ignored.
     * @return this.
     */
    public LogsSimulation and(final LogsSimulation other)
    {
        other.kinds.forEach(kinds::putIfAbsent);
        other.logs.forEach(this::log);
        programs.addAll(other.programs);
        first = inTurn(first, other.first);
        last = inTurn(last, other.last);
        return this;
    }

    private static Function<LogsHost, CompletableFuture<?>> inTurn(
        final Function<LogsHost, CompletableFuture<?>> earlier, final Function<LogsHost, CompletableFuture<?>> later)
    {
        return host -> earlier.apply(host).thenCompose(done -> later.apply(host));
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
     * Replaces each log by an ordered list of commands, which its replicas apply at their own pace. Such runs are much
     * faster. They also compare the replicas' results and snapshots, and support {@link LogsHost#restore}. However,
     * they have no network partitions, expiring sessions, membership changes or subscriptions.
     *
     * @return this.
     */
    public LogsSimulation withoutConsensus()
    {
        hasConsensus = false;
        return this;
    }

    /**
     * Reports the faults, and the lines that programs write with {@link LogsHost#tell}.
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
     * Runs the given seeds, and stops at the first failure. It then repeats some commands of each of your kinds in a
     * second JVM, to find state machines that depend on the order of {@code Set.of} or {@code Map.of}.
     *
     * @param seeds one for each run.
     * @throws AssertionError if a run fails. The message names the seed.
     */
    public void run(final Seeds seeds)
    {
        final Map<String, MachineKind> running = new HashMap<>(kinds);
        final List<RecordedKind> recorded =
            kinds.values().stream().filter(RecordedKind::isOfApplication).map(RecordedKind::new).toList();
        recorded.forEach(kind -> running.put(kind.name(), kind));
        seeds.stream().forEach(seed ->
        {
            final Throwable failure = failureOf(seed, running);
            if (failure != null)
            {
                throw new AssertionError(
                    failure + "\nTo replay it: .trace(System.out::println).run(Seeds.of(" + seed + "))", failure);
            }
            recorded.forEach(kind -> kind.onPassed(seed));
        });
        recorded.forEach(RecordedKind::check);
    }

    /**
     * Runs one seed.
     *
     * @param seed decides everything in the run.
     * @return a description of the failure; empty if the run passed.
     */
    public Optional<String> findFailure(final long seed)
    {
        return Optional.ofNullable(failureOf(seed, kinds)).map(Throwable::toString);
    }

    /** Returns how often each kind of fault has been injected, over all runs so far. */
    public Map<String, Integer> faults()
    {
        return new TreeMap<>(faults);
    }

    private Throwable failureOf(final long seed, final Map<String, MachineKind> running)
    {
        JvmFlag.check();
        int longest = hasConsensus ? FIRST_LONGEST : 0;
        while (true)
        {
            final List<String> injected = new ArrayList<>();
            final VirtualWorld world = new VirtualWorld(
                seed, new VirtualWorld.Settings(hasFaults, programs.size(), longest), lines, injected::add);
            runIn(world, running);
            if (!(world.failure() instanceof LongCommand command))
            {
                injected.forEach(kind -> faults.merge(kind, 1, Integer::sum));
                return world.failure();
            }
            longest = BitUtil.findNextPositivePowerOfTwo(2 * command.length);
            world.tell("the run restarts with a limit that fits that command");
        }
    }

    private void runIn(final VirtualWorld world, final Map<String, MachineKind> running)
    {
        try
        {
            final int replicas = logs.values().stream().mapToInt(LogOptions::replicas).max().orElse(0);
            final SimulatedCatalog catalog =
                hasConsensus ? new ConsensusCatalog(world, running, replicas) : new VirtualCatalog(world, running);
            catalog.createAll(logs);
            final VirtualRun run = new VirtualRun(world, catalog);
            run.alone(first);
            run.together(programs);
            run.alone(last);
            if (world.failure() == null)
            {
                catalog.finish();
            }
        }
        catch (final RuntimeException | AssertionError | InvariantViolation ex)
        {
            world.fail(ex);
        }
    }
}
