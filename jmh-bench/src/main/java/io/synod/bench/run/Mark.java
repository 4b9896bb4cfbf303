// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import java.util.Locale;

import io.synod.bench.load.Load;
import io.synod.bench.system.ClusterSetup.FailOver;

/** A performance target for Synod. Most are ratios to Aeron Cluster in the same run; failover is in milliseconds. */
record Mark(double limit, boolean isLeast, boolean isRatio)
{
    /** The system that the ratios refer to. */
    static final String RIVAL = "aeron-cluster";

    private static final double MAX_OF_P50 = 0.33;
    private static final double MAX_OF_TIME = 0.4;
    private static final double MAX_OF_CPU = 0.35;
    private static final double MIN_OF_RATE = 3;
    private static final double MIN_OF_HEAVY_RATE = 2.5;
    private static final double MAX_MS = 500;
    private static final double MAX_FAST_MS = 80;
    private static final int HEAVY = 1024;

    /** The target for a figure; null if there is none. */
    static Mark of(final Case row, final Metric metric)
    {
        if (row.load().payload() > HEAVY)
        {
            return null;
        }
        final double mostOfP50 = row.load().kind() == Load.Kind.OPEN ? MAX_OF_TIME : MAX_OF_P50;
        final boolean isHeavy = row.isForced() || row.load().payload() >= HEAVY;
        return switch (metric)
        {
            case P50 -> row.isForced() ? null : mostOf(mostOfP50);
            case P99 -> row.isForced() ? null : mostOf(MAX_OF_TIME);
            case RATE -> new Mark(isHeavy ? MIN_OF_HEAVY_RATE : MIN_OF_RATE, true, true);
            case CPU -> isHeavy ? null : mostOf(MAX_OF_CPU);
            case WORST_RECOVERY -> new Mark(row.failOver() == FailOver.FAST ? MAX_FAST_MS : MAX_MS, false, false);
            case RECOVERY, ALLOCATION -> null;
        };
    }

    private static Mark mostOf(final double ratio)
    {
        return new Mark(ratio, false, true);
    }

    /**
     * Whether it is reached, or by how much it is missed. The rival's figure is NaN if it was not measured, and 0 if
     * the rival acknowledged nothing.
     */
    String judge(final double figure, final double rivals)
    {
        final double reached = isRatio ? figure / rivals : figure;
        final String words = (isLeast ? "at least " : "at most ") +
            String.format(Locale.ROOT, isRatio ? "%.2f" : "%.0f ms", limit);
        if (!Double.isFinite(reached))
        {
            return words;
        }
        final double lacking = isLeast ? 1 - reached / limit : reached / limit - 1;
        return words +
            (lacking <= 0 ? ": holds" : String.format(Locale.ROOT, ": **missed by %.0f %%**", 100 * lacking));
    }
}
