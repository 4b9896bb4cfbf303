// SPDX-License-Identifier: Apache-2.0
package io.synod.services.oldformats;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

import com.fasterxml.jackson.databind.JavaType;

import io.synod.services.types.JdkCollections;

/**
 * How a collection or map in the state behaves. A snapshot records it, because a field of type {@code Map} may hold a
 * {@code TreeMap}, and a restored member must iterate, and fail, as the others do. Snapshots store the names.
 */
enum CollectionKind
{
    ARRAY, LINKED, DEQUE, HEAP, ORDERED, HASHED, SORTED, REVERSED, ENUM,
    /** From {@code Arrays.asList}. */
    FIXED_SIZE,
    UNMODIFIABLE_LIST, UNMODIFIABLE,
    /** From {@code List.of}, {@code Set.of} and {@code Map.of}, which throw when they are asked for null. */
    IMMUTABLE_LIST, IMMUTABLE,
    /** Any other, such as a tree with a comparator. A restore fills the instance that the constructor has created. */
    INITIAL;

    private static final Map<Class<?>, CollectionKind> PLAIN = Map.of(ArrayList.class, ARRAY,
        Arrays.asList().getClass(), FIXED_SIZE, LinkedList.class, LINKED, ArrayDeque.class, DEQUE, LinkedHashSet.class,
        ORDERED, LinkedHashMap.class, ORDERED, HashSet.class, HASHED, HashMap.class, HASHED);
    private static final Set<Class<?>> COMPARING = Set.of(TreeSet.class, TreeMap.class, PriorityQueue.class);

    /** {@code type} is the declared type. */
    static CollectionKind of(final Object value, final JavaType type)
    {
        final CollectionKind plain = PLAIN.get(value.getClass());
        if (plain != null)
        {
            return plain;
        }
        if (COMPARING.contains(value.getClass()))
        {
            final Comparator<?> order = JdkCollections.comparatorOf(value);
            if (order == null || order.equals(Comparator.naturalOrder()))
            {
                return value instanceof Queue ? HEAP : SORTED;
            }
            return order.equals(Collections.reverseOrder()) && !(value instanceof Queue) ? REVERSED : INITIAL;
        }
        if ((value instanceof EnumSet || value instanceof EnumMap) && keyTypeOf(type).isEnumType())
        {
            return ENUM;
        }
        if (!JdkCollections.isImmutable(value) || value instanceof SortedSet || value instanceof SortedMap)
        {
            return INITIAL;
        }
        if (value instanceof List<?> list)
        {
            return JdkCollections.rejectsNull(list) ? IMMUTABLE_LIST : UNMODIFIABLE_LIST;
        }
        return value.getClass().getName().startsWith("java.util.ImmutableCollections$") ? IMMUTABLE : UNMODIFIABLE;
    }

    static JavaType keyTypeOf(final JavaType type)
    {
        return type.isMapLikeType() ? type.getKeyType() : type.getContentType();
    }

    boolean isMutable()
    {
        return compareTo(FIXED_SIZE) <= 0 || this == INITIAL;
    }

    /** Whether filling a constructor's collection or map with the items of another gives the same order. */
    static boolean fitsInto(final Object initial, final Object value)
    {
        if (initial == null || initial.getClass() != value.getClass())
        {
            return false;
        }
        final Comparator<Object> order = JdkCollections.comparatorOf(initial);
        if (order == null)
        {
            return JdkCollections.comparatorOf(value) == null;
        }
        final Object[] items = JdkCollections.keysOf(value).toArray();
        try
        {
            return IntStream.range(1, items.length).allMatch(index -> value instanceof Queue ?
                order.compare(items[(index - 1) / 2], items[index]) <= 0 :
                order.compare(items[index - 1], items[index]) < 0);
        }
        catch (final RuntimeException readsTheState)
        {
            return false;
        }
    }

    /** Returns an empty instance to fill. */
    @SuppressWarnings({"unchecked", "rawtypes", "JdkObsolete"})
    Object newInstance(final JavaType type)
    {
        final boolean isMap = type.isMapLikeType();
        final Class keys = keyTypeOf(type).getRawClass();
        return switch (this)
        {
            case ARRAY, FIXED_SIZE, UNMODIFIABLE_LIST, IMMUTABLE_LIST -> new ArrayList<>();
            case LINKED -> new LinkedList<>();
            case DEQUE -> new ArrayDeque<>();
            case HEAP -> new PriorityQueue<>();
            case HASHED -> isMap ? new HashMap<>() : new HashSet<>();
            case SORTED -> isMap ? new TreeMap<>() : new TreeSet<>();
            case REVERSED -> isMap ? new TreeMap<>(Collections.reverseOrder()) :
                new TreeSet<>(Collections.reverseOrder());
            case ENUM -> isMap ? new EnumMap(keys) : EnumSet.noneOf(keys);
            default -> isMap ? new LinkedHashMap<>() : new LinkedHashSet<>();
        };
    }

    /** Returns a filled instance in its final form. */
    Object finish(final Object filled)
    {
        return switch (this)
        {
            case FIXED_SIZE -> Arrays.asList(((List<?>)filled).toArray());
            case UNMODIFIABLE_LIST -> Collections.unmodifiableList((List<?>)filled);
            case IMMUTABLE_LIST -> List.copyOf((List<?>)filled);
            case UNMODIFIABLE -> filled instanceof Map<?, ?> map ?
                Collections.unmodifiableMap(map) : Collections.unmodifiableSet((Set<?>)filled);
            case IMMUTABLE -> filled instanceof Map<?, ?> map ? Map.copyOf(map) : Set.copyOf((Set<?>)filled);
            default -> filled;
        };
    }
}
