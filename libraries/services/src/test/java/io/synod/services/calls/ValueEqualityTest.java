// SPDX-License-Identifier: Apache-2.0
package io.synod.services.calls;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

import org.junit.jupiter.api.Test;

import io.synod.services.types.Shapes;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Logs were written with these verdicts, so a replay needs the same. The verification of snapshots has others. */
class ValueEqualityTest
{
    private static final int MAX_DEPTH = 200;

    private static boolean holds(final Object sent, final Object received)
    {
        return ValueEquality.holds(Shapes.withoutAdapters(), sent, received);
    }

    private static Object nestedLists(final int depth)
    {
        return depth == 1 ? new ArrayList<>() : List.of(nestedLists(depth - 1));
    }

    private static Object nestedArrays(final int depth)
    {
        return depth == 1 ? new Object[0] : new Object[] {nestedArrays(depth - 1)};
    }

    @Test
    @SuppressWarnings("JdkObsolete")
    void theClassOfACollectionDoesNotCountButItsOrderDoes()
    {
        assertTrue(holds(new LinkedList<>(List.of(1, 2)), new ArrayList<>(List.of(1, 2))));
        assertFalse(holds(new LinkedHashSet<>(List.of(1, 2)), new LinkedHashSet<>(List.of(2, 1))));
        assertFalse(holds(new TreeSet<Integer>(Comparator.reverseOrder()), new TreeSet<Integer>()));
    }

    @Test
    void aSharedObjectMayArriveAsTwo()
    {
        final List<Integer> shared = new ArrayList<>();
        assertTrue(holds(List.of(shared, shared), List.of(new ArrayList<>(), new ArrayList<>())));
    }

    @Test
    void aHashTableIsComparedByItsEquals()
    {
        assertTrue(holds(new HashSet<>(Set.of(1, 2)), new TreeSet<>(Set.of(1, 2))));
        final Object array = new int[] {1};
        final Object copy = new int[] {1};
        assertFalse(holds(new HashSet<>(Set.of(array)), new HashSet<>(Set.of(copy))));
    }

    @Test
    void aDeepValueDiffersAndAnArrayCountsTwice()
    {
        assertTrue(holds(nestedLists(MAX_DEPTH), nestedLists(MAX_DEPTH)));
        assertFalse(holds(nestedLists(MAX_DEPTH + 1), nestedLists(MAX_DEPTH + 1)));
        assertTrue(holds(nestedArrays(MAX_DEPTH / 2), nestedArrays(MAX_DEPTH / 2)));
        assertFalse(holds(nestedArrays(MAX_DEPTH / 2 + 1), nestedArrays(MAX_DEPTH / 2 + 1)));
    }
}
