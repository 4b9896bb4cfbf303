// SPDX-License-Identifier: Apache-2.0
package io.synod.services.state;

import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The static fields that a service's code uses, and the fields of its enums. No snapshot has them, so the state must
 * not take a mutable object from them. A change is only reported, because it may be that of a harmless cache. Fields
 * that are transient or made for several threads are exempt.
 */
public final class Constants
{
    private final StateTypes types;

    /** The static fields of the state's classes, which include the constants of its enums. */
    private final List<Field> own;

    /** The final static fields of other classes that their code uses, directly or through the application's code. */
    private final List<Field> foreign;

    /** From before the first command. What a field gets later may come from the state, and differ between members. */
    private final Baseline initial;
    private final Set<String> reported = ConcurrentHashMap.newKeySet();

    Constants(final StateTypes types)
    {
        this.types = types;
        final List<Class<?>> classes = types.classes.values().stream()
            .filter(stored -> stored.rule == null && !stored.isContext && !stored.isUndeclared)
            .<Class<?>>map(stored -> stored.type).filter(type -> !Internals.isOfJdk(type)).toList();
        own = classes.stream().flatMap(ClassReferences::fieldsOf).distinct()
            .filter(field -> Modifier.isStatic(field.getModifiers()) && isWatched(field) && field.trySetAccessible())
            .toList();
        final String domain = ClassReferences.domainOf(types.root.getRawClass());
        foreign = ClassReferences.from(classes, type -> ClassReferences.domainOf(type).equals(domain)).stream()
            .flatMap(references -> references.statics.stream()).distinct()
            .filter(field -> !own.contains(field) && !field.getType().isPrimitive())
            .filter(field -> isWatched(field) && Modifier.isFinal(field.getModifiers())).toList();
        initial = baseline();
    }

    private static boolean isWatched(final Field field)
    {
        return (field.getModifiers() & (Modifier.TRANSIENT | Modifier.VOLATILE)) == 0 && !field.isSynthetic() &&
            !Internals.isOfJdk(field.getDeclaringClass());
    }

    /** Throws if a constant leads to an object that {@code isInState} accepts. */
    void checkUnshared(final Predicate<Object> isInState) throws IOException
    {
        checkOwnUnshared(isInState);
        for (final Field field : foreign)
        {
            checkField(field, dataIn(Internals.staticValueOf(field)), isInState);
        }
    }

    /** For an activation. Other classes may hold what differs between members, and must not affect its outcome. */
    void checkOwnUnshared(final Predicate<Object> isInState) throws IOException
    {
        for (int i = 0; i < own.size(); i++)
        {
            checkField(own.get(i), initial.values.get(i), isInState);
        }
    }

    private static void checkField(final Field field, final List<Object> data, final Predicate<Object> isInState)
        throws IOException
    {
        if (data.stream().anyMatch(isInState))
        {
            throw new IOException("the state refers to a mutable object in " + nameOf(field) + ", and a restore " +
                "would make a second one: store a copy, or use an enum, an immutable record or List.of");
        }
    }

    /** Returns true once for each changed field, however many logs or simulated members run the service. */
    public boolean markReported(final String change)
    {
        return reported.add(change);
    }

    /** Records the present values of the static fields of the state's classes. */
    public Baseline baseline()
    {
        return new Baseline(own, this::dataIn);
    }

    /** Also records the static fields of the application's other classes, and those made for several threads. */
    public Baseline strictBaseline()
    {
        final Class<?> root = types.root.getRawClass();
        final Stream<Field> used = ClassReferences.ofApplication(root).stream()
            .flatMap(references -> references.statics.stream())
            .filter(field -> ClassReferences.domainOf(field.getDeclaringClass()).equals(ClassReferences.domainOf(root)))
            .filter(field -> !Modifier.isTransient(field.getModifiers()) && field.trySetAccessible());
        return new Baseline(Stream.concat(own.stream(), used).distinct().toList(),
            value -> Stream.concat(dataIn(value).stream(), Stream.ofNullable(summaryOf(value))).toList());
    }

