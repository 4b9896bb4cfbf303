// SPDX-License-Identifier: Apache-2.0
package io.synod.services.calls;

import java.io.IOException;
import java.util.AbstractMap.SimpleImmutableEntry;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JavaType;

import io.synod.services.json.CanonicalOrder;
import io.synod.services.json.Scalars;
import io.synod.services.state.Internals;
import io.synod.services.types.Instances;
import io.synod.services.types.IterationOrder;
import io.synod.services.types.JdkCollections;
import io.synod.services.types.Shapes;

/**
 * A collection is an array. A map is an object, or an array of pairs if its keys cannot be names. The receiver gets
 * what the declared type promises: the order of iteration, the order of a queue, and the comparator of a sorted type.
 * A plain set, map or queue also gets the comparator of its field's initializer, if its items are in that order.
 * <p>
 * A sorted value usually has the comparator of its field's initializer, or else none. Any other is named before the
 * contents, in the brackets that those do not use: <code>{"reversed":[2,1]}</code>, <code>["reversed",{"2":0}]</code>.
 */
@SuppressWarnings({"unchecked", "rawtypes", "JdkObsolete"})
final class CollectionCodec extends Codec
{
    private static final Map<String, Comparator<?>> ORDERS = new TreeMap<>(Map.of(
        "natural", Comparator.naturalOrder(), "reversed", Collections.reverseOrder(),
        "caseInsensitive", String.CASE_INSENSITIVE_ORDER,
        "caseInsensitiveReversed", String.CASE_INSENSITIVE_ORDER.reversed()));

    final boolean isSorted;

    private final Shapes shapes;
    private final Class<?> type;
    private final Class<?> keyType;
    /** Null for a collection. */
    private final Items keys;
    private final Items values;
    private final boolean isObject;
    private final boolean isOfJdk;
    /** Null for the natural order. */
    private final Comparator<?> usualOrder;
    private final Object initial;
    private final boolean startsSorted;

    /** {@code type} is the class to create, unless it is an interface of the JDK. {@code initial} may be null. */
    CollectionCodec(
        final Shapes shapes,
        final JavaType declared,
        final Class<?> type,
        final Items keys,
        final Items values,
        final Object initial)
    {
        super(declared.getRawClass().getSimpleName() + "<" + (keys == null ? "" : keys.codec().description + ", ") +
            values.codec().description + ">");
        this.shapes = shapes;
        this.type = type;
        this.keys = keys;
        this.values = values;
        keyType = (keys == null ? declared.getContentType() : declared.getKeyType()).getRawClass();
        isObject = keys != null && Scalars.isKey(keyType) && !keys.codec().acceptsNull();
        isOfJdk = Shapes.isOfJdk(type);
        isSorted = isOfJdk && (SortedSet.class.isAssignableFrom(type) || SortedMap.class.isAssignableFrom(type) ||
            type == PriorityQueue.class);
        this.initial = initial;
        startsSorted = isOfJdk && !isSorted &&
            (initial instanceof SortedSet || initial instanceof SortedMap || initial instanceof PriorityQueue);
        usualOrder = JdkCollections.comparatorOf(initial);
    }

    @Override
    void writeValue(final Object value, final JsonGenerator out) throws IOException
    {
        final String order = isSorted ? nameOfOrder(JdkCollections.comparatorOf(value)) : null;
        if (!isOfJdk)
        {
            ValueEquality.require(shapes, value, build(null, keys == null ? (Collection<?>)value : pairsOf(value)));
        }
        else if (type == LinkedHashMap.class && Internals.isInAccessOrder(value) && !Internals.isInAccessOrder(initial))
        {
            throw new CodecException(description + " would lose its access order: declare it as a Map, or create it " +
                "in a field's initializer");
        }
        if (order == null)
        {
            writeContents(value, out);
        }
        else if (isObject)
        {
            out.writeStartArray();
            out.writeString(order);
            writeContents(value, out);
            out.writeEndArray();
        }
        else
        {
            out.writeStartObject();
            out.writeFieldName(order);
            writeContents(value, out);
            out.writeEndObject();
        }
    }

    private static Collection<?> pairsOf(final Object map)
    {
        return ((Map<?, ?>)map).entrySet().stream().map(SimpleImmutableEntry::new).toList();
    }

    /** Returns null for the usual order. */
    private String nameOfOrder(final Comparator<?> order) throws CodecException
    {
        final Object actual = Objects.requireNonNullElse(order, Comparator.naturalOrder());
        if (ValueEquality.holds(shapes, actual, Objects.requireNonNullElse(usualOrder, Comparator.naturalOrder())))
        {
            return null;
        }
        return ORDERS.keySet().stream().filter(name -> ORDERS.get(name).equals(actual)).findFirst().orElseThrow(() ->
            new CodecException(description + " has a comparator that cannot be sent: declare it as a List, " +
                "Set or Map, which keep their order, or create it with that comparator in a field's initializer"));
    }

