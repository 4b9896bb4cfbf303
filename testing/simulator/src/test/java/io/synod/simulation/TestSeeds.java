// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.util.stream.LongStream;

/** Seeds for simulations that must pass with any seed. They start at 1, or at {@code -Dsynod.seed}. */
public final class TestSeeds
{
    private TestSeeds()
    {
    }

    public static long[] numbers(final int count)
    {
        final long first = Long.getLong("synod.seed", 1);
        return LongStream.range(first, first + count).toArray();
    }

    public static Seeds first(final int count)
    {
        return Seeds.of(numbers(count));
    }
}
