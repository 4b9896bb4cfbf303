// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Runs mutants, two at a time, each until a seed finds it. */
final class MutantTrial
{
    private static final int MUTANTS_AT_ONCE = 2;

    private final List<Mutant> mutants;
    private final List<MutantRunner.Result> results;

    private MutantTrial(final List<Mutant> mutants, final List<MutantRunner.Result> results)
    {
        this.mutants = mutants;
        this.results = results;
    }

    /** Runs up to {@code seeds} seeds for each mutant. */
    static MutantTrial run(final MutantRunner runner, final List<Mutant> mutants, final int seeds)
        throws InterruptedException
    {
        return run(runner, mutants, seeds, Long.MAX_VALUE);
    }

    /** Gives up on a mutant after {@code limitNs}. It is then {@linkplain #undecided undecided}, and no survivor. */
    static MutantTrial run(final MutantRunner runner, final List<Mutant> mutants, final int seeds, final long limitNs)
        throws InterruptedException
    {
        final ExecutorService executor = Executors.newFixedThreadPool(MUTANTS_AT_ONCE);
        try
        {
            final List<Future<MutantRunner.Result>> futures = new ArrayList<>();
            mutants.forEach(mutant -> futures.add(executor.submit(() ->
            {
                final long startNs = System.nanoTime();
                return runner.run(mutant, mutant.seed(), seeds, () -> System.nanoTime() - startNs > limitNs);
            })));
            final List<MutantRunner.Result> results = new ArrayList<>();
            for (final Future<MutantRunner.Result> future : futures)
            {
                results.add(future.get());
            }
            return new MutantTrial(mutants, results);
        }
        catch (final ExecutionException e)
        {
            throw new AssertionError(e.getCause().getMessage(), e.getCause());
        }
        finally
        {
            executor.shutdownNow();
        }
    }

    List<String> survivors()
    {
        return namesWith(result -> !result.isKilled() && !result.equals(MutantRunner.OUT_OF_TIME));
    }

    List<String> undecided()
    {
        return namesWith(MutantRunner.OUT_OF_TIME::equals);
    }

    private List<String> namesWith(final Predicate<MutantRunner.Result> outcome)
    {
        return IntStream.range(0, mutants.size())
            .filter(i -> outcome.test(results.get(i)))
            .mapToObj(i -> mutants.get(i).name())
            .toList();
    }

    int medianSeeds()
    {
        final int[] sorted = results.stream().mapToInt(MutantRunner.Result::seedsNeeded).sorted().toArray();
        return sorted[sorted.length / 2];
    }

    String table()
    {
        final StringBuilder text = new StringBuilder("seeds | caught by | rule | mutant\n");
        for (int i = 0; i < mutants.size(); i++)
        {
            final MutantRunner.Result result = results.get(i);
            text.append(String.format("%5s | %-9s | %-36s | %s%n",
                result.isKilled() ? Integer.toString(result.seedsNeeded()) : "-",
                result.isKilled() ? result.invariant() : Objects.requireNonNullElse(result.failure(), "survived"),
                mutants.get(i).rule(),
                mutants.get(i).name()));
        }
        return text.append("median ").append(medianSeeds()).append(" of ").append(results.size()).toString();
    }
}
