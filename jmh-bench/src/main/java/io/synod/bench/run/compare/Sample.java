// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.compare;

import java.util.EnumMap;
import java.util.Map;
import java.util.stream.Collectors;

import io.synod.bench.run.harness.Conditions;
import io.synod.bench.run.harness.Turns;

import static io.synod.bench.run.harness.Text.rounded;

/** What one turn of a {@link RangeRow} has measured. */
record Sample(int round, Map<Figure, Double> figures, Conditions conditions) implements Turns.Outcome
{
    enum Figure
    {
        /** Deliveries at the slowest embedded member, or acknowledgements at a remote client. */
        RATE("rate per second"),
        /** From sending a message to its delivery or acknowledgement at the sender. */
        P50("p50, us"),
        P99("p99, us"),
        /** Of all processes. */
        CPU("CPU, us a message"),
        APPENDS("median, in append latencies"),
        IDLE_CPU("the idle client's CPU, % of a core"),
        SHARED_MEMORY("a member's shared memory under load, MiB");

        final String title;

        Figure(final String title)
        {
            this.title = title;
        }
    }

    Sample
    {
        figures = new EnumMap<>(figures);
    }

    /** NaN if the turn has not measured it. */
    double get(final Figure figure)
    {
        return figures.getOrDefault(figure, Double.NaN);
    }

    @Override
    public double stolen()
    {
        return conditions.stolen();
    }

    /** In the first seconds, the work of the JIT compilers and a rising rate are what is measured, and no noise. */
    Sample asCold()
    {
        return new Sample(
            round, figures, new Conditions(conditions.warmUp(), 0, conditions.stolen(), conditions.others(), 0, 0));
    }

    String describe()
    {
        return figures.keySet().stream().map(figure -> figure.title + ": " + toText(get(figure)) + "; ")
            .collect(Collectors.joining()) + conditions.describe();
    }

    /** A system that delivers nothing has no finite figures. */
    static String toText(final double value)
    {
        return Double.isFinite(value) ? rounded(value, "") : "none";
    }
}