    /** What can be read of a value while other threads use it. */
    private static Object summaryOf(final Object value)
    {
        if (value instanceof Number || value instanceof AtomicBoolean)
        {
            return value.toString();
        }
        if (value instanceof Map<?, ?> map)
        {
            return map.size();
        }
        if (value instanceof Collection<?> items)
        {
            return items.size();
        }
        return value instanceof AtomicReference<?> reference ? reference.get() : value;
    }

    /** The contents of the static fields at one time. */
    public static final class Baseline
    {
        private final List<Field> fields;
        private final Function<Object, List<Object>> contents;
        private final List<List<Object>> values;

        private Baseline(final List<Field> fields, final Function<Object, List<Object>> contents)
        {
            this.fields = fields;
            this.contents = contents;
            values = fields.stream().map(this::valuesOf).toList();
        }

        private List<Object> valuesOf(final Field field)
        {
            return contents.apply(read(field, null));
        }

        /** Names the fields that have changed since, as in "the static field Bank.lastId". */
        public List<String> changes()
        {
            return IntStream.range(0, fields.size()).filter(this::hasChanged).mapToObj(i -> nameOf(fields.get(i)))
                .toList();
        }

        private boolean hasChanged(final int index)
        {
            final List<Object> before = values.get(index);
            final List<Object> now = valuesOf(fields.get(index));
            return before.size() != now.size() ||
                !IntStream.range(0, now.size()).allMatch(at -> Values.isSame(before.get(at), now.get(at)));
        }
    }

    private static String nameOf(final Field field)
    {
        return (field.isEnumConstant() ? "a field of the enum constant " : "the static field ") +
            field.getDeclaringClass().getSimpleName() + "." + field.getName();
    }

    /** Lists a value and all that it holds, as far as those are data: not a logger, a node or the service itself. */
    private List<Object> dataIn(final Object value)
    {
        final List<Object> data = new ArrayList<>();
        final ObjectNumbers met = new ObjectNumbers();
        Stream.of(value).filter(this::isData).forEach(data::add);
        for (int i = 0; i < data.size(); i++)
        {
            if (Values.tagOf(data.get(i)) == null && met.meet(data.get(i)) == ObjectNumbers.NONE)
            {
                partsOf(data.get(i)).filter(this::isData).forEach(data::add);
            }
        }
        return data;
    }

    private boolean isData(final Object value)
    {
        return value != null && !types.root.hasRawClass(value.getClass()) && (Values.isLeaf(value) ||
            value instanceof Record || value.getClass().isArray() || Container.of(value) != null ||
            types.find(value.getClass()) != null);
    }

    private Stream<?> partsOf(final Object value)
    {
        final Class<?> type = value.getClass();
        if (type.isArray())
        {
            return value instanceof Object[] items ?
                Stream.of(items) : Stream.of(Arrays.deepHashCode(new Object[] {value}));
        }
        final Container kind = Container.of(value);
        if (kind != null)
        {
            return isForThreads(type) ? Stream.empty() : itemsOf(kind, value);
        }
        final StoredClass stored = types.find(type);
        return stored != null && stored.json != null ? Stream.empty() : Internals.fieldsOf(type)
            .filter(field -> !Modifier.isStatic(field.getModifiers()) && isWatched(field) && field.trySetAccessible())
            .map(field -> read(field, value));
    }

    /** Other threads may change a cache meanwhile, under a lock that Synod does not know. */
    private static Stream<?> itemsOf(final Container kind, final Object container)
    {
        try
        {
            return kind.itemsOf(container).toList().stream();
        }
        catch (final RuntimeException changedMeanwhile)
        {
            return Stream.empty();
        }
    }

    private static boolean isForThreads(final Class<?> container)
    {
        return !container.getPackageName().equals("java.util") || container.getSimpleName().startsWith("Synchronized");
    }

    private static Object read(final Field field, final Object owner)
    {
        try
        {
            return field.get(owner);
        }
        catch (final IllegalAccessException ex)
        {
            throw new StateException("open the package of " + field + " to Synod", ex);
        }
    }
}
