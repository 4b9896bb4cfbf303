// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.harness;

import java.util.List;
import java.util.function.ToDoubleFunction;

/** The median of a figure over samples. */
public final class Median
{
    private Median()
    {
    }

    /** Returns NaN if there are no samples. */
    public static <T> double of(final List<T> samples, final ToDoubleFunction<T> figure)
    {
        final double[] sorted = samples.stream().mapToDouble(figure).sorted().toArray();
        return sorted.length == 0 ? Double.NaN : (sorted[sorted.length / 2] + sorted[(sorted.length - 1) / 2]) / 2;
    }
}