    private void writeContents(final Object value, final JsonGenerator out) throws IOException
    {
        if (keys == null)
        {
            values.writeAll(inOrder(value), out);
        }
        else if (isObject)
        {
            out.writeStartObject();
            for (final Map.Entry<?, ?> entry : (Collection<Map.Entry<?, ?>>)inOrder(value))
            {
                final Object key = entry.getKey();
                if (key == null)
                {
                    throw new CodecException("a map has the key null");
                }
                out.writeFieldName(keys.codec() instanceof EnumCodec names ? names.nameOf(key) : key.toString());
                values.codec().write(entry.getValue(), out);
            }
            out.writeEndObject();
        }
        else
        {
            out.writeStartArray();
            for (final Map.Entry<?, ?> entry : (Collection<Map.Entry<?, ?>>)inOrder(value))
            {
                out.writeStartArray();
                keys.codec().write(entry.getKey(), out);
                values.codec().write(entry.getValue(), out);
                out.writeEndArray();
            }
            out.writeEndArray();
        }
    }

    private Collection<?> inOrder(final Object value) throws IOException
    {
        if (value instanceof PriorityQueue<?> heap && !isSorted)
        {
            // The receiver's queue is a list, and a heap does not iterate in the order in which it is polled.
            final Queue<?> copy = new PriorityQueue<>(heap);
            return Stream.generate(copy::poll).limit(heap.size()).toList();
        }
        if (IterationOrder.isDefined(value) || shapes.of(value.getClass()).rule() != null)
        {
            return keys == null ? (Collection<?>)value : ((Map<?, ?>)value).entrySet();
        }
        return CanonicalOrder.sorted(value, (keys == null ? values : keys).codec()::toBytes);
    }

    @Override
    Object readValue(final JsonParser in) throws IOException
    {
        if (!isSorted || !in.hasToken(isObject ? JsonToken.START_ARRAY : JsonToken.START_OBJECT))
        {
            return build(usualOrder, readContents(in));
        }
        in.nextToken();
        final String order = in.getText();
        require(ORDERS.containsKey(order));
        in.nextToken();
        final List<?> contents = readContents(in);
        require(in.nextToken().isStructEnd());
        return build(order.equals("natural") ? null : ORDERS.get(order), contents);
    }

    private List<?> readContents(final JsonParser in) throws IOException
    {
        require(in.hasToken(isObject ? JsonToken.START_OBJECT : JsonToken.START_ARRAY));
        if (keys == null)
        {
            return values.readAll(in);
        }
        final List<Map.Entry<?, ?>> entries = new ArrayList<>();
        while (!in.nextToken().isStructEnd())
        {
            require(isObject || (in.hasToken(JsonToken.START_ARRAY) && in.nextToken() != JsonToken.END_ARRAY));
            final Object key = !isObject ? keys.read(in, entries.size()) : keys.codec() instanceof EnumCodec names ?
                names.parse(in.currentName()) : ((ValueCodec)keys.codec()).parse(in.currentName());
            require(in.nextToken() != JsonToken.END_ARRAY);
            entries.add(new SimpleImmutableEntry<>(key, values.read(in, entries.size())));
            require(isObject || in.nextToken() == JsonToken.END_ARRAY);
        }
        return entries;
    }

    private Object build(final Comparator<?> order, final Collection<?> contents) throws CodecException
    {
        try
        {
            final Object built = create(order, isSorted || (startsSorted && isInUsualOrder(contents)));
            if (keys == null)
            {
                contents.forEach(((Collection<Object>)built)::add);
                return built;
            }
            final Map<Object, Object> map = (Map<Object, Object>)built;
            ((Collection<Map.Entry<?, ?>>)contents).forEach(entry -> map.put(entry.getKey(), entry.getValue()));
            if (map.size() != contents.size())
            {
                throw new CodecException("two keys are equal");
            }
            return map;
        }
        catch (final RuntimeException ex)
        {
            throw CodecException.thrownBy(description + " rejects its items", ex);
        }
    }

    private boolean isInUsualOrder(final Collection<?> contents)
    {
        final Comparator order = usualOrder == null ? Comparator.naturalOrder() : usualOrder;
        final List<?> items = contents.stream().map(item -> keys == null ? item : ((Map.Entry)item).getKey()).toList();
        final int limit = Queue.class.isAssignableFrom(type) ? 1 : 0;
        try
        {
            return (items.isEmpty() || order.compare(items.get(0), items.get(0)) == 0) &&
                IntStream.range(1, items.size()).allMatch(i -> order.compare(items.get(i - 1), items.get(i)) < limit);
        }
        catch (final RuntimeException incomparable)
        {
            return false;
        }
    }

    private Object create(final Comparator order, final boolean sorts)
    {
        if (sorts)
        {
            return keys != null ? new TreeMap<>(order) :
                Queue.class.isAssignableFrom(type) ? new PriorityQueue<>(order) : new TreeSet<>(order);
        }
        if (initial != null && initial.getClass() == LinkedHashMap.class)
        {
            // It may be in access order.
            final Map<?, ?> map = (Map<?, ?>)((LinkedHashMap<?, ?>)initial).clone();
            map.clear();
            return map;
        }
        if (type == EnumMap.class || type == EnumSet.class)
        {
            return keys != null ? new EnumMap(keyType) : EnumSet.noneOf((Class)keyType);
        }
        if (type.isInterface())
        {
            return keys != null ? new LinkedHashMap<>() :
                type == Set.class ? new LinkedHashSet<>() : type == List.class ? new ArrayList<>() : new LinkedList<>();
        }
        return Instances.empty(type);
    }
}
