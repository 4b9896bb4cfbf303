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
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.LongStream;

import io.synod.ReplicatedStateMachine;
import io.synod.simulator.MachineSettings;

/**
 * Tests a {@link ReplicatedStateMachine} of yours on a whole cluster that runs in one thread and in virtual time: with
 * the code that runs in production, under crashes, cut links, pauses, changes of leader, snapshots and truncated logs.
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
 * The project needs {@code io.synod:synod-simulator} with the scope {@code test}. The JVM of the tests needs a flag, as
 * every program with Synod does. With Maven:
 * <pre>{@code
 * <plugin>
 *     <artifactId>maven-surefire-plugin</artifactId>
 *     <configuration>
 *         <argLine>--add-opens java.base/jdk.internal.misc=ALL-UNNAMED</argLine>
 *     </configuration>
 * </plugin>
 * }</pre>
 * Each seed is another run, and the same one each time. All this is checked without a word of yours:
 * <ul>
 * <li>The machine is deterministic: instances that get the same commands give the same answers, set the same timers,
 * and have the same digests and snapshots. Clocks, random numbers, and the order of a {@code HashMap} show here.
 * <li>A machine that was restored from a snapshot goes on as the one that wrote it.
 * <li>The machine throws no exception, but for queries, where all instances must do so. Queries change nothing.
 * <li>Each command is applied once, in one order on all members. Its client gets the answer of the machine, once.
 * <li>Clients see one state that moves forward: what is known when a command or query is sent, it finds done.
 * </ul>
 * A run that fails ends with an {@link AssertionError}. It says what is wrong, at which command, on which member, and
 * shows the few commands and faults that are enough for it. Its last line runs the same seed again, step by step:
 * {@code .trace().run(Seeds.of(17))}.
 * <p>
 * If the machine answers queries, add clients that ask: {@link #questions}. Client code of your own runs as a
 * {@link Program}. The machine must not depend on static
 * variables that it changes.
 *
 * @param <M> the state machine.
 */
public final class Simulation<M extends ReplicatedStateMachine>
{
    private static final int MAX_MEMBERS = 9;
    private static final int MAX_PROGRAMS = 100;

    private final Supplier<M> machines;
    private final List<Crowd> submitters = new ArrayList<>();
    private final List<Crowd> askers = new ArrayList<>();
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
     * A simulation of a state machine.
     *
     * @param machines makes a new one, in its first state, at each call. If its class has several constructors, write
     *                 {@code () -> new Bank()} instead of {@code Bank::new}.
     * @param <M>      the state machine.
     * @return with 3 members, 100 commands in each run, and faults; without clients yet.
     */
    public static <M extends ReplicatedStateMachine> Simulation<M> of(final Supplier<M> machines)
    {
        return new Simulation<>(Objects.requireNonNull(machines, "machines must not be null"));
    }

    /**
     * Adds clients that submit commands. Call it again for clients that submit others.
     *
     * @param count  of clients.
     * @param source makes the next command. It must take all chance from the random numbers that it is given: the seed
     *               decides them.
     * @return this.
     */
    public Simulation<M> clients(final int count, final Function<? super Random, byte[]> source)
    {
        submitters.add(new Crowd(count, source));
        return this;
    }

    /**
     * Adds clients that ask the state machine, as {@code OrderedLog.query} does with {@code Consistency.LINEARIZABLE},
     * or with any other: see {@link #anyConsistency}.
     *
     * @param count  of clients.
     * @param source makes the next query, from the random numbers that it is given.
     * @return this.
     */
    public Simulation<M> questions(final int count, final Function<? super Random, byte[]> source)
    {
        askers.add(new Crowd(count, source));
        return this;
    }

    /**
     * Lets clients of {@link #questions} ask with all kinds of {@code Consistency}, as chance will have it: also for
     * the state of any member, and for one that has a certain command.
     *
     * @return this.
     */
    public Simulation<M> anyConsistency()
    {
        hasAnyConsistency = true;
        return this;
    }

    /**
     * Adds clients that run code of yours, which looks at answers and decides what to do next. All of them must come to
     * their end within three minutes of virtual time after the last fault, which comes after some seconds, or after a
     * minute at most.
     *
     * @param count of programs.
     * @param source makes a new program for each process: at the beginning, and again when one has died.
     * @return this.
     */
    public Simulation<M> programs(final int count, final Supplier<? extends Program> source)
    {
        Objects.requireNonNull(source, "source must not be null");
        programs.addAll(Collections.nCopies(inRange("programs", count, MAX_PROGRAMS), source));
        return this;
    }

    /**
     * Adds an invariant. It is checked on each member after each command and timer.
     *
     * @param invariant true as long as the state is right. Must change nothing.
     * @return this.
     */
    public Simulation<M> always(final Predicate<? super M> invariant)
    {
        return always("invariant " + (invariants.size() + 1), invariant);
    }

    /**
     * Adds an invariant with a name.
     *
     * @param name      of the invariant, for the message of a failure.
     * @param invariant true as long as the state is right. Must change nothing.
     * @return this.
     */
    public Simulation<M> always(final String name, final Predicate<? super M> invariant)
    {
        invariants.add(new Invariant<>(name, Objects.requireNonNull(invariant, "invariant must not be null")));
        return this;
    }

    /**
     * Sets the number of members.
     *
     * @param count 1 to 9; 3 if this is not called.
     * @return this.
     */
    public Simulation<M> members(final int count)
    {
        members = inRange("members", count, MAX_MEMBERS);
        return this;
    }

