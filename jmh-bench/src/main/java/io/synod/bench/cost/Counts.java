// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.cost;

import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A value for each {@link Count}. Those that the map lacks are 0. */
public record Counts(Map<Count, Double> values)
{
    public static Counts of(final ToDoubleFunction<Count> value)
    {
        return new Counts(Stream.of(Count.values()).collect(Collectors.toMap(count -> count, value::applyAsDouble)));
    }

    public double get(final Count count)
    {
        return values.getOrDefault(count, 0.0);
    }

    public Counts plus(final Counts other)
    {
        return of(count -> get(count) + other.get(count));
    }

    public Counts minus(final Counts other)
    {
        return of(count -> get(count) - other.get(count));
    }

    public Counts per(final long commands)
    {
        return of(count -> get(count) / commands);
    }
}
