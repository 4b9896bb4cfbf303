// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.compare;

import java.util.ArrayList;
import java.util.List;

import io.synod.bench.floor.Floor;
import io.synod.bench.run.compare.Sample.Figure;
import io.synod.bench.run.harness.Build;
import io.synod.bench.run.harness.Interval;

/**
 * A performance target of a {@link RangeRow}. The bound is the lowest rate, or the highest value of another figure.
 *
 * @param other the contender by whose figure Synod's is divided, or one of this class's constants.
 */
record RangeTarget(Figure figure, String other, double bound)
{
    /** The figure itself counts, and no ratio. */
    static final String NOTHING = "";
    /** Synod with credentials is compared with the same release without them. */
    static final String NO_CREDENTIALS = "no credentials";

    static List<RangeTarget> of(final RangeRow row)
    {
        final List<RangeTarget> targets = new ArrayList<>(switch (row.toString())
        {
            case "written-1-warm" -> List.of(rate(Build.EMBEDDED_RIVAL, 0.8));
            case "written-30-warm", "written-300-cold", "fsync-300-warm" -> List.of(rate(Build.EMBEDDED_RIVAL, 1));
            case "written-300-warm" -> List.of(rate(Build.EMBEDDED_RIVAL, 2));
            case "written-single-warm" -> List.of(new RangeTarget(Figure.P50, Build.EMBEDDED_RIVAL, 1.5));
            case "remote-1-warm" ->
                List.of(new RangeTarget(Figure.P50, Floor.NAME, 1.3), new RangeTarget(Figure.P50, Build.RIVAL, 0.7));
            case "remote-4000-warm" -> List.of(rate(Build.RIVAL, 5));
            case "remote-listener-warm" -> List.of(new RangeTarget(Figure.APPENDS, NOTHING, 3));
            case "remote-idle-cold" -> List.of(
                new RangeTarget(Figure.IDLE_CPU, NOTHING, 5), new RangeTarget(Figure.SHARED_MEMORY, NOTHING, 100));
            default -> List.<RangeTarget>of();
        });
        if (row.kind() == RangeRow.Kind.LOAD && row.period() == RangeRow.Period.WARM)
        {
            if (row.setup() == RangeRow.Setup.FSYNC)
            {
                targets.add(rate(Build.JRAFT, 2));
            }
            if (row.setup() != RangeRow.Setup.WRITTEN)
            {
                targets.add(rate(NO_CREDENTIALS, 0.85));
            }
        }
        return targets;
    }

    private static RangeTarget rate(final String other, final double bound)
    {
        return new RangeTarget(Figure.RATE, other, bound);
    }

    String verdict(final Interval measured)
    {
        if (Double.isNaN(measured.mean()))
        {
            return "**not measured**";
        }
        return figure == Figure.RATE ? Targets.atLeast(measured, bound) : Targets.atMost(measured, bound);
    }
}
