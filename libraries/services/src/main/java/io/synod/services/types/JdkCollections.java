// SPDX-License-Identifier: Apache-2.0
package io.synod.services.types;

import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.Spliterator;

/** What the collections and maps of the JDK reveal about their behavior. */
public final class JdkCollections
{
    private static final List<String> IMMUTABLES = List.of("java.util.ImmutableCollections$",
        "java.util.Collections$Unmodifiable", "java.util.Collections$Empty", "java.util.Collections$Singleton");

    private JdkCollections()
    {
    }

    public static boolean isImmutable(final Object value)
    {
        return IMMUTABLES.stream().anyMatch(value.getClass().getName()::startsWith);
    }

    /** {@code List.of} and {@code Stream.toList} use the same class, but only the first rejects null. */
    public static boolean rejectsNull(final List<?> list)
    {
        try
        {
            final boolean unused = list.contains(null);
            return false;
        }
        catch (final NullPointerException ex)
        {
            return true;
        }
    }

    @SuppressWarnings("unchecked")
    public static Comparator<Object> comparatorOf(final Object value)
    {
        if (value instanceof PriorityQueue<?> queue)
        {
            return (Comparator<Object>)queue.comparator();
        }
        if (value instanceof SortedSet<?> set)
        {
            return (Comparator<Object>)set.comparator();
        }
        return value instanceof SortedMap<?, ?> map ? (Comparator<Object>)map.comparator() : null;
    }

    public static Collection<?> keysOf(final Object value)
    {
        return value instanceof Map<?, ?> map ? map.keySet() : (Collection<?>)value;
    }

    /** Whether a collection or map iterates in an order that depends only on the operations that have built it. */
    public static boolean hasDefinedOrder(final Object value)
    {
        return value instanceof List || value instanceof Queue || value instanceof SortedSet ||
            value instanceof SortedMap || value instanceof EnumMap || value instanceof EnumSet ||
            keysOf(value).spliterator().hasCharacteristics(Spliterator.ORDERED);
    }
}
