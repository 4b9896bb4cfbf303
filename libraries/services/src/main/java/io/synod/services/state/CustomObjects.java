// SPDX-License-Identifier: Apache-2.0
package io.synod.services.state;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.Buffer;
import java.util.BitSet;
import java.util.Calendar;
import java.util.Date;
import java.util.List;
import java.util.function.Function;

import io.synod.services.types.ClassCache;

/** Finds out from its fields whether an object with a custom encoding may change, so that its identity matters. */
final class CustomObjects
{
    /** Ends the search in a cycle. */
    private static final int MAX_DEPTH = 8;

    private record Shape(boolean isFinal, boolean definesEquals, List<Function<Object, Object>> references)
    {
    }

    private static final ClassCache<Shape> SHAPES = new ClassCache<>(type ->
    {
        final List<Field> fields = Internals.stateFieldsOf(type).toList();
        return new Shape(
            fields.stream().allMatch(field -> Modifier.isFinal(field.getModifiers())),
            StoredClass.definesEquals(type),
            fields.stream().filter(field -> !field.getType().isPrimitive()).map(Internals::reader).toList());
    });

    private CustomObjects()
    {
    }

    /**
     * Whether an object leads to a field that is not final, a mutable collection, or an array. Java has no immutable
     * arrays, so a {@code byte[]} in a class that overrides {@code equals} counts as immutable, like a hash.
     */
    static boolean mayChange(final Object value)
    {
        return mayChange(value, 0);
    }

    private static boolean mayChange(final Object value, final int depth)
    {
        if (Values.isLeaf(value))
        {
            return false;
        }
        if (depth == MAX_DEPTH)
        {
            return true;
        }
        if (value.getClass().isArray())
        {
            return Array.getLength(value) > 0;
        }
        final Container kind = Container.of(value);
        if (kind != null)
        {
            return kind.isMutable() || kind.itemsOf(value).anyMatch(item -> mayChange(item, depth + 1));
        }
        final Shape shape = SHAPES.get(value.getClass());
        if (shape.definesEquals && Internals.isOfJdk(value.getClass()))
        {
            // The others, such as URI, are immutable, but cache results in their fields.
            return value instanceof BitSet || value instanceof Buffer || value instanceof Calendar ||
                value instanceof Date;
        }
        return !shape.isFinal || shape.references.stream().map(reader -> reader.apply(value)).anyMatch(part ->
            !(shape.definesEquals && part instanceof byte[]) && mayChange(part, depth + 1));
    }
}
