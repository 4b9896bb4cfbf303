// SPDX-License-Identifier: Apache-2.0
package io.synod.soak;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import io.synod.soak.procedures.Procedure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class PlanTest
{
    private static final int ROUND = Procedure.all().size() - 1;

    private static List<String> take(final Plan plan, final int count)
    {
        return Stream.generate(plan::next).limit(count).map(Procedure::name).toList();
    }

    @Test
    void beginsWithTheRequiredProceduresAndThenHasEachOncePerRound()
    {
        final Plan plan = new Plan(1, "upgrade,drop-part");
        assertTrue(plan.hasUpgrade());
        assertEquals(List.of("upgrade", "drop-part"), take(plan, 2));
        assertFalse(plan.hasRequired());
        for (int round = 0; round < 2; round++)
        {
            final Set<String> names = Set.copyOf(take(plan, ROUND));
            assertEquals(ROUND, names.size());
            assertFalse(names.contains("upgrade"));
        }
    }

    @Test
    void theSeedDecidesTheOrder()
    {
        assertEquals(take(new Plan(1, ""), ROUND), take(new Plan(1, ""), ROUND));
        assertNotEquals(take(new Plan(1, ""), ROUND), take(new Plan(2, ""), ROUND));
    }

    @Test
    void aPartIsShuffledButBeginsWithItsUpgrade()
    {
        final List<String> names = List.of("split", "restore", "upgrade", "recover", "drop-part", "kill-member");
        final List<String> order = take(Plan.shuffled(1, names), names.size());
        assertEquals("upgrade", order.get(0));
        assertEquals(Set.copyOf(names), Set.copyOf(order));
        assertNotEquals(order, take(Plan.shuffled(2, names), names.size()));
    }

    @Test
    void rejectsAnUnknownName()
    {
        assertThrows(IllegalArgumentException.class, () -> new Plan(1, "restore,rstore"));
    }
}
