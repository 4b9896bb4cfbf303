// SPDX-License-Identifier: Apache-2.0
package io.synod.services.state;

import java.lang.reflect.Array;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/** Looks through records, value classes, views and immutable collections for an object with an identity. */
final class MutableSearch
{
    private record Visit(Object owner, Iterator<Object> contents)
    {
    }

    /** Earlier results, so that a chain takes linear time. An object counts as mutable until its visit has ended. */
    private final IdentityHashMap<Object, Boolean> results = new IdentityHashMap<>();
    private final Layout layout;

    MutableSearch(final Layout layout)
    {
        this.layout = layout;
    }

    /** Whether an object belongs to a value class, and holds nothing mutable. */
    boolean isValueObject(final Object object)
    {
        final Layout.Form form = layout.forms().get(object.getClass());
        return form != null && form.isValueClass() && !findsIn(object);
    }

    /** Whether a value is, or holds, a mutable object or a cycle. */
    boolean findsIn(final Object value)
    {
        final Deque<Visit> path = new ArrayDeque<>();
        boolean isFound = enter(value, path);
        while (!isFound && !path.isEmpty())
        {
            if (path.peek().contents.hasNext())
            {
                isFound = enter(path.peek().contents.next(), path);
            }
            else
            {
                results.put(path.pop().owner, false);
            }
        }
        return isFound;
    }

    /** Returns true if a value counts as mutable. Extends the path if that depends on its contents. */
    private boolean enter(final Object value, final Deque<Visit> path)
    {
        final Boolean known = Values.isLeaf(value) ? Boolean.FALSE : results.get(value);
        if (known != null)
        {
            return known;
        }
        final List<Object> contents = new ArrayList<>();
        final boolean isMutable = !unpack(value, contents);
        contents.removeIf(Values::isLeaf);
        if (!contents.isEmpty())
        {
            results.put(value, true);
            path.push(new Visit(value, contents.iterator()));
        }
        return isMutable;
    }

    /** Adds the contents of a value to a list. Returns false instead if the value is mutable. */
    private boolean unpack(final Object value, final List<Object> contents)
    {
        if (value.getClass().isArray() && Array.getLength(value) == 0)
        {
            return true;
        }
        final Layout.Form form = layout.forms().get(value.getClass());
        final Container kind = layout.containerOf(value);
        if (form != null && (form.source().isRecord || form.isValueClass()))
        {
            form.parts().stream().filter(part -> part.field().json() == null)
                .forEach(part -> contents.add(part.field().get(value)));
        }
        else if (kind == null || kind.isMutable())
        {
            final Layout.Form other = layout.find(value);
            return other != null && other.source().hasNoIdentity();
        }
        else if (kind.hasEntries(value))
        {
            contents.addAll(((Map<?, ?>)value).keySet());
            contents.addAll(((Map<?, ?>)value).values());
        }
        else
        {
            contents.addAll(kind.contentsOf(value));
        }
        return true;
    }
}
