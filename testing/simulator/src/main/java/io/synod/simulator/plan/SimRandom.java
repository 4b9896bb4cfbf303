// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.plan;

import java.util.List;
import java.util.SplittableRandom;

/** A named random number generator derived from a run's seed. Generators with different names are independent. */
public final class SimRandom
{
    private final SplittableRandom random;

    public SimRandom(final long seed, final String name)
    {
        random = new SplittableRandom(seed * 0x9e3779b97f4a7c15L + name.hashCode());
    }

    public boolean chance(final double probability)
    {
        return probability > 0 && random.nextDouble() < probability;
    }

    /** A number in {@code [from, through]}. */
    public int between(final int from, final int through)
    {
        return from + random.nextInt(through - from + 1);
    }

    public long between(final long from, final long through)
    {
        return from + random.nextLong(through - from + 1);
    }

    public double between(final double from, final double limit)
    {
        return from + random.nextDouble() * (limit - from);
    }

    public int pick(final int... choices)
    {
        return choices[random.nextInt(choices.length)];
    }

    public <T> T pick(final List<T> choices)
    {
        return choices.get(random.nextInt(choices.size()));
    }

    public long exponential(final long meanNs)
    {
        return (long)(-StrictMath.log1p(-random.nextDouble()) * meanNs);
    }

    public long nextLong()
    {
        return random.nextLong();
    }
}
