// SPDX-License-Identifier: Apache-2.0
package io.synod.services.state;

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
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.fasterxml.jackson.databind.JavaType;

import io.synod.services.types.Instances;
import io.synod.services.types.IterationOrder;
import io.synod.services.types.JdkCollections;
import io.synod.services.types.Shapes;

/**
 * The classes of the JDK that hold other values. A snapshot stores the ordinal, because a field of type {@code Map} may
 * hold a {@code TreeMap}, and a restored member must iterate, and fail, as the others do. The items of a map are its
 * keys and values in turn.
 */
@SuppressWarnings({"unchecked", "rawtypes", "JdkObsolete"})
enum Container
{
    ARRAY_LIST, LINKED_LIST, ARRAY_DEQUE, ATOMIC_LONG, ATOMIC_INTEGER, ATOMIC_BOOLEAN,

    LINKED_HASH_SET, HASH_SET, TREE_SET, REVERSED_TREE_SET, ENUM_SET, PRIORITY_QUEUE, REVERSED_PRIORITY_QUEUE,
    LINKED_HASH_MAP, ACCESS_ORDER_MAP, HASH_MAP, TREE_MAP, REVERSED_TREE_MAP, ENUM_MAP,
    /** Any other, such as a tree with a comparator. A restore fills the instance that the constructor has created. */
    CUSTOM,
    /** Only in a migration: the constructor's instance, or else the usual class for the declared type. */
    ANY,

    /** This and the following cannot be changed, so they are created from their items, and get no number. */
    OPTIONAL,
    LIST_OF, STREAM_TO_LIST, SET_OF, MAP_OF,
    /** From the methods of {@code Collections} for no item or a single one. */
    TINY_LIST, TINY_SET, TINY_MAP,

    /** This and the following have one item: the array or collection that they show. */
    ARRAY_AS_LIST,
    LIST_VIEW, SET_VIEW, SORTED_SET_VIEW, NAVIGABLE_SET_VIEW, MAP_VIEW, SORTED_MAP_VIEW, NAVIGABLE_MAP_VIEW;

    static final List<Container> ALL = List.of(values());

    private static final Map<Class<?>, Container> BY_CLASS = new HashMap<>();
    private static final List<Container> USUAL = List.of(ARRAY_LIST, ARRAY_DEQUE, LINKED_LIST, PRIORITY_QUEUE,
        LINKED_HASH_SET, TREE_SET, LINKED_HASH_MAP, TREE_MAP, HASH_SET, HASH_MAP, ATOMIC_LONG, ATOMIC_INTEGER,
        ATOMIC_BOOLEAN);

    static
    {
        USUAL.forEach(kind -> kind.covers(kind.create(null)));
        BY_CLASS.put(EnumMap.class, ENUM_MAP);
        OPTIONAL.covers(Optional.empty());
        LIST_OF.covers(List.of(1));
        STREAM_TO_LIST.covers(List.of(), List.of(1, 2, 3).subList(0, 2));
        SET_OF.covers(Set.of(), Set.of(1));
        MAP_OF.covers(Map.of(), Map.of(1, 1));
        TINY_LIST.covers(Collections.emptyList(), Collections.singletonList(1));
        TINY_SET.covers(Collections.emptySet(), Collections.singleton(1));
        TINY_MAP.covers(Collections.emptyMap(), Collections.singletonMap(1, 1));
        ARRAY_AS_LIST.covers(Arrays.asList());
        LIST_VIEW.covers(LIST_VIEW.viewOf(new ArrayList<>()), LIST_VIEW.viewOf(new LinkedList<>()));
        List.of(SET_VIEW, SORTED_SET_VIEW, NAVIGABLE_SET_VIEW).forEach(kind -> kind.covers(kind.viewOf(new TreeSet())));
        List.of(MAP_VIEW, SORTED_MAP_VIEW, NAVIGABLE_MAP_VIEW).forEach(kind -> kind.covers(kind.viewOf(new TreeMap())));
    }

    private void covers(final Object... examples)
    {
        Stream.of(examples).forEach(example -> BY_CLASS.put(example.getClass(), this));
    }

