// SPDX-License-Identifier: Apache-2.0
package io.synod.services.types;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import com.fasterxml.jackson.databind.JavaType;

/** The parts of a multimap are lists: its keys, and the keys and the values of its entries. */
final class Multimaps implements Rule
{
    private static final Object PLACEHOLDER = new Object();

    private final Method asMap;
    private final Method entries;
    private final Method clear;
    private final Method put;

    Multimaps(final Class<?> type)
    {
        asMap = Conventions.method(type, "asMap");
        entries = Conventions.method(type, "entries");
        clear = Conventions.method(type, "clear");
        put = Conventions.method(type, "put", Object.class, Object.class);
    }

    @Override
    public List<JavaType> parts(final JavaType declared)
    {
        return IntStream.of(0, 0, 1).mapToObj(declared::containedTypeOrUnknown).map(Conventions::listOf).toList();
    }

    @SuppressWarnings("unchecked")
    private Map<Object, Collection<Object>> mapOf(final Object multimap)
    {
        return (Map<Object, Collection<Object>>)Conventions.call(asMap, multimap);
    }

    @Override
    public List<Object> split(final Object value)
    {
        final Map<Object, Collection<Object>> map = mapOf(value);
        if (!IterationOrder.isLinkedOrSorted(value.getClass()) &&
            !(IterationOrder.isDefined(map) && map.values().stream().allMatch(IterationOrder::isDefined)))
        {
            throw new IllegalArgumentException("its iteration order can differ between members: use a linked or " +
                "sorted multimap, such as LinkedListMultimap");
        }
        final List<Object> keys = new ArrayList<>();
        final List<Object> values = new ArrayList<>();
        for (final Object entry : (Collection<?>)Conventions.call(entries, value))
        {
            keys.add(((Map.Entry<?, ?>)entry).getKey());
            values.add(((Map.Entry<?, ?>)entry).getValue());
        }
        return List.of(new ArrayList<>(map.keySet()), keys, values);
    }

    @Override
    public boolean refills()
    {
        return true;
    }

    @Override
    public Object join(final Object target, final List<Object> parts)
    {
        final List<?> order = (List<?>)parts.get(0);
        fill(target, List.of(), parts);
        if (!order.equals(new ArrayList<>(mapOf(target).keySet())))
        {
            // A key keeps its place when its first entry is removed.
            fill(target, order, parts);
            order.forEach(key -> mapOf(target).get(key).remove(PLACEHOLDER));
        }
        return target;
    }

    private void fill(final Object target, final List<?> reserved, final List<Object> parts)
    {
        Conventions.call(clear, target);
        reserved.forEach(key -> Conventions.call(put, target, key, PLACEHOLDER));
        final Iterator<?> values = ((List<?>)parts.get(2)).iterator();
        ((List<?>)parts.get(1)).forEach(key -> Conventions.call(put, target, key, values.next()));
    }
}
