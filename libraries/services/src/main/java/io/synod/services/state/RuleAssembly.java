// SPDX-License-Identifier: Apache-2.0
package io.synod.services.state;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;

import com.fasterxml.jackson.databind.JavaType;

import io.synod.services.types.Rule;

/** Restores a value from the parts into which a {@link Rule} has split it. */
final class RuleAssembly extends Assembly
{
    /** The field that holds it, for messages. */
    StoredField field;

    private final List<Object> parts = new ArrayList<>();
    private final StoredClass stored;
    private final List<JavaType> types;
    private final Object initial;
    private final boolean isNeededEarly;
    private final Consumer<Object> onMade;

    /** {@code initial} is the instance to refill; otherwise what a constructor has put there, or null. */
    RuleAssembly(
        final StoredClass stored,
        final List<JavaType> types,
        final Object initial,
        final boolean isNeededEarly,
        final Consumer<Object> onMade)
    {
        super(types.size());
        this.stored = stored;
        this.types = types;
        this.initial = initial;
        this.isNeededEarly = isNeededEarly;
        this.onMade = onMade;
    }

    /** Whether to call {@link #fill} at the end, when the keys of a cycle are complete. */
    boolean isFilledLater()
    {
        return stored.rule.refills() && !isNeededEarly;
    }

    @Override
    boolean needsCompleteItems()
    {
        return !isFilledLater();
    }

    @Override
    Place place()
    {
        return new Place(types.get(index));
    }

    @Override
    void accept(final Object item)
    {
        parts.add(item);
    }

    @Override
    Object finish()
    {
        if (stored.rule.refills())
        {
            return isFilledLater() ? initial : fill();
        }
        final Object made = isLikeInitial() ? initial : stored.rule.join(null, parts);
        onMade.accept(made);
        return made;
    }

    Object fill()
    {
        return stored.rule.join(initial, parts);
    }

    /** A read-only collection from an initializer may have a comparator, which its parts lack. */
    private boolean isLikeInitial()
    {
        if (!stored.isUndeclared || !(initial instanceof SortedSet || initial instanceof SortedMap) ||
            !stored.type.isInstance(initial))
        {
            return false;
        }
        final Object[] present = itemsOf(stored.rule.split(initial));
        final Object[] items = itemsOf(parts);
        return present.length == items.length &&
            IntStream.range(0, items.length).allMatch(i -> Values.isSame(present[i], items[i]));
    }

    private static Object[] itemsOf(final List<Object> lists)
    {
        return lists.stream().flatMap(list -> ((List<?>)list).stream()).toArray();
    }
}
