// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

import io.synod.annotation.Internal;

/**
 * Removes planned faults while the same invariant still breaks (Zeller, Hildebrandt: "Simplifying and Isolating
 * Failure-Inducing Input", 2002). The result is a minimal schedule for debugging.
 */
@Internal
public final class Shrinker
{
    private final Predicate<Set<Integer>> stillFails;
    private int runsLeft;

    private Shrinker(final Predicate<Set<Integer>> stillFails, final int maxRuns)
    {
        this.stillFails = stillFails;
        this.runsLeft = maxRuns;
    }

    /**
     * Shrinks a run that has failed with all its faults, in up to {@code maxRuns} runs. Returns the numbers of the
     * faults that are enough to break the same invariant; empty if it needs none.
     */
    public static List<Integer> shrink(final SimReport failed, final int maxRuns)
    {
        final SimOptions options = SimOptions.draw(failed.seed());
        final List<Integer> all = FaultPlan.draw(options, number -> true).stream().map(Fault::number).sorted().toList();
        return shrink(all, maxRuns, numbers ->
        {
            final SimReport report = SimRun.run(options, numbers::contains, null);
            return report.isFailure() && failed.invariant().equals(report.invariant());
        });
    }

    /**
     * Shrinks a set of numbers that fails, in up to {@code maxRuns} attempts. Returns a failing subset in the original
     * order. Unless the attempts ran out, removing any one of its numbers makes the failure disappear.
     */
    public static List<Integer> shrink(
        final List<Integer> all, final int maxRuns, final Predicate<Set<Integer>> stillFails)
    {
        return new Shrinker(stillFails, maxRuns).shrink(all);
    }

    private List<Integer> shrink(final List<Integer> all)
    {
        List<Integer> kept = all;
        int chunk = Math.max(1, kept.size() / 2);
        while (runsLeft > 0 && !kept.isEmpty())
        {
            final List<Integer> smaller = withoutOneChunk(kept, chunk);
            if (smaller.size() < kept.size())
            {
                kept = smaller;
                chunk = Math.min(chunk, Math.max(1, kept.size() / 2));
            }
            else if (chunk == 1)
            {
                break;
            }
            else
            {
                chunk = (chunk + 1) / 2;
            }
        }
        return kept;
    }

    private List<Integer> withoutOneChunk(final List<Integer> kept, final int chunk)
    {
        for (int from = 0; from < kept.size() && runsLeft > 0; from += chunk)
        {
            final List<Integer> candidate = new ArrayList<>(kept.subList(0, from));
            candidate.addAll(kept.subList(Math.min(from + chunk, kept.size()), kept.size()));
            runsLeft--;
            if (stillFails.test(new HashSet<>(candidate)))
            {
                return candidate;
            }
        }
        return kept;
    }
}
