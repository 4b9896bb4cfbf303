// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.harness;

import java.util.ArrayList;
import java.util.List;

import static io.synod.bench.run.harness.Text.format;

/**
 * What may have disturbed a measurement.
 *
 * @param pauseNs    the machine's longest pause, as seen by a thread that only sleeps.
 * @param stolen share of all CPUs' time that the hypervisor gave to other virtual machines.
 * @param others     share of all CPUs' time that other programs used.
 * @param compiling  share of one CPU that the JIT compilers of all processes used.
 * @param rateSpread the difference in rate between the fastest and the slowest quarter of the measurement, as a share
 *     of the mean rate.
 */
public record Conditions(WarmUp warmUp, long pauseNs, double stolen, double others, double compiling, double rateSpread)
{
    private static final double MAX_STOLEN = 0.05;
    private static final double MAX_OTHERS = 0.10;
    private static final double MAX_COMPILING = 0.20;
    private static final double MAX_RATE_SPREAD = 0.30;

    /** The reasons to call the measurement noisy; empty if there are none. */
    public List<String> noise()
    {
        final List<String> reasons = new ArrayList<>();
        addIfAbove(reasons, stolen, MAX_STOLEN, "the host stole %.0f%% of the CPU time");
        addIfAbove(reasons, others, MAX_OTHERS, "other programs used %.0f%% of the CPU time");
        addIfAbove(reasons, compiling, MAX_COMPILING, "the JIT used %.0f%% of a CPU");
        addIfAbove(reasons, rateSpread, MAX_RATE_SPREAD, "the rate varied by %.0f%%");
        return reasons;
    }

    private static void addIfAbove(final List<String> to, final double share, final double limit, final String pattern)
    {
        if (share > limit)
        {
            to.add(format(pattern, 100 * share));
        }
    }

    /** Whether the measurement was noisy, or began before the cluster was warm. */
    public boolean isDisturbed()
    {
        return warmUp.isCutShort() || !noise().isEmpty();
    }

    public String describe()
    {
        return format("warm-up %.0f s", warmUp.seconds()) +
            (warmUp.isCutShort() ? " (limit reached)" : "") +
            (noise().isEmpty() ? "" : "; NOISY: " + String.join(", ", noise()));
    }
}