    /**
     * Sets how many commands and queries all clients together send in a run, but for programs.
     *
     * @param count at least 1; 100 if this is not called.
     * @return this.
     */
    public Simulation<M> commands(final int count)
    {
        commands = inRange("commands", count, Integer.MAX_VALUE);
        return this;
    }

    /**
     * Lets nothing fail. There are still snapshots, and messages take their time.
     *
     * @return this.
     */
    public Simulation<M> withoutFaults()
    {
        hasFaults = false;
        return this;
    }

    /**
     * Sets no clocks. Without this, the clock of a member jumps forward now and then, and the replicated time with it:
     * what expires by a timer may expire early. Call it for programs that count on time, as those do that hold a lock
     * for some seconds. Then clocks of members differ by up to 5 ms, and those of programs run at most a sixteenth
     * faster or slower than others.
     *
     * @return this.
     */
    public Simulation<M> steadyClocks()
    {
        hasSteadyClocks = true;
        return this;
    }

    /**
     * Takes backups now and then, and restores the cluster from them, as an operator does who has lost it. What members
     * had acknowledged since the backup is gone then. Only for programs, which must be able to bear that:
     * {@link ProgramHost#restorePhase} helps their checks.
     *
     * @return this.
     */
    public Simulation<M> restores()
    {
        hasRestores = true;
        return this;
    }

    /**
     * Runs seeds on all processors at once. Only for machines, commands and invariants that share nothing that changes,
     * not even a buffer in a static variable.
     *
     * @return this.
     */
    public Simulation<M> parallel()
    {
        isParallel = true;
        return this;
    }

    /**
     * Sets how commands are written in messages. Without this they are shown as text, or as bytes in hexadecimal.
     *
     * @param newText of a command.
     * @return this.
     */
    public Simulation<M> text(final Function<byte[], String> newText)
    {
        text = Objects.requireNonNull(newText, "text must not be null");
        return this;
    }

    /**
     * Prints each run step by step to {@code System.out}. Use it with a single seed. Of a run that fails, only what
     * matters for the failure is printed.
     *
     * @return this.
     */
    public Simulation<M> trace()
    {
        return trace(System.out::println);
    }

    /**
     * As {@link #trace()}.
     *
     * @param newLines gets each line.
     * @return this.
     */
    public Simulation<M> trace(final Consumer<String> newLines)
    {
        lines = newLines;
        return this;
    }

    /**
     * Runs seeds until one fails.
     *
     * @param seeds of the runs.
     * @throws AssertionError if one fails. The message says what to do.
     */
    public void run(final Seeds seeds)
    {
        if (submitters.isEmpty() && programs.isEmpty())
        {
            throw new IllegalStateException(
                "nobody submits commands: call clients(5, random -> ...) or programs(3, ...) before run");
        }
        if (hasRestores && commandsOfEach() > 0)
        {
            throw new IllegalStateException("restores() is for programs only: clients and queries expect that " +
                "nothing acknowledged is lost");
        }
        JvmFlag.check();
        if (!askers.isEmpty())
        {
            checkAnswers(machines.get().getClass());
        }
        final int each = commandsOfEach();
        final LongStream ordered = isParallel && lines == null ? seeds.stream().parallel() : seeds.stream();
        final Optional<SeedTrial<M>> failed =
            ordered.mapToObj(seed -> newTrial(seed, each)).filter(this::fails).findFirst();
        if (failed.isPresent())
        {
            throw failed.get().explain(lines);
        }
    }

    private boolean fails(final SeedTrial<M> trial)
    {
        final boolean isFailed = trial.fails(lines);
        trial.kindsOfFaults().forEach(kind -> faults.merge(kind, 1, Integer::sum));
        return isFailed;
    }

    /**
     * What has failed in all runs so far, on purpose: for tests that say how much their programs have gone through.
     *
     * @return how often each kind of fault has happened.
     */
    public Map<String, Integer> faults()
    {
        return new TreeMap<>(faults);
    }

    /** The default of the interface refuses every query, and whoever tests a machine wants to know. */
    private static void checkAnswers(final Class<?> type)
    {
        final boolean isAnswering = Arrays.stream(type.getMethods()).anyMatch(method ->
            method.getName().equals("onQuery") && method.getDeclaringClass() != ReplicatedStateMachine.class);
        if (!isAnswering)
        {
            throw new IllegalStateException(
                "queries are asked, but " + type.getName() + " answers none: implement onQuery");
        }
    }

    /**
     * Runs one seed, without searching for the smallest run that still fails. For tests of your own checks, which must
     * find a mistake that was made on purpose.
     *
     * @return the first line of what {@link #run} would say; empty if nothing was found.
     */
    public Optional<String> findFailure(final long seed)
    {
        JvmFlag.check();
        final SeedTrial<M> trial = newTrial(seed, commandsOfEach());
        return trial.fails(null) ? Optional.of(trial.failure()) : Optional.empty();
    }

    /** @deprecated use {@link #findFailure}, which returns no null. */
    @Deprecated
    public String failureOf(final long seed)
    {
        return findFailure(seed).orElse(null);
    }

    private int commandsOfEach()
    {
        final int clients = Crowd.size(submitters) + Crowd.size(askers);
        return clients == 0 ? 0 : (commands + clients - 1) / clients;
    }

    private SeedTrial<M> newTrial(final long seed, final int each)
    {
        return new SeedTrial<>(seed,
            new MachineSettings(members, hasFaults, hasSteadyClocks, hasAnyConsistency, hasRestores), machines,
            invariants,
            new Workload(Crowd.draw(submitters, seed, each), Crowd.draw(askers, -seed, each), programs, text));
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
