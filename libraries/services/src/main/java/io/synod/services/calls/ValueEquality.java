// SPDX-License-Identifier: Apache-2.0
package io.synod.services.calls;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.synod.services.state.Internals;
import io.synod.services.types.ClassCache;
import io.synod.services.types.IterationOrder;
import io.synod.services.types.JdkCollections;
import io.synod.services.types.Rule;
import io.synod.services.types.Shape;
import io.synod.services.types.Shapes;

/**
 * Compares a value with what its receiver would get, wherever code other than Synod's rebuilds it. It looks at every
 * field, and at what a collection shows.
 * <p>
 * These verdicts are replicated: they decide whether a command runs, and on the bytes of its response. So the walk that
 * verifies snapshots cannot replace this one; {@code docs/internals/services.md} lists the differences.
 */
final class ValueEquality
{
    /** The fields in which the libraries' collections keep a setting other than a comparator. */
    private static final Set<String> SETTINGS = Set.of("defRetValue", "missingValue", "nullValue", "accessOrder");

    /** A full stack would stop the member. */
    private static final int MAX_DEPTH = 200;
    private static final ClassCache<Members> MEMBERS = new ClassCache<>(type ->
    {
        final List<Method> all = List.of(type.getMethods());
        return new Members(
            all.stream().anyMatch(method -> method.getName().equals("equals") &&
                !Modifier.isAbstract(method.getModifiers()) && method.getDeclaringClass() != Object.class),
            all.stream().filter(method -> method.getParameterCount() == 0 &&
                !Modifier.isStatic(method.getModifiers()) && !Comparator.class.isAssignableFrom(type) &&
                Comparator.class.isAssignableFrom(method.getReturnType())).map(Method::getName).distinct().toList(),
            Internals.stateFieldsOf(type).filter(field -> SETTINGS.contains(field.getName())).toList());
    });

    /** {@code comparators} are the names of public methods. */
    private record Members(boolean definesEquals, List<String> comparators, List<Field> settings)
    {
    }

    private final IdentityHashMap<Object, Object> visited = new IdentityHashMap<>();
    private final Shapes shapes;
    private int depth;

    private ValueEquality(final Shapes shapes)
    {
        this.shapes = shapes;
    }

    static boolean holds(final Shapes shapes, final Object sent, final Object received)
    {
        return sent == received || new ValueEquality(shapes).same(sent, received);
    }

    static void require(final Shapes shapes, final Object sent, final Object received) throws CodecException
    {
        if (!holds(shapes, sent, received))
        {
            throw new CodecException(sent.getClass().getSimpleName() + " would arrive changed: a call keeps " +
                "neither a subclass nor the settings of a library's class, and an encoding must keep every field");
        }
    }

    private boolean same(final Object sent, final Object received)
    {
        final boolean isSame = ++depth <= MAX_DEPTH && compare(sent, received);
        depth--;
        return isSame;
    }

    private boolean compare(final Object sent, final Object received)
    {
        if (sent == received || (sent != null && received != null && visited.put(sent, received) == received))
        {
            return true;
        }
        if (sent == null || received == null)
        {
            return false;
        }
        final Class<?> type = sent.getClass();
        if (sent instanceof Collection || sent instanceof Map)
        {
            return sameItems(sent, received) && sameSettings(sent, received) &&
                (shapes.of(type).kind() != Shape.Kind.TRANSPARENT || sameFields(sent, received));
        }
        if (sent instanceof Object[] items)
        {
            return received instanceof Object[] others && same(Arrays.asList(items), Arrays.asList(others));
        }
        if (type.isArray() || (MEMBERS.get(type).definesEquals && !(sent instanceof Optional) &&
            (Shapes.isOfJdk(type) || shapes.of(type).kind() != Shape.Kind.TRANSPARENT)))
        {
            return Objects.deepEquals(sent, received) && sameSettings(sent, received);
        }
        final Rule rule = shapes.isAdapted(type) ? null : shapes.of(type).rule();
        return rule != null && type == received.getClass() ?
            same(rule.split(sent), rule.split(received)) && sameSettings(sent, received) :
            !(sent instanceof Enum) && sameFields(sent, received);
    }

    private boolean sameItems(final Object sent, final Object received)
    {
        if (!(sent instanceof Map ? received instanceof Map : received instanceof Collection))
        {
            return false;
        }
        if (!IterationOrder.isDefined(sent))
        {
            return sent.equals(received);
        }
        final List<?> items = itemsOf(sent);
        final List<?> others = itemsOf(received);
        return items.size() == others.size() &&
            IntStream.range(0, items.size()).allMatch(i -> same(items.get(i), others.get(i)));
    }

    private static List<?> itemsOf(final Object value)
    {
        return value instanceof Map<?, ?> map ? Stream.concat(map.keySet().stream(), map.values().stream()).toList() :
            new ArrayList<>((Collection<?>)value);
    }

    private boolean sameSettings(final Object sent, final Object received)
    {
        final Members members = MEMBERS.get(sent.getClass());
        return members.comparators.stream().allMatch(name -> same(orderOf(name, sent), orderOf(name, received))) &&
            members.settings.stream().filter(field -> field.getDeclaringClass().isInstance(received))
                .map(Internals::reader).allMatch(reader -> same(reader.apply(sent), reader.apply(received)));
    }

    private static Object orderOf(final String name, final Object owner)
    {
        try
        {
            final Method getter = owner.getClass().getMethod(name);
            return getter.trySetAccessible() ? getter.invoke(owner) : JdkCollections.comparatorOf(owner);
        }
        catch (final ReflectiveOperationException absent)
        {
            return null;
        }
    }

    private boolean sameFields(final Object sent, final Object received)
    {
        return sent.getClass() == received.getClass() && Internals.stateFieldsOf(sent.getClass())
            .map(Internals::reader).allMatch(reader -> same(reader.apply(sent), reader.apply(received)));
    }
}
