// SPDX-License-Identifier: Apache-2.0
package io.synod.services.json;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;

import com.fasterxml.jackson.databind.ObjectWriter;

/** Gives the items of hash tables an order that is the same in every JVM. */
final class CanonicalOrder
{
    private record Encoded<T>(byte[] json, T item)
    {
    }

    private CanonicalOrder()
    {
    }

    /**
     * Returns the items of a collection, or the entries of a map, in the order in which to write them.
     *
     * @param keys encodes an item, or the key of an entry.
     */
    static Collection<?> itemsOf(final Object value, final ObjectWriter keys) throws IOException
    {
        final Collection<?> items = value instanceof Map<?, ?> map ? map.entrySet() : (Collection<?>)value;
        if (items.size() < 2 || CollectionKind.hasDefinedOrder(value))
        {
            return items;
        }
        final List<Encoded<Object>> sorted = new ArrayList<>(items.size());
        for (final Object item : items)
        {
            final Object key = value instanceof Map ? ((Map.Entry<?, ?>)item).getKey() : item;
            sorted.add(new Encoded<>(keys.writeValueAsBytes(key), item));
        }
        sorted.sort((left, right) -> Arrays.compareUnsigned(left.json, right.json));
        return sorted.stream().map(Encoded::item).toList();
    }
}
