// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import io.synod.MachineKind;
import io.synod.ReplicatedStateMachine;
import io.synod.simulator.plan.MachineSettings;

/**
 * Tests your {@link ReplicatedStateMachine} by deterministic simulation. An entire cluster of Synod's production code
 * runs on one thread and in virtual time, under crashes, partitions, pauses, leader changes, snapshots and log
 * truncation.
 * <pre>{@code
 * class BankTest
 * {
 *     @Test
 *     void moneyIsNeitherMadeNorLost()
 *     {
 *         Simulation.of(Bank::new)
 *             .clients(5, BankTest::randomTransfer)
 *             .always(bank -> bank.total() == 1_000)
 *             .run(Seeds.fresh(500));
 *     }
 *
 *     // The bytes of a command, as Bank.onCommand gets them.
 *     static byte[] randomTransfer(Random random)
 *     {
 *         return new byte[]{ (byte)random.nextInt(10), (byte)random.nextInt(10), (byte)random.nextInt(100) };
 *     }
 * }
 * }</pre>
 * Add {@code io.synod:synod-simulator} with the scope {@code test}. Like every JVM that runs Synod, the test JVM needs
 * a flag. With Maven:
 * <pre>{@code
 * <plugin>
 *     <artifactId>maven-surefire-plugin</artifactId>
 *     <configuration>
 *         <argLine>--add-opens java.base/jdk.internal.misc=ALL-UNNAMED</argLine>
 *     </configuration>
 * </plugin>
 * }</pre>
 * Each seed produces a different, reproducible run. Every run automatically checks that:
 * <ul>
 * <li>The state machine is deterministic. Instances that apply the same commands return the same results, set the same
 *     timers, and have the same digests and snapshots. This catches clocks, random numbers and {@code HashMap}
 *     iteration order. {@link #run} also repeats the first runs in another JVM, where {@code Set.of} and {@code Map.of}
 *     have another order. For a raw state machine, that needs a {@link java.io.Serializable} factory, or a class whose
 *     only constructor takes no arguments.
 * <li>An instance restored from a snapshot behaves like the one that wrote it.
 * <li>The state machine never throws, except from a query. Such a query must throw on all instances.
 * <li>Queries have no side effects.
 * <li>Each command is applied exactly once, in the same order on all members, and its client gets the result exactly
 *     once.
 * <li>A command or query observes everything that had completed before it was sent.
 * </ul>
 * A failing run throws an {@link AssertionError} that names the problem, the command and the member, and lists a
 * minimal set of commands and faults that reproduces it. The last line of its message shows how to replay the seed with
 * a trace: {@code .trace().run(Seeds.of(17))}.
 * <p>
 * Use {@link #questions} to test queries, {@link #upgradeTo} to test a rolling upgrade, and a {@link Program} to test
 * your own client code. The state machine must
 * not depend on mutable static variables.
 *
 * @param <M> the type of the state machine.
 */
public final class Simulation<M extends ReplicatedStateMachine>
{
    private static final int MAX_MEMBERS = 9;
    private static final int MAX_PROGRAMS = 100;

    /** The newest code. With an upgrade, {@code M} is its type, and the old code is only treated as if it had it. */
    private Supplier<M> machines;
    /** The code before an upgrade, and the numbers of its clients; null without an upgrade. */
    private Code<M> old;
    private int oldSubmitters;
    private int oldAskers;
    private final List<ClientGroup> submitters = new ArrayList<>();
    private final List<ClientGroup> askers = new ArrayList<>();
    private final List<Supplier<? extends Program>> programs = new ArrayList<>();
    private final List<Invariant<M>> invariants = new ArrayList<>();
    private final Map<String, Integer> faults = new ConcurrentSkipListMap<>();
    private int members = 3;
    private int commands = 100;
    private boolean hasFaults = true;
    private boolean hasSteadyClocks;
    private boolean hasAnyConsistency;
    private boolean hasRestores;
    private boolean isParallel;
    private Function<byte[], String> text = Texts::ofBytes;
    private Consumer<String> lines;

