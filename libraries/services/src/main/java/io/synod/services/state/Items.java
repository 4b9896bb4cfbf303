// SPDX-License-Identifier: Apache-2.0
package io.synod.services.state;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/** The items of a container, in an order that is the same on all members. */
final class Items
{
    private record Sortable(Comparable<Object> key, Object content)
    {
    }

    final int count;

    private final Iterator<?> contents;
    private final boolean hasEntries;
    private Map.Entry<?, ?> entry;

    Items(final Container kind, final Object container, final Layout layout)
    {
        hasEntries = kind.hasEntries(container);
        final Collection<?> all = kind.contentsOf(container);
        count = hasEntries ? 2 * all.size() : all.size();
        contents = all.size() > 1 && kind.isUnordered(container) ? sorted(all, layout) : all.iterator();
    }

    Object next()
    {
        if (!hasEntries)
        {
            return contents.next();
        }
        final Map.Entry<?, ?> started = entry;
        entry = started == null ? (Map.Entry<?, ?>)contents.next() : null;
        return started == null ? entry.getKey() : started.getValue();
    }

    private Object keyOf(final Object content)
    {
        return hasEntries ? ((Map.Entry<?, ?>)content).getKey() : content;
    }

    @SuppressWarnings("unchecked")
    private Iterator<?> sorted(final Collection<?> all, final Layout layout)
    {
        final boolean isNatural = all.stream().map(this::keyOf)
            .allMatch(key -> key instanceof String || key instanceof Long || key instanceof Integer);
        final List<Sortable> sorted = new ArrayList<>(all.size());
        for (final Object content : all)
        {
            final Object key = isNatural ? keyOf(content) : GraphWriter.sortKeyOf(keyOf(content), layout);
            sorted.add(new Sortable((Comparable<Object>)key, content));
        }
        sorted.sort((left, right) -> left.key.compareTo(right.key));
        for (int i = 1; i < sorted.size(); i++)
        {
            if (sorted.get(i - 1).key.compareTo(sorted.get(i).key) == 0)
            {
                throw new StateException("it holds a hash table whose keys look alike, so that members cannot " +
                    "agree on their order: use a LinkedHashSet or LinkedHashMap");
            }
        }
        return sorted.stream().map(Sortable::content).iterator();
    }
}
