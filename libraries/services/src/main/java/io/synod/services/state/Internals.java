// SPDX-License-Identifier: Apache-2.0
package io.synod.services.state;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

import org.agrona.UnsafeApi;

import io.synod.services.types.Shapes;

/**
 * Reads fields that the JDK does not reveal, but that decide how an object behaves: what a comparator has captured,
 * what a view shows, and whether a map is in access order. It never writes.
 */
public final class Internals
{
    static final Function<Object, Object> ACCESS_ORDER = reader(LinkedHashMap.class, "accessOrder");
    static final Function<Object, Object> MAP_OF_TREE_SET = reader(TreeSet.class, "m");
    static final Function<Object, Object> ARRAY_OF_LIST = reader(Arrays.asList().getClass(), "a");
    static final Function<Object, Object> VIEWED_MAP =
        reader(Collections.unmodifiableMap(new HashMap<>()).getClass(), "m");
    static final Function<Object, Object> VIEWED_COLLECTION =
        reader(Collections.unmodifiableCollection(new ArrayList<>()).getClass(), "c");

    private Internals()
    {
    }

    static boolean isOfJdk(final Class<?> type)
    {
        return Shapes.isOfJdk(type);
    }

    public static boolean isInAccessOrder(final Object value)
    {
        return value instanceof LinkedHashMap && (Boolean)ACCESS_ORDER.apply(value);
    }

    /** The fields of a class and of its superclasses. */
    static Stream<Field> fieldsOf(final Class<?> type)
    {
        return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
            .flatMap(each -> Stream.of(each.getDeclaredFields()));
    }

    /** The fields that are neither static nor transient. */
    public static Stream<Field> stateFieldsOf(final Class<?> type)
    {
        return fieldsOf(type).filter(each -> (each.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0);
    }

    /** Reads a static field that is not primitive. Returns null instead of initializing its class. */
    static Object staticValueOf(final Field field)
    {
        return UnsafeApi.getReference(UnsafeApi.staticFieldBase(field), UnsafeApi.staticFieldOffset(field));
    }

    private static Function<Object, Object> reader(final Class<?> type, final String name)
    {
        return reader(fieldsOf(type).filter(field -> field.getName().equals(name)).findFirst().orElseThrow(() ->
            new IllegalStateException("this JDK has no " + type.getName() + "." + name + ": upgrade Synod")));
    }

    /** The reader returns a char as a short. */
    public static Function<Object, Object> reader(final Field field)
    {
        final long offset = UnsafeApi.objectFieldOffset(field);
        final Function<Object, Object> unchecked = switch (field.getType().getName())
        {
            case "boolean" -> owner -> UnsafeApi.getBoolean(owner, offset);
            case "byte" -> owner -> UnsafeApi.getByte(owner, offset);
            case "short", "char" -> owner -> UnsafeApi.getShort(owner, offset);
            case "int" -> owner -> UnsafeApi.getInt(owner, offset);
            case "long" -> owner -> UnsafeApi.getLong(owner, offset);
            case "float" -> owner -> UnsafeApi.getFloat(owner, offset);
            case "double" -> owner -> UnsafeApi.getDouble(owner, offset);
            default -> owner -> UnsafeApi.getReference(owner, offset);
        };
        return owner -> unchecked.apply(field.getDeclaringClass().cast(Objects.requireNonNull(owner)));
    }
}
