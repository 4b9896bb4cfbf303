// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.run;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

import io.synod.simulator.cluster.SimReport;
import io.synod.simulator.plan.Fault;
import io.synod.simulator.plan.FaultPlan;
import io.synod.simulator.plan.SimOptions;

/**
 * Minimizes a failing run by removing planned faults for as long as the same invariant still breaks (Zeller,
 * Hildebrandt: "Simplifying and Isolating Failure-Inducing Input", 2002). The result is a minimal schedule for
 * debugging.
 */
public final class Shrinker
{
    private Shrinker()
    {
    }

    /**
     * Minimizes a run that failed with its full fault plan, using up to {@code maxRuns} reruns. Returns the numbers of
     * the faults that are enough to break the same invariant; empty if it breaks without faults.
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
     * Returns a subset of {@code all}, in the original order, for which {@code stillFails} is true. Makes up to {@code
     * maxRuns} attempts. Unless they run out, removing any one number from the result makes the failure disappear.
     */
    public static List<Integer> shrink(
        final List<Integer> all, final int maxRuns, final Predicate<Set<Integer>> stillFails)
    {
        List<Integer> kept = all;
        int chunk = Math.max(1, kept.size() / 2);
        int from = 0;
        for (int run = 0; run < maxRuns && from < kept.size(); run++)
        {
            final List<Integer> candidate = new ArrayList<>(kept);
            candidate.subList(from, Math.min(from + chunk, kept.size())).clear();
            from += chunk;
            if (stillFails.test(new HashSet<>(candidate)))
            {
                kept = candidate;
                chunk = Math.min(chunk, Math.max(1, kept.size() / 2));
                from = 0;
            }
            else if (from >= kept.size() && chunk > 1)
            {
                // No chunk of this size can be left out.
                chunk = (chunk + 1) / 2;
                from = 0;
            }
        }
        return kept;
    }
}
