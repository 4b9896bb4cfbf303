// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Function;

/** A group of clients whose requests all come from one generator. */
record ClientGroup(int count, Function<? super Random, byte[]> source)
{
    private static final int MAX_CLIENTS = 1000;

    ClientGroup
    {
        Simulation.inRange("clients", count, MAX_CLIENTS);
        Objects.requireNonNull(source, "source must not be null");
    }

    static int size(final List<ClientGroup> groups)
    {
        return groups.stream().mapToInt(ClientGroup::count).sum();
    }

    static List<List<byte[]>> draw(final List<ClientGroup> groups, final long seed, final int each)
    {
        final SplittableRandom seeds = new SplittableRandom(seed);
        final List<List<byte[]>> asked = new ArrayList<>();
        for (final ClientGroup group : groups)
        {
            for (int i = 0; i < group.count; i++)
            {
                final Random random = new Random(seeds.nextLong());
                final List<byte[]> mine = new ArrayList<>();
                for (int k = 0; k < each; k++)
                {
                    mine.add(Objects.requireNonNull(group.source.apply(random),
                        "a command must not be null: return new byte[0] for an empty one").clone());
                }
                asked.add(mine);
            }
        }
        return asked;
    }
}