    /** Returns null if the value is no container. */
    static Container of(final Object value)
    {
        final Container kind = value == null ? null : BY_CLASS.get(value.getClass());
        if (kind == null)
        {
            final boolean isOther = value instanceof Collection || value instanceof Map;
            return value instanceof EnumSet ? ENUM_SET : isOther ? CUSTOM : null;
        }
        return switch (kind)
        {
            case TREE_SET -> Internals.MAP_OF_TREE_SET.apply(value) instanceof TreeMap ?
                kind.inOrderOf(value, REVERSED_TREE_SET) : CUSTOM;
            case TREE_MAP -> kind.inOrderOf(value, REVERSED_TREE_MAP);
            case PRIORITY_QUEUE -> kind.inOrderOf(value, REVERSED_PRIORITY_QUEUE);
            case LINKED_HASH_MAP -> (Boolean)Internals.ACCESS_ORDER.apply(value) ? ACCESS_ORDER_MAP : kind;
            case STREAM_TO_LIST -> JdkCollections.rejectsNull((List<?>)value) ? LIST_OF : kind;
            default -> kind;
        };
    }

    private Container inOrderOf(final Object value, final Container reversed)
    {
        final Comparator<?> order = JdkCollections.comparatorOf(value);
        if (order == null || order.equals(Comparator.naturalOrder()))
        {
            return this;
        }
        return order.equals(Collections.reverseOrder()) ? reversed : CUSTOM;
    }

    /** The usual class for a declared type. */
    static Container usualFor(final JavaType type)
    {
        return USUAL.stream().filter(kind -> type.getRawClass().isInstance(kind.create(type))).findFirst()
            .orElse(type.isMapLikeType() ? ENUM_MAP : ENUM_SET);
    }

    boolean isMutable()
    {
        return compareTo(OPTIONAL) < 0;
    }

    boolean isView()
    {
        return compareTo(ARRAY_AS_LIST) >= 0;
    }

    /** Whether adding an item may hash or compare it. */
    boolean inspectsItems()
    {
        return compareTo(LINKED_HASH_SET) >= 0 && isMutable();
    }

    /** Whether the order of a value of this kind can differ between members. */
    boolean isUnordered(final Object value)
    {
        return this == HASH_SET || this == HASH_MAP || this == SET_OF || this == MAP_OF ||
            (this == CUSTOM && !IterationOrder.isDefined(value));
    }

    /** Whether this kind changes the order of its items even without a comparator. */
    boolean reorders()
    {
        return switch (this)
        {
            case TREE_SET, TREE_MAP, PRIORITY_QUEUE, ENUM_SET, ENUM_MAP, ACCESS_ORDER_MAP -> true;
            default -> false;
        };
    }

    /** Whether {@link #contentsOf} returns the entries of a map. */
    boolean hasEntries(final Object value)
    {
        return !isView() && value instanceof Map;
    }

    Collection<?> contentsOf(final Object value)
    {
        return switch (this)
        {
            case ATOMIC_LONG -> List.of(((AtomicLong)value).get());
            case ATOMIC_INTEGER -> List.of(((AtomicInteger)value).get());
            case ATOMIC_BOOLEAN -> List.of(((AtomicBoolean)value).get());
            case OPTIONAL -> ((Optional<?>)value).stream().toList();
            case ARRAY_AS_LIST -> List.of(Internals.ARRAY_OF_LIST.apply(value));
            case LIST_VIEW, SET_VIEW, SORTED_SET_VIEW, NAVIGABLE_SET_VIEW ->
                List.of(Internals.VIEWED_COLLECTION.apply(value));
            case MAP_VIEW, SORTED_MAP_VIEW, NAVIGABLE_MAP_VIEW -> List.of(Internals.VIEWED_MAP.apply(value));
            default -> value instanceof Map<?, ?> map ? map.entrySet() : (Collection<?>)value;
        };
    }

    /** The items of a value in its own order, which may differ between members. */
    Stream<?> itemsOf(final Object value)
    {
        return !hasEntries(value) ? contentsOf(value).stream() :
            ((Map<?, ?>)value).entrySet().stream().flatMap(entry -> Stream.of(entry.getKey(), entry.getValue()));
    }

