// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.run;

import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class ShrinkerTest
{
    private static final List<Integer> ALL = IntStream.range(0, 100).boxed().toList();

    @Test
    void findsTheFaultsThatAreEnoughTogether()
    {
        assertEquals(List.of(3, 17, 90), Shrinker.shrink(ALL, 1000, kept -> kept.containsAll(Set.of(3, 17, 90))));
    }

    @Test
    void leavesNothingWhenNoFaultIsNeeded()
    {
        assertEquals(List.of(), Shrinker.shrink(ALL, 1000, kept -> true));
    }

    @Test
    void keepsWhatIsEnoughWhenTriesRunOut()
    {
        final List<Integer> kept = Shrinker.shrink(ALL, 3, numbers -> numbers.contains(3) && numbers.contains(90));
        assertTrue(kept.contains(3) && kept.contains(90));
    }
}
