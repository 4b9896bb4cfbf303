// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ObjLongConsumer;

import io.synod.simulator.mutant.MutantRunner.Failure;

/**
 * Kills the mutants of one group: each with its stored seed, or else with the first seed that a search finds.
 * <p>
 * A failure counts only if the unpatched code passes the same seed <em>afterward</em>. So state that a mutant leaves in
 * the shared class loader fails that control run, instead of killing other mutants.
 */
final class MutantTrial
{
    private final MutantGroup group;
    private final Map<Mutant, Failure> kills = new HashMap<>();
    private final List<String> problems = new ArrayList<>();

    private MutantTrial(final MutantGroup group)
    {
        this.group = group;
    }

    /** Passes each seed that a search finds to {@code onNewSeed}, with the mutant's key. */
    static MutantTrial run(final MutantGroup group, final SeedFile stored, final ObjLongConsumer<String> onNewSeed)
    {
        final MutantTrial trial = new MutantTrial(group);
        for (final Mutant mutant : group.mutants())
        {
            stored.seedOf(group.keyOf(mutant)).flatMap(seed -> trial.runPatched(mutant, seed, 1))
                .ifPresent(failure -> trial.kills.put(mutant, failure));
        }
        final Map<Long, Boolean> controls = new HashMap<>();
        trial.kills.values().removeIf(kill -> !controls.computeIfAbsent(kill.seed(), trial::passesUnpatched));
        for (final Mutant mutant : group.mutants())
        {
            if (!trial.kills.containsKey(mutant))
            {
                trial.search(mutant).ifPresent(kill -> onNewSeed.accept(group.keyOf(mutant), kill.seed()));
            }
        }
        trial.checkMedian();
        return trial;
    }

    /** Survivors, seeds that fail without a mutant, and a median that is too high. */
    List<String> problems()
    {
        return problems;
    }

    String table()
    {
        final StringBuilder text = new StringBuilder("seed | caught by | rule | mutant\n");
        for (final Mutant mutant : group.mutants())
        {
            final Failure kill = kills.get(mutant);
            text.append(String.format("%5s | %-9s | %-36s | %s%n", kill == null ? "-" : kill.seed(),
                kill == null ? "survived" : kill.invariant(), mutant.rule(), mutant.name()));
        }
        return text.toString();
    }

    private Optional<Failure> search(final Mutant mutant)
    {
        final long end = group.firstSeed() + Integer.getInteger("synod.mutantSeeds", group.seeds());
        Optional<Failure> failure = runPatched(mutant, group.firstSeed(), (int)(end - group.firstSeed()));
        while (failure.isPresent())
        {
            if (passesUnpatched(failure.get().seed()))
            {
                kills.put(mutant, failure.get());
                return failure;
            }
            final long next = failure.get().seed() + 1;
            failure = runPatched(mutant, next, (int)(end - next));
        }
        problems.add("\"" + mutant.name() + "\" survives all seeds below " + end +
            ". Strengthen the simulation or its checks.");
        return Optional.empty();
    }

    private Optional<Failure> runPatched(final Mutant mutant, final long first, final int count)
    {
        try
        {
            return MutantRunner.run(mutant, group.isIsolated(), group.target(), first, count);
        }
        catch (final AssertionError error)
        {
            throw new AssertionError("Mutant \"" + mutant.name() + "\": " + error.getMessage(), error);
        }
    }

    private boolean passesUnpatched(final long seed)
    {
        final Optional<Failure> failure = MutantRunner.runUnpatched(group.target(), seed, 1);
        if (failure.isPresent())
        {
            problems.add("The unpatched code fails seed " + seed + ": " + failure.get().text());
        }
        return failure.isEmpty();
    }

    /** Needs no search: a search would stop at a mutant's killing seed, or earlier. */
    private void checkMedian()
    {
        final long[] needed =
            kills.values().stream().mapToLong(kill -> kill.seed() - group.firstSeed() + 1).sorted().toArray();
        if (needed.length > 0 && needed[needed.length / 2] > group.medianLimit())
        {
            problems.add("The median of the seeds needed is " + needed[needed.length / 2] + ", above " +
                group.medianLimit() + ". Delete the stored seeds to search again, or strengthen the simulation.");
        }
    }
}