    private Simulation(final Supplier<M> machines)
    {
        this.machines = machines;
    }

    /**
     * Creates a simulation of a state machine.
     *
     * @param machines returns a new instance in its initial state on every call. If the class has several constructors,
     *                 write {@code () -> new Bank()} instead of {@code Bank::new}.
     * @param <M>      the type of the state machine.
     * @return a simulation with 3 members, 100 commands per run, faults enabled, and no clients yet.
     */
    public static <M extends ReplicatedStateMachine> Simulation<M> of(final Supplier<M> machines)
    {
        return new Simulation<>(Objects.requireNonNull(machines, "machines must not be null"));
    }

    /**
     * Creates a simulation of several named logs, for state machines that send messages to each other, and for clients
     * that use more than one log.
     *
     * @param kinds the kinds of state machine that logs may have.
     * @return a simulation without logs or programs.
     */
    public static LogsSimulation ofLogs(final MachineKind... kinds)
    {
        return new LogsSimulation(kinds);
    }

    /**
     * Adds clients that submit commands. Call it again to add clients with a different workload.
     *
     * @param count  the number of clients.
     * @param source generates the next command. It must take all randomness from its argument.
     * @return this.
     */
    public Simulation<M> clients(final int count, final Function<? super Random, byte[]> source)
    {
        submitters.add(new ClientGroup(count, source));
        return this;
    }

    /**
     * Adds clients that send queries. The queries are linearizable unless {@link #anyConsistency} is set.
     *
     * @param count  the number of clients.
     * @param source generates the next query. It must take all randomness from its argument.
     * @return this.
     */
    public Simulation<M> questions(final int count, final Function<? super Random, byte[]> source)
    {
        askers.add(new ClientGroup(count, source));
        return this;
    }

    /**
     * Makes the clients of {@link #questions} choose a {@code Consistency} at random, including {@code LOCAL} and
     * {@code atLeast}.
     *
     * @return this.
     */
    public Simulation<M> anyConsistency()
    {
        hasAnyConsistency = true;
        return this;
    }

    /**
     * Adds clients that run your own code. All of them must finish within three minutes of virtual time after the last
     * fault. Faults stop after a few seconds, or a minute at most.
     *
     * @param count  the number of programs.
     * @param source creates a program for each process, initially and after every crash.
     * @return this.
     */
    public Simulation<M> programs(final int count, final Supplier<? extends Program> source)
    {
        Objects.requireNonNull(source, "source must not be null");
        programs.addAll(Collections.nCopies(inRange("programs", count, MAX_PROGRAMS), source));
        return this;
    }

    /**
     * Adds an invariant, which is checked on every member after every command and timer.
     *
     * @param invariant returns true if the state is valid. It must have no side effects.
     * @return this.
     */
    public Simulation<M> always(final Predicate<? super M> invariant)
    {
        return always("invariant " + (invariants.size() + 1), invariant);
    }

    /**
     * Adds a named invariant, like {@link #always(Predicate)}.
     *
     * @param name      appears in the failure message.
     * @param invariant returns true if the state is valid. It must have no side effects.
     * @return this.
     */
    public Simulation<M> always(final String name, final Predicate<? super M> invariant)
    {
        invariants.add(new Invariant<>(name, Objects.requireNonNull(invariant, "invariant must not be null")));
        return this;
    }

