// SPDX-License-Identifier: Apache-2.0
package io.synod.services.state;

import java.lang.reflect.Array;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

/** Looks through records, views and immutable collections for an object whose identity a restore keeps. */
final class MutableSearch
{
    /** Earlier results, so that asking for each record of a chain, from its end, takes linear time. */
    private final IdentityHashMap<Object, Boolean> results = new IdentityHashMap<>();
    private final Layout layout;

    MutableSearch(final Layout layout)
    {
        this.layout = layout;
    }

    /** Whether a value is, or holds, a mutable object. */
    boolean findsIn(final Object value)
    {
        final List<Object> pending = new ArrayList<>();
        pending.add(value);
        boolean isFound = false;
        while (!isFound && !pending.isEmpty())
        {
            final Object next = pending.remove(pending.size() - 1);
            isFound = results.containsKey(next) ? results.get(next) : !unpack(next, pending);
        }
        results.put(value, isFound);
        return isFound;
    }

    /** Adds the contents of a value to a list. Returns false instead if the value is mutable. */
    private boolean unpack(final Object value, final List<Object> contents)
    {
        if (Values.isLeaf(value) || (value.getClass().isArray() && Array.getLength(value) == 0))
        {
            return true;
        }
        final Layout.Form form = layout.forms().get(value.getClass());
        final Container kind = Container.of(value);
        if (form != null && form.source().isRecord)
        {
            form.parts().stream().filter(part -> part.field().json() == null)
                .forEach(part -> contents.add(part.field().get(value)));
        }
        else if (kind == null || kind.isMutable())
        {
            return form != null ? form.source().json != null : layout.forms().values().stream()
                .anyMatch(each -> each.source().json != null && each.source().type.isInstance(value));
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
