// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.IntPredicate;

import org.agrona.BitUtil;

import io.synod.ReplicatedStateMachine;
import io.synod.simulator.plan.Fault;
import io.synod.simulator.plan.MachinePlan;
import io.synod.simulator.plan.MachineSettings;
import io.synod.simulator.run.MachineRun;
import io.synod.simulator.run.Shrinker;

/** Runs one seed. If it fails, reruns it without the faults and commands that do not contribute to the failure. */
final class SeedTrial<M extends ReplicatedStateMachine>
{
    private static final int MAX_RUNS = 300;
    private static final int MAX_LINES = 40;
    /** The initial limit on the length of programs' commands. If one is longer, the run repeats with a higher limit. */
    private static final int FIRST_LONGEST = 256;

    private final long seed;
    private final MachineSettings settings;
    private final Code<M> code;
    /** Null for a run without an upgrade. */
    private final Upgrade<M> upgrade;
    private final Workload workload;
    private final List<Integer> faults;
    /**
     * The faults and commands that occurred in the last run, each identified by a number. The faults have the lowest
     * numbers, and the commands follow.
     */
    private final Set<Integer> happened = new TreeSet<>();
    /** The maximum command length. The log's capacity grows with this limit, so it is kept low to cause truncations. */
    private int longest;
    private Failure failure;
    private Reference<M> passed;

    SeedTrial(
        final long seed,
        final MachineSettings settings,
        final Code<M> code,
        final Upgrade<M> upgrade,
        final Workload workload)
    {
        this.seed = seed;
        this.settings = settings;
        this.code = code;
        this.upgrade = upgrade;
        this.workload = workload;
        longest = workload.programs().isEmpty() ? workload.longest() : Math.max(FIRST_LONGEST, workload.longest());
        faults = plan(workload).faults().stream().map(Fault::number).distinct().toList();
    }

    private MachinePlan plan(final Workload kept)
    {
        return new MachinePlan(
            seed, settings, longest, kept.commands(), kept.queries(), kept.programs().size());
    }

    /** Runs the seed, and returns whether it fails. A passing run sends its trace to {@code lines}, if not null. */
    boolean fails(final Consumer<String> lines)
    {
        final List<String> trace = new ArrayList<>();
        failure = run(number -> true, lines == null ? null : trace);
        if (failure == null && lines != null)
        {
            trace.forEach(lines);
        }
        return failure != null;
    }

    /**
     * Runs with only the faults and commands that {@code isKept} selects. Returns the failure, or null. Adds the trace
     * to {@code trace}, unless that is null.
     */
    Failure run(final IntPredicate isKept, final List<String> trace)
    {
        happened.clear();
        if (trace != null)
        {
            trace.clear();
        }
        final Workload kept = workload.keep(number -> isKept.test(faults.size() + number));
        final Judge<M> judge = new Judge<>(code, upgrade, kept, longest, trace == null ? null : trace::add,
            fault -> happened.add(faults.indexOf(fault)), name -> onAsked(kept, name));
        try
        {
            final MachineRun run = new MachineRun(plan(kept), judge, number -> isKept.test(faults.indexOf(number)));
            judge.clock(run::nowNs);
            run.run();
            judge.clients.checkEnd();
            passed = judge.reference(false);
            return null;
        }
        catch (final LongCommand found)
        {
            longest = BitUtil.findNextPositivePowerOfTwo(found.length);
            return run(isKept, trace);
        }
        catch (final Throwable thrown)
        {
            return judge.failureOf(thrown);
        }
    }

    /**
     * Records that a request was sent, so that shrinking a failure can try to omit it. Requests of programs are not
     * recorded: they are not generated in advance, so they cannot be omitted.
     */
    private void onAsked(final Workload kept, final Name name)
    {
        if (kept.programOf(name.client()) <= 0)
        {
            happened.add(faults.size() + kept.indexOf(name));
        }
    }

    /** Passes on the log of a run that has not failed. */
    void addTo(final OtherJvm otherJvm)
    {
        if (failure == null)
        {
            otherJvm.add(seed, passed);
        }
    }

    List<String> kindsOfFaults()
    {
        final Set<Integer> counted = new TreeSet<>();
        // Follow-up events, such as the healing of a cut link, share the fault's number. Count them once.
        return plan(workload).faults().stream()
            .filter(fault -> happened.contains(faults.indexOf(fault.number())) && counted.add(fault.number()))
            .map(fault -> fault.kind().name()).toList();
    }

    String failure()
    {
        return failure.getMessage();
    }

    /**
     * Shrinks the failure to the faults and commands that cause it, and returns an error with the full report. If
     * {@code lines} is not null, it receives the trace of the shrunk run.
     */
    AssertionError explain(final Consumer<String> lines)
    {
        final List<Integer> all = List.copyOf(happened);
        final List<Integer> enough =
            Shrinker.shrink(all, MAX_RUNS, numbers -> failure.isSame(run(numbers::contains, null)));
        final List<String> trace = new ArrayList<>();
        final Failure smallest = run(enough::contains, trace);
        final StringBuilder text = new StringBuilder();
        if (failure.isSame(smallest))
        {
            final long faultsKept = enough.stream().filter(number -> number < faults.size()).count();
            text.append(smallest.getMessage())
                .append("\nMinimal reproduction: ")
                .append(workload.size() == 0 ? "" :
                    enough.size() - faultsKept + " of " + workload.size() + " commands, ")
                .append(faultsKept).append(" of ").append(faults.size()).append(" faults. The last events:");
            trace.subList(Math.max(0, trace.size() - MAX_LINES), trace.size())
                .forEach(line -> text.append("\n  ").append(line));
        }
        else
        {
            text.append(failure.getMessage())
                .append("\nThe failure did not recur with the same seed: the state depends on more than the commands.");
        }
        if (lines != null)
        {
            trace.forEach(lines);
        }
        text.append("\nTo replay it with a full trace: .trace().run(Seeds.of(").append(seed).append("))");
        return new AssertionError(text.toString(), failure.getCause());
    }
}