    /**
     * Adds a rolling upgrade to each run. The members restart one by one with new code, some are rolled back on the
     * way, and then the new code's {@linkplain io.synod.Versioned version} is activated. A run fails if, before that,
     * the new code has other results, timers or digests than the old code, or if either cannot continue from the
     * other's snapshots.
     * <p>
     * The order of calls matters. {@link #clients} and {@link #questions} that are added after this call start once the
     * new version is active, so they can send its new requests. Invariants that are added after this call apply to the
     * new code. Earlier ones apply only to the old code. Programs run throughout.
     *
     * @param newMachines returns a new instance of the new code in its initial state on every call.
     * @param <N>         the type of the new state machine.
     * @return this.
     * @throws IllegalStateException if the simulation has an upgrade already.
     */
    @SuppressWarnings("unchecked") // See the field machines.
    public <N extends ReplicatedStateMachine> Simulation<N> upgradeTo(final Supplier<N> newMachines)
    {
        Objects.requireNonNull(newMachines, "newMachines must not be null");
        if (old != null)
        {
            throw new IllegalStateException("a simulation can have only one upgrade: test each in a separate one");
        }
        old = new Code<>(machines, List.copyOf(invariants));
        oldSubmitters = ClientGroup.size(submitters);
        oldAskers = ClientGroup.size(askers);
        invariants.clear();
        machines = (Supplier<M>)newMachines;
        return (Simulation<N>)this;
    }

    /**
     * Sets the number of members.
     *
     * @param count 1 to 9; the default is 3.
     * @return this.
     */
    public Simulation<M> members(final int count)
    {
        members = inRange("members", count, MAX_MEMBERS);
        return this;
    }

    /**
     * Sets the total number of commands and queries per run, not counting the requests of programs.
     *
     * @param count at least 1; the default is 100.
     * @return this.
     */
    public Simulation<M> commands(final int count)
    {
        commands = inRange("commands", count, Integer.MAX_VALUE);
        return this;
    }

    /**
     * Disables all faults. Snapshots and message delays remain.
     *
     * @return this.
     */
    public Simulation<M> withoutFaults()
    {
        hasFaults = false;
        return this;
    }

    /**
     * Disables clock jumps. By default, a member's clock occasionally jumps forward. The time that state machines see
     * jumps with it, so timers may fire early. Call this for programs that rely on time, such as those that hold a
     * lease. Members' clocks then differ by at most 5 ms, and programs' clocks drift by at most one sixteenth.
     *
     * @return this.
     */
    public Simulation<M> steadyClocks()
    {
        hasSteadyClocks = true;
        return this;
    }

    /**
     * Occasionally takes a backup and later restores the cluster from it, which loses the commands acknowledged in
     * between. Use this only with programs that tolerate such a loss; see {@link ProgramHost#restorePhase}.
     *
     * @return this.
     */
    public Simulation<M> restores()
    {
        hasRestores = true;
        return this;
    }

    /**
     * Runs seeds in parallel on all cores. State machines, command generators and invariants must then share no mutable
     * state, not even a static buffer.
     *
     * @return this.
     */
    public Simulation<M> parallel()
    {
        isParallel = true;
        return this;
    }

    /**
     * Sets how commands are displayed in messages. By default they appear as text, or in hexadecimal.
     *
     * @param newText formats a command.
     * @return this.
     */
    public Simulation<M> text(final Function<byte[], String> newText)
    {
        text = Objects.requireNonNull(newText, "text must not be null");
        return this;
    }

    /**
     * Prints a trace of each run to {@code System.out}. Use it with a single seed. For a failing run, only the events
     * relevant to the failure are printed.
     *
     * @return this.
     */
    public Simulation<M> trace()
    {
        return trace(System.out::println);
    }

    /**
     * Like {@link #trace()}, but sends the trace to a consumer.
     *
     * @param newLines receives each line.
     * @return this.
     */
    public Simulation<M> trace(final Consumer<String> newLines)
    {
        lines = newLines;
        return this;
    }

