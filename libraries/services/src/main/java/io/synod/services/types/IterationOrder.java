// SPDX-License-Identifier: Apache-2.0
package io.synod.services.types;

import java.util.Collection;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.Spliterator;

/** Tells the collections that a restore keeps in order from hash tables, whose order depends on their history. */
public final class IterationOrder
{
    /** Follows the name of a hash table's class in a message. */
    public static final String REFUSAL = ", whose iteration order can differ between members: " +
        "use a linked or sorted class, such as LinkedHashMap, TreeMap, LinkedHashSet or TreeSet";

    private IterationOrder()
    {
    }

    /** Whether a collection or map iterates in an order that depends only on the operations that have built it. */
    public static boolean isDefined(final Object value)
    {
        if (value instanceof List || value instanceof Queue || value instanceof SortedSet ||
            value instanceof SortedMap || value instanceof EnumMap || value instanceof EnumSet)
        {
            return true;
        }
        final Collection<?> keys = value instanceof Map<?, ?> map ? map.keySet() : (Collection<?>)value;
        return keys.spliterator().hasCharacteristics(Spliterator.ORDERED) || isLinkedOrSorted(value.getClass());
    }

    /** Libraries often inherit a spliterator that does not report their order. */
    static boolean isLinkedOrSorted(final Class<?> type)
    {
        return !Shapes.isOfJdk(type) &&
            (type.getSimpleName().contains("Linked") || Conventions.method(type, "comparator") != null);
    }
}
