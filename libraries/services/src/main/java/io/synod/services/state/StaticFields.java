// SPDX-License-Identifier: Apache-2.0
package io.synod.services.state;

import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The static fields that a service's code uses in the application's classes, and the data that they lead to. A logger,
 * a metric or any other object of a library is not data, unless it is a collection.
 */
public final class StaticFields
{
    /** Mutable classes of the JDK whose {@code toString} shows their value. */
    private static final List<Class<?>> SHOWN_AS_TEXT = List.of(Number.class, CharSequence.class, AtomicBoolean.class,
        AtomicIntegerArray.class, AtomicLongArray.class, BitSet.class, Date.class);
    private static final Set<Class<?>> GENERATORS = Set.of(Random.class, SplittableRandom.class);
    /** The start of the names of Synod's classes. */
    private static final String SYNOD = StaticFields.class.getPackageName().replaceFirst("services[.]state$", "");

    private final StateTypes types;
    private final Set<Class<?>> nests;
    private final List<Field> fields;

    /** {@code stored} are the classes of the state, which have the constants of its enums. */
    StaticFields(final StateTypes types, final List<Class<?>> stored)
    {
        this.types = types;
        final List<Class<?>> roots = Stream.concat(Stream.of(types.root.getRawClass()), stored.stream()).toList();
        nests = roots.stream().map(Class::getNestHost).collect(Collectors.toSet());
        fields = Stream.concat(stored.stream().flatMap(ClassReferences::fieldsOf),
            ClassReferences.reachedFrom(roots, this::isOwn).stream().flatMap(code -> code.statics.stream()))
            .distinct().filter(field -> Modifier.isStatic(field.getModifiers()) && !field.isSynthetic())
            .filter(field -> isOwn(field.getDeclaringClass()) && isWatched(field)).toList();
    }

    /**
     * Protobuf's generated classes cache sizes and parsers in fields that nobody can mark. Synod has caches too, and a
     * build may have moved it into the application's package.
     */
    private boolean isOwn(final Class<?> type)
    {
        return types.shapes.origin().hasOwnPackage(type) && !Internals.isOfJdk(type) && !ClassTraits.isMessage(type) &&
            (!type.getName().startsWith(SYNOD) || nests.contains(type.getNestHost()));
    }

    private static boolean isWatched(final Field field)
    {
        return !Modifier.isTransient(field.getModifiers()) && field.trySetAccessible();
    }

    /** Records the present contents. That initializes the classes of the fields. */
    public Baseline baseline()
    {
        return new Baseline();
    }

    /** The contents of the static fields at one time. */
    public final class Baseline
    {
        private final List<List<Object>> values = fields.stream().map(StaticFields.this::valuesOf).toList();

        private Baseline()
        {
        }

        /** Names the fields that have changed since, as in "the static field Bank.lastId". */
        public List<String> changes()
        {
            return IntStream.range(0, fields.size()).filter(i -> !values.get(i).equals(valuesOf(fields.get(i))))
                .mapToObj(i -> Constants.nameOf(fields.get(i))).toList();
        }
    }

    /** An object counts only by its class and its contents, since a view may create it anew each time. */
    private List<Object> valuesOf(final Field field)
    {
        return dataIn(field).stream().map(value -> Values.isLeaf(value) ? value : value.getClass()).toList();
    }

    /** Lists the data that a static field leads to. */
    private List<Object> dataIn(final Field field)
    {
        final List<Object> data = new ArrayList<>();
        final ObjectNumbers met = new ObjectNumbers();
        try
        {
            Stream.of(Constants.read(field, null)).filter(this::isData).forEach(data::add);
        }
        catch (final LinkageError failedInitializer)
        {
            // No command can use such a class.
        }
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
        return value != null && !types.root.hasRawClass(value.getClass()) && !value.getClass().isHidden() &&
            (Values.isLeaf(value) || hasOwnFields(value) || contentsOf(value) != null);
    }

    private boolean hasOwnFields(final Object value)
    {
        final Class<?> type = value.getClass();
        return isOwn(type) || types.find(type) != null && !Internals.isOfJdk(type) && !ClassTraits.isMessage(type);
    }

    private Stream<?> partsOf(final Object value)
    {
        final Stream<?> contents = contentsOf(value);
        if (contents != null || !hasOwnFields(value))
        {
            return contents == null ? Stream.empty() : contents;
        }
        return Internals.stateFieldsOf(value.getClass())
            .filter(field -> !Internals.isOfJdk(field.getDeclaringClass()) && isWatched(field))
            .map(field -> Constants.read(field, value));
    }

    /** Returns null unless a value is an array, a collection or a holder of the JDK. The stream is lazy. */
    private static Stream<?> contentsOf(final Object value)
    {
        final Class<?> type = value.getClass();
        if (type.isArray())
        {
            return value instanceof Object[] items ? Stream.of(items) :
                Stream.of(value).map(primitives -> Arrays.deepHashCode(new Object[] {primitives}));
        }
        if (value instanceof Collection || value instanceof Map)
        {
            return Stream.of(value).flatMap(StaticFields::itemsOf);
        }
        if (GENERATORS.contains(type))
        {
            return Internals.stateFieldsOf(type).map(field -> Internals.reader(field).apply(value));
        }
        if (value instanceof AtomicReferenceArray<?> references)
        {
            return IntStream.range(0, references.length()).mapToObj(references::get);
        }
        if (value instanceof AtomicReference<?> || value instanceof Optional<?>)
        {
            return value instanceof Optional<?> optional ? optional.stream() :
                Stream.ofNullable(((AtomicReference<?>)value).get());
        }
        return Internals.isOfJdk(type) && SHOWN_AS_TEXT.stream().anyMatch(each -> each.isInstance(value)) ?
            Stream.of(value).map(Objects::toString) : null;
    }

    /** Other threads may change a collection meanwhile, under a lock that Synod does not know. */
    private static Stream<?> itemsOf(final Object container)
    {
        try
        {
            return container instanceof Map<?, ?> map ?
                Stream.concat(Stream.of(map.keySet().toArray()), Stream.of(map.values().toArray())) :
                Stream.of(((Collection<?>)container).toArray());
        }
        catch (final RuntimeException changedMeanwhile)
        {
            return Stream.empty();
        }
    }

    /** Throws if a field leads to an object that {@code isInState} accepts. */
    void checkUnshared(final Predicate<Object> isInState) throws IOException
    {
        for (final Field field : fields)
        {
            Constants.checkField(field, dataIn(field), isInState);
        }
    }
}