    /** Returns an empty instance of a mutable kind. */
    Object create(final JavaType type)
    {
        final Object foreign = (this == CUSTOM || this == ANY) && !Shapes.isOfJdk(type.getRawClass()) ?
            Instances.empty(type.getRawClass()) : null;
        if (foreign != null)
        {
            return foreign;
        }
        return switch (this)
        {
            case ARRAY_LIST -> new ArrayList<>();
            case LINKED_LIST -> new LinkedList<>();
            case ARRAY_DEQUE -> new ArrayDeque<>();
            case ATOMIC_LONG -> new AtomicLong();
            case ATOMIC_INTEGER -> new AtomicInteger();
            case ATOMIC_BOOLEAN -> new AtomicBoolean();
            case LINKED_HASH_SET -> new LinkedHashSet<>();
            case HASH_SET -> new HashSet<>();
            case TREE_SET -> new TreeSet<>();
            case REVERSED_TREE_SET -> new TreeSet<>(Collections.reverseOrder());
            case ENUM_SET -> EnumSet.noneOf((Class)type.getContentType().getRawClass());
            case PRIORITY_QUEUE -> new PriorityQueue<>();
            case REVERSED_PRIORITY_QUEUE -> new PriorityQueue<>(Collections.reverseOrder());
            case LINKED_HASH_MAP -> new LinkedHashMap<>();
            case ACCESS_ORDER_MAP -> new LinkedHashMap<>(16, 0.75f, true);
            case HASH_MAP -> new HashMap<>();
            case TREE_MAP -> new TreeMap<>();
            case REVERSED_TREE_MAP -> new TreeMap<>(Collections.reverseOrder());
            case ENUM_MAP -> new EnumMap(type.getKeyType().getRawClass());
            case ANY -> usualFor(type).create(type);
            default -> throw new StateException("it holds a collection that has a comparator, is a view, or has a " +
                "special class: create that in a field's initializer, in a class with a constructor without " +
                "parameters. Or declare it with its own class, or copy it into a plain collection");
        };
    }

    /** Returns an instance of a kind that is not mutable. */
    Object build(final List<Object> items)
    {
        return switch (this)
        {
            case OPTIONAL -> items.stream().findFirst();
            case LIST_OF -> List.copyOf(items);
            case STREAM_TO_LIST -> items.stream().toList();
            case SET_OF -> Set.of(items.toArray());
            case MAP_OF -> Map.ofEntries(IntStream.range(0, items.size() / 2)
                .mapToObj(i -> Map.entry(items.get(2 * i), items.get(2 * i + 1))).toArray(Map.Entry[]::new));
            case TINY_LIST -> items.isEmpty() ? Collections.emptyList() : Collections.singletonList(items.get(0));
            case TINY_SET -> items.isEmpty() ? Collections.emptySet() : Collections.singleton(items.get(0));
            case TINY_MAP ->
                items.isEmpty() ? Collections.emptyMap() : Collections.singletonMap(items.get(0), items.get(1));
            default -> viewOf(items.get(0));
        };
    }

    private Object viewOf(final Object viewed)
    {
        return switch (this)
        {
            case ARRAY_AS_LIST -> Arrays.asList((Object[])viewed);
            case LIST_VIEW -> Collections.unmodifiableList((List<?>)viewed);
            case SET_VIEW -> Collections.unmodifiableSet((Set<?>)viewed);
            case SORTED_SET_VIEW -> Collections.unmodifiableSortedSet((SortedSet<?>)viewed);
            case NAVIGABLE_SET_VIEW -> Collections.unmodifiableNavigableSet((NavigableSet<?>)viewed);
            case MAP_VIEW -> Collections.unmodifiableMap((Map<?, ?>)viewed);
            case SORTED_MAP_VIEW -> Collections.unmodifiableSortedMap((SortedMap<?, ?>)viewed);
            default -> Collections.unmodifiableNavigableMap((NavigableMap<?, ?>)viewed);
        };
    }
}
