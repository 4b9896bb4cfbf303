// SPDX-License-Identifier: Apache-2.0
package io.synod.services.json;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

import com.fasterxml.jackson.databind.ObjectWriter;

import io.synod.services.types.JdkCollections;

/** Gives the items of hash tables an order that is the same in every JVM. */
public final class CanonicalOrder
{
    /** Encodes an item, or the key of an entry. */
    @FunctionalInterface
    public interface Keys
    {
        byte[] encode(Object key) throws IOException;
    }

    @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
    private record Encoded<T>(byte[] json, T item)
    {
    }

    private CanonicalOrder()
    {
    }

    /** Returns the items of a collection, or the entries of a map, in the order in which to write them. */
    public static Collection<?> itemsOf(final Object value, final ObjectWriter keys) throws IOException
    {
        return JdkCollections.hasDefinedOrder(value) ? itemsOf(value) : sorted(value, keys::writeValueAsBytes);
    }

    private static Collection<?> itemsOf(final Object value)
    {
        return value instanceof Map<?, ?> map ? map.entrySet() : (Collection<?>)value;
    }

    /** Returns the items or entries of a hash table. */
    @SuppressWarnings("EnumOrdinal")
    public static Collection<?> sorted(final Object value, final Keys keys) throws IOException
    {
        final Collection<?> items = itemsOf(value);
        if (items.size() < 2)
        {
            return items;
        }
        final Function<Object, Object> keyOf = item -> value instanceof Map ? ((Map.Entry<?, ?>)item).getKey() : item;
        if (items.stream().map(keyOf).allMatch(Enum.class::isInstance))
        {
            // An EnumSet or EnumMap does not report its order, nor does a view of one.
            return items.stream().sorted(Comparator.comparing(item -> (Enum<?>)keyOf.apply(item),
                Comparator.<Enum<?>, String>comparing(key -> key.getDeclaringClass().getSimpleName())
                    .thenComparingInt(Enum::ordinal))).toList();
        }
        final List<Encoded<Object>> sorted = new ArrayList<>(items.size());
        for (final Object item : items)
        {
            sorted.add(new Encoded<>(keys.encode(keyOf.apply(item)), item));
        }
        sorted.sort((left, right) -> Arrays.compareUnsigned(left.json, right.json));
        return sorted.stream().map(Encoded::item).toList();
    }
}
