// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.LongStream;

/** The seeds for which a {@link Simulation} runs. A seed determines everything in its run. */
public final class Seeds
{
    private static final long FRESH_LIMIT = 1_000_000_000L;

    private final long[] seeds;

    private Seeds(final long... seeds)
    {
        if (seeds.length == 0)
        {
            throw new IllegalArgumentException("there must be at least one seed");
        }
        this.seeds = seeds;
    }

    /**
     * Returns the given seeds, for example to reproduce a failure.
     *
     * @param seeds any numbers.
     */
    public static Seeds of(final long... seeds)
    {
        return new Seeds(seeds.clone());
    }

    /** Returns the seeds from 1 to {@code count}, for a build that should run the same tests every time. */
    public static Seeds first(final int count)
    {
        return new Seeds(LongStream.rangeClosed(1, count).toArray());
    }

    /** Returns {@code count} seeds that differ on every call, to find new bugs. Every failure reports its seed. */
    public static Seeds fresh(final int count)
    {
        final long first = ThreadLocalRandom.current().nextLong(1, FRESH_LIMIT);
        return new Seeds(LongStream.range(first, first + count).toArray());
    }

    LongStream stream()
    {
        return LongStream.of(seeds);
    }
}