    /**
     * Runs the given seeds, and stops at the first failure.
     *
     * @throws AssertionError if a run fails. The message explains how to reproduce it.
     */
    public void run(final Seeds seeds)
    {
        if (submitters.isEmpty() && programs.isEmpty())
        {
            throw new IllegalStateException(
                "the simulation has no clients: call clients(5, random -> ...) or programs(3, ...) before run");
        }
        if (old != null && oldSubmitters == 0 && programs.isEmpty())
        {
            throw new IllegalStateException("the old code gets no commands: call clients(...) before upgradeTo too");
        }
        if (hasRestores && commandsOfEach() > 0)
        {
            throw new IllegalStateException("restores() works only with programs: clients(...) and questions(...) " +
                "assume that no acknowledged command is lost");
        }
        JvmFlag.check();
        if (!askers.isEmpty())
        {
            checkAnswers(machines.get().getClass());
        }
        final int each = commandsOfEach();
        final LongStream ordered = isParallel && lines == null ? seeds.stream().parallel() : seeds.stream();
        final OtherJvm otherJvm = new OtherJvm(machines);
        final Optional<SeedTrial<M>> failed =
            ordered.mapToObj(seed -> newTrial(seed, each)).filter(trial -> fails(trial, otherJvm)).findFirst();
        if (failed.isPresent())
        {
            throw failed.get().explain(lines);
        }
        otherJvm.check();
    }

    private boolean fails(final SeedTrial<M> trial, final OtherJvm otherJvm)
    {
        final boolean isFailed = trial.fails(lines);
        trial.kindsOfFaults().forEach(kind -> faults.merge(kind, 1, Integer::sum));
        trial.addTo(otherJvm);
        return isFailed;
    }

    /** Returns how often each kind of fault has been injected, over all runs so far. */
    public Map<String, Integer> faults()
    {
        return new TreeMap<>(faults);
    }

    /** Fails early if the machine does not override {@code onQuery}, because the default method refuses every query. */
    private static void checkAnswers(final Class<?> type)
    {
        final boolean isAnswering = Arrays.stream(type.getMethods()).anyMatch(method ->
            method.getName().equals("onQuery") && method.getDeclaringClass() != ReplicatedStateMachine.class);
        if (!isAnswering)
        {
            throw new IllegalStateException(
                "the simulation sends queries, but " + type.getName() + " does not support them: implement onQuery");
        }
    }

    /**
     * Runs one seed, without minimizing a failure. Use this to verify that your checks detect a deliberate bug.
     *
     * @return the failure's message, without the minimal reproduction that {@link #run} adds; empty if the run passed.
     */
    public Optional<String> findFailure(final long seed)
    {
        JvmFlag.check();
        final SeedTrial<M> trial = newTrial(seed, commandsOfEach());
        return trial.fails(null) ? Optional.of(trial.failure()) : Optional.empty();
    }

    private int commandsOfEach()
    {
        final int clients = ClientGroup.size(submitters) + ClientGroup.size(askers);
        return clients == 0 ? 0 : (commands + clients - 1) / clients;
    }

    private SeedTrial<M> newTrial(final long seed, final int each)
    {
        return new SeedTrial<>(seed,
            new MachineSettings(members, hasFaults, hasSteadyClocks, hasAnyConsistency, hasRestores, old != null),
            new Code<>(machines, invariants), old == null ? null : new Upgrade<>(old, lateClients()), new Workload(
                ClientGroup.draw(submitters, seed, each), ClientGroup.draw(askers, -seed, each), programs, text));
    }

    /** The numbers of the clients that were added after {@link #upgradeTo}. */
    private Set<Integer> lateClients()
    {
        final int firstAsker = ClientGroup.size(submitters) + 1;
        return IntStream.concat(
            IntStream.range(oldSubmitters + 1, firstAsker),
            IntStream.range(firstAsker + oldAskers, firstAsker + ClientGroup.size(askers)))
            .boxed().collect(Collectors.toSet());
    }

    static int inRange(final String name, final int value, final int greatest)
    {
        if (value < 1 || value > greatest)
        {
            throw new IllegalArgumentException(name + "=" + value + " must be in [1, " + greatest + "]");
        }
        return value;
    }
}
