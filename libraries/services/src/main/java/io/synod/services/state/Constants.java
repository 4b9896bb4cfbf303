// SPDX-License-Identifier: Apache-2.0
package io.synod.services.state;

import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.synod.services.types.Origin;

/**
 * The static fields that a service's code uses, and the fields of its enums. No snapshot has them, so the state must
 * not take a mutable object from them. The search here has to stay as it is, because the outcome of activations in
 * stored logs depends on it. {@link StaticFields} looks further, for snapshots.
 */
public final class Constants
{
    public final StaticFields statics;

    private final StateTypes types;

    /** The static fields of the state's classes, which include the constants of its enums. */
    private final List<Field> own;

    /** The final static fields of other classes that their code uses, directly or through the application's code. */
    private final List<Field> foreign;

    /** From before the first command. What a field gets later may come from the state, and differ between members. */
    private final List<List<Object>> initial;

    Constants(final StateTypes types)
    {
        this.types = types;
        final List<Class<?>> classes = types.classes.values().stream()
            .filter(stored -> stored.rule == null && !stored.isContext && !stored.isUndeclared)
            .<Class<?>>map(stored -> stored.type).filter(type -> !Internals.isOfJdk(type)).toList();
        own = classes.stream().flatMap(ClassReferences::fieldsOf).distinct()
            .filter(field -> Modifier.isStatic(field.getModifiers()) && isWatched(field) && field.trySetAccessible())
            .toList();
        final String domain = Origin.domainOf(types.root.getRawClass());
        foreign = ClassReferences.from(classes, type -> Origin.domainOf(type).equals(domain)).stream()
            .flatMap(references -> references.statics.stream()).distinct()
            .filter(field -> !own.contains(field) && !field.getType().isPrimitive())
            .filter(field -> isWatched(field) && Modifier.isFinal(field.getModifiers())).toList();
        initial = own.stream().map(field -> dataIn(read(field, null))).toList();
        statics = new StaticFields(types, classes);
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
        statics.checkUnshared(isInState);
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
            checkField(own.get(i), initial.get(i), isInState);
        }
    }

    static void checkField(final Field field, final List<Object> data, final Predicate<Object> isInState)
        throws IOException
    {
        if (data.stream().anyMatch(isInState))
        {
            throw new IOException("the state refers to a mutable object in " + nameOf(field) + ", and a restore " +
                "would make a second one: store a copy, or use an enum, an immutable record or List.of");
        }
    }

    static String nameOf(final Field field)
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

    static Object read(final Field field, final Object owner)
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
