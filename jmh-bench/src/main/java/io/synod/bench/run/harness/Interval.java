// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.harness;

import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;

import org.openjdk.jmh.util.ListStatistics;

import static io.synod.bench.run.harness.Text.format;

/**
 * A geometric mean with its 95% confidence interval, from Student's t distribution of the logarithms. The bounds are
 * NaN for fewer than three samples.
 */
public record Interval(double mean, double low, double high)
{
    private static final double CONFIDENCE = 0.95;

    /** All is NaN unless every sample is positive and finite. Dropping the others would hide a system's worst turns. */
    public static Interval of(final DoubleStream samples)
    {
        final ListStatistics logarithms = new ListStatistics(samples.map(Math::log).toArray());
        if (!Double.isFinite(logarithms.getMean()))
        {
            return new Interval(Double.NaN, Double.NaN, Double.NaN);
        }
        final double[] bounds = logarithms.getConfidenceIntervalAt(CONFIDENCE);
        return new Interval(Math.exp(logarithms.getMean()), Math.exp(bounds[0]), Math.exp(bounds[1]));
    }

    /** Divides the figures of the same round, so that a slow period, which affects both, cancels out. */
    public static <T extends Turns.Outcome> Interval ofRatio(
        final List<T> dividends, final List<T> divisors, final ToDoubleFunction<T> figure)
    {
        return of(dividends.stream().flatMapToDouble(dividend ->
            divisors.stream().filter(divisor -> divisor.round() == dividend.round())
                .mapToDouble(divisor -> figure.applyAsDouble(dividend) / figure.applyAsDouble(divisor))));
    }

    /** A figure without bounds. */
    public static Interval at(final double value)
    {
        return new Interval(value, Double.NaN, Double.NaN);
    }

    public boolean contains(final double value)
    {
        return low <= value && value <= high;
    }

    /** Empty if there is no mean. */
    public String describe()
    {
        if (Double.isNaN(mean))
        {
            return "";
        }
        return format("%.2f", mean) +
            (Double.isNaN(low) ? "" : format(" (%.2f to %.2f, %.0f%% wide)", low, high, 100 * (high - low) / mean));
    }
}
