// SPDX-License-Identifier: Apache-2.0
package io.synod.services.json;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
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
import java.util.Spliterator;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * How a collection or map in the state behaves. A snapshot records it, because a field of type {@code Map} may hold a
 * {@code TreeMap}, and a restored member must iterate in the same order as the others. Snapshots store the names.
 */
enum CollectionKind
{
    ARRAY(ArrayList::new, null),
    LINKED(LinkedList::new, null),
    DEQUE(ArrayDeque::new, null),
    ORDERED(LinkedHashSet::new, LinkedHashMap::new),
    HASHED(HashSet::new, HashMap::new),
    SORTED(TreeSet::new, TreeMap::new),
    REVERSED(() -> new TreeSet<>(Collections.reverseOrder()), () -> new TreeMap<>(Collections.reverseOrder())),
    FIXED_LIST(ArrayList::new, null),
    FIXED(LinkedHashSet::new, LinkedHashMap::new),
    /** Any other, such as a tree with a comparator. A restore fills the instance that the constructor has created. */
    INITIAL(null, null);

    private static final Map<Class<?>, CollectionKind> PLAIN = Map.of(ArrayList.class, ARRAY,
        Arrays.asList().getClass(), ARRAY, LinkedList.class, LINKED, ArrayDeque.class, DEQUE, LinkedHashSet.class,
        ORDERED, LinkedHashMap.class, ORDERED, HashSet.class, HASHED, HashMap.class, HASHED);
    private static final Pattern IMMUTABLE =
        Pattern.compile("java\\.util\\.(ImmutableCollections\\$|Collections\\$(Unmodifiable|Empty|Singleton)).*");

    private final Supplier<Collection<Object>> collections;
    private final Supplier<Map<Object, Object>> maps;

    CollectionKind(final Supplier<Collection<Object>> collections, final Supplier<Map<Object, Object>> maps)
    {
        this.collections = collections;
        this.maps = maps;
    }

    static CollectionKind of(final Object value)
    {
        final CollectionKind plain = PLAIN.get(value.getClass());
        if (plain != null)
        {
            return plain;
        }
        if (value instanceof SortedSet || value instanceof SortedMap)
        {
            final Comparator<?> order = comparatorOf(value);
            final boolean isPlain = value.getClass() == TreeSet.class || value.getClass() == TreeMap.class;
            if (isPlain && (order == null || order.equals(Comparator.naturalOrder())))
            {
                return SORTED;
            }
            return isPlain && order.equals(Collections.reverseOrder()) ? REVERSED : INITIAL;
        }
        if (IMMUTABLE.matcher(value.getClass().getName()).matches())
        {
            return value instanceof Set || value instanceof Map ? FIXED : FIXED_LIST;
        }
        return INITIAL;
    }

    /** Whether two collections or maps have the same class and the same class of comparator. */
    static boolean areAlike(final Object left, final Object right)
    {
        return left != null && left.getClass() == right.getClass() &&
            classOf(comparatorOf(left)) == classOf(comparatorOf(right));
    }

    private static Class<?> classOf(final Object value)
    {
        return value == null ? null : value.getClass();
    }

    private static Comparator<?> comparatorOf(final Object value)
    {
        if (value instanceof PriorityQueue<?> queue)
        {
            return queue.comparator();
        }
        if (value instanceof SortedSet<?> set)
        {
            return set.comparator();
        }
        return value instanceof SortedMap<?, ?> map ? map.comparator() : null;
    }

    /** Whether a collection or map iterates in an order that depends only on the operations that have built it. */
    static boolean hasDefinedOrder(final Object value)
    {
        final Collection<?> items = value instanceof Map<?, ?> map ? map.keySet() : (Collection<?>)value;
        return value instanceof List || value instanceof Queue || value instanceof EnumMap ||
            value instanceof EnumSet || items.spliterator().hasCharacteristics(Spliterator.ORDERED);
    }

    /** Returns an empty instance to fill; null if there is none of this kind. */
    Object newInstance(final boolean isMap)
    {
        final Supplier<?> factory = isMap ? maps : collections;
        return factory == null ? null : factory.get();
    }

    /** Returns a filled instance in its final form. */
    Object finish(final Object filled)
    {
        if (this == FIXED_LIST)
        {
            return Collections.unmodifiableList((List<?>)filled);
        }
        if (this == FIXED)
        {
            return filled instanceof Map<?, ?> map ?
                Collections.unmodifiableMap(map) : Collections.unmodifiableSet((Set<?>)filled);
        }
        return filled;
    }
}
