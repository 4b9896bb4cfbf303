// SPDX-License-Identifier: Apache-2.0
package io.synod.services.types;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Currency;
import java.util.Deque;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

import org.agrona.UnsafeApi;

/** Gives each class its {@link Shape}. A class is refused unless all of its fields are accounted for. */
public final class Shapes
{
    private static final String ADAPT = "name an Adapter for it in @Adapters";
    private static final Set<Class<?>> VALUES = Set.of(Boolean.class, Byte.class, Short.class, Character.class,
        Integer.class, Long.class, Float.class, Double.class, String.class, BigInteger.class, BigDecimal.class,
        UUID.class, Currency.class, Instant.class, Duration.class, LocalDate.class, LocalTime.class,
        LocalDateTime.class, OffsetDateTime.class, OffsetTime.class, ZonedDateTime.class, ZoneId.class,
        ZoneOffset.class, Period.class, MonthDay.class, Year.class, YearMonth.class);
    private static final Set<Class<?>> ATOMICS = Set.of(AtomicLong.class, AtomicInteger.class, AtomicBoolean.class);
    private static final Set<Class<?>> COLLECTIONS = Set.of(List.class, ArrayList.class,
        LinkedList.class, Queue.class, Deque.class, ArrayDeque.class, PriorityQueue.class, Set.class,
        LinkedHashSet.class, SortedSet.class, NavigableSet.class, TreeSet.class, EnumSet.class, Map.class,
        LinkedHashMap.class, SortedMap.class, NavigableMap.class, TreeMap.class, EnumMap.class);
    private static final Set<String> SERIALIZATION =
        Set.of("writeObject", "readObject", "writeExternal", "writeReplace");
    private static final List<String> UNDECLARED = List.of(
        "kotlin.collections.EmptyList", "kotlin.collections.EmptySet", "kotlin.collections.EmptyMap",
        "kotlin.collections.builders.ListBuilder", "kotlin.collections.builders.SetBuilder",
        "kotlin.collections.builders.MapBuilder", "com.google.common.collect.ImmutableList",
        "com.google.common.collect.ImmutableSet", "com.google.common.collect.ImmutableMap");

    /** Who creates the instance that a restore fills. */
    private enum Creation
    {
        BY_FACTORY, BY_SYNOD
    }

    private final Map<Class<?>, Shape> known = new ConcurrentHashMap<>();
    private final Map<Class<?>, Rule> adapters;
    private final Origin origin;

    /** {@code adapters} are the application's own rules. */
    public Shapes(final Map<Class<?>, Rule> adapters, final Origin origin)
    {
        this.adapters = Map.copyOf(adapters);
        this.origin = origin;
    }

    public static Shapes withoutAdapters()
    {
        return new Shapes(Map.of(), new Origin(List.of(), List.of(), Origin.Basis.PACKAGE));
    }

    /** Looks at one class, and not at the types of its fields. */
    public Shape of(final Class<?> type)
    {
        return known.computeIfAbsent(type, this::decide);
    }

    /** The shape of the class that implements a service. Its factory creates it, so only its fields matter. */
    public Shape ofService(final Class<?> type)
    {
        return ofFields(type, Creation.BY_FACTORY);
    }

    /** The application's own rules, by the classes that they keep. */
    public Map<Class<?>, Rule> adapters()
    {
        return adapters;
    }

    public Origin origin()
    {
        return origin;
    }

    /** Whether the application has its own rule for a class. */
    public boolean isAdapted(final Class<?> type)
    {
        return adapters.containsKey(type);
    }

    /** The read-only collections that functions return as a plain list, set or map, as far as a loader has them. */
    public List<Shape> undeclared(final ClassLoader loader)
    {
        final List<Shape> shapes = new ArrayList<>();
        for (final String name : UNDECLARED)
        {
            try
            {
                shapes.add(of(Class.forName(name, false, loader)));
            }
            catch (final ClassNotFoundException | LinkageError absent)
            {
                // The application does not use that library.
            }
        }
        shapes.removeIf(shape -> shape.rule() == null && shape.instance() == null);
        return shapes;
    }

    public static boolean isOfJdk(final Class<?> type)
    {
        return type.getClassLoader() == null || type.getClassLoader().equals(ClassLoader.getPlatformClassLoader());
    }

    private Shape decide(final Class<?> type)
    {
        if (type.isPrimitive() || VALUES.contains(type))
        {
            return Shape.of(Shape.Kind.VALUE, type);
        }
        if (type.isEnum() || type.isArray())
        {
            return Shape.of(type.isEnum() ? Shape.Kind.ENUM : Shape.Kind.ARRAY, type);
        }
        if (adapters.containsKey(type))
        {
            return Shape.of(type, adapters.get(type));
        }
        try
        {
            return isOfJdk(type) ? ofJdk(type) : ofOther(type);
        }
        catch (final RuntimeException | LinkageError ex)
        {
            return Shape.refusing(type, ", which Synod cannot inspect (" + ex + "): " + ADAPT);
        }
    }

    private static Shape ofJdk(final Class<?> type)
    {
        if (type == Optional.class || ATOMICS.contains(type))
        {
            return Shape.of(type == Optional.class ? Shape.Kind.OPTIONAL : Shape.Kind.ATOMIC, type);
        }
        if (COLLECTIONS.contains(type))
        {
            return Shape.of(Shape.Kind.COLLECTION, type);
        }
        if (isCollection(type))
        {
            return Shape.refusing(type, type.getSimpleName().contains("Hash") ? IterationOrder.REFUSAL :
                ", which is not supported: declare it as a List, Deque, Set or Map");
        }
        return Shape.refusing(type, ", which cannot be replicated: use numbers, strings, times, enums, records and " +
            "collections, or " + ADAPT + ". A field that does not affect any result can be transient");
    }

    private Shape ofOther(final Class<?> type)
    {
        final boolean isAbstract = Modifier.isAbstract(type.getModifiers());
        if (isAbstract && type.isSealed())
        {
            return Shape.of(Shape.Kind.SEALED, type);
        }
        final List<Field> fields = fieldsOf(type);
        final Class<?> base = hiddenBaseOf(type);
        final Object instance = base == null ? singletonOf(type, fields) : null;
        if (instance != null)
        {
            return new Shape(Shape.Kind.SINGLETON, type, List.of(), null, instance, null);
        }
        final boolean serializesItself = serializesItself(type);
        final Rule rule = Conventions.ruleFor(type, !isAbstract && !serializesItself);
        if (rule != null)
        {
            return Shape.of(type, rule);
        }
        final boolean isWrapper = !isAbstract && base == null && !serializesItself &&
            fields.stream().noneMatch(field -> isTransient(field) || field.getType().isArray()) &&
            fields.stream().anyMatch(field -> isCollection(field.getType()) &&
            // A library's subclass may rely on the class of the collection that its superclass wraps.
            (field.getDeclaringClass() == type || !origin.isOfLibrary(type)));
        if (isCollection(type) && !isWrapper)
        {
            return ofCollection(type, base == null ? List.of() : fields);
        }
        if (type.getName().equals("kotlin.Lazy"))
        {
            return Shape.refusing(type, ", whose function cannot be stored: compute the property in its getter");
        }
        if (isAbstract)
        {
            return Shape.refusing(type, ", which is abstract: use a concrete class, or make it sealed (Kotlin needs " +
                "jvmTarget 17 for that), or " + ADAPT);
        }
        return ofFields(type, Creation.BY_SYNOD);
    }

    /** {@code added} are the fields that it adds to a collection of the JDK. */
    private static Shape ofCollection(final Class<?> type, final List<Field> added)
    {
        for (final Field field : added)
        {
            if (!isTransient(field) && !Modifier.isFinal(field.getModifiers()))
            {
                return Shape.refusing(type, ", which adds the field " + field.getName() + " to a collection of the " +
                    "JDK: keep the collection in a field instead of extending it");
            }
        }
        final Object empty = Instances.empty(type);
        return empty != null && !IterationOrder.isDefined(empty) ?
            Shape.refusing(type, IterationOrder.REFUSAL) : Shape.of(Shape.Kind.COLLECTION, type);
    }

    private Shape ofFields(final Class<?> type, final Creation creation)
    {
        if (hiddenBaseOf(type) != null)
        {
            return Shape.refusing(type, ", which inherits hidden fields from " + hiddenBaseOf(type).getName() +
                ": keep the data in fields of your own, or " + ADAPT);
        }
        final List<Field> fields = fieldsOf(type);
        final boolean isInitialized = creation == Creation.BY_FACTORY || Instances.constructorOf(type) != null;
        for (final Field field : fields)
        {
            if (isTransient(field) && serializesItself(type))
            {
                return Shape.refusing(type, ", which serializes its transient field " + field.getName() +
                    " with its own code: " + (origin.isOfLibrary(type) ? "" : "remove that code, or ") + ADAPT);
            }
            // Names with $ are generated caches, which start empty.
            final boolean isMarked = isTransient(field) && !field.getName().startsWith("$");
            if (isMarked && origin.isOfLibrary(field.getDeclaringClass()))
            {
                return Shape.refusing(type, ", whose transient field " + field.getName() + " belongs to a library " +
                    "and may hold data: " + ADAPT + ". If the class is yours, add @OwnPackages(\"" +
                    field.getDeclaringClass().getPackageName() + "\") to the service's interface");
            }
            if (isMarked && !isInitialized)
            {
                return Shape.refusing(type, ", whose transient field " + field.getName() + " would lack its initial " +
                    "value after a restore: add a constructor without parameters");
            }
            if (!isTransient(field) && !field.trySetAccessible())
            {
                return Shape.refusing(type, ", whose fields are closed: open its package to Synod, or " + ADAPT);
            }
        }
        final List<String> components = !type.isRecord() ? List.of() :
            Stream.of(type.getRecordComponents()).map(RecordComponent::getName).toList();
        return new Shape(Shape.Kind.TRANSPARENT, type, fields.stream().filter(field -> !isTransient(field))
            .sorted(Comparator.comparingInt(field -> components.indexOf(field.getName()))).toList(), null, null, null);
    }

    /** Returns null unless a class has one instance, which cannot change. */
    private static Object singletonOf(final Class<?> type, final List<Field> fields)
    {
        final boolean isKotlin = Stream.of(type.getAnnotations())
            .anyMatch(annotation -> annotation.annotationType().getName().equals("kotlin.Metadata"));
        final boolean isConstant = fields.stream().allMatch(field ->
            isKotlin && Modifier.isFinal(field.getModifiers()) &&
            (field.getType().isPrimitive() || field.getType().isEnum() || VALUES.contains(field.getType())));
        if (!isConstant || type.isRecord() ||
            !Stream.of(type.getDeclaredConstructors()).allMatch(each -> Modifier.isPrivate(each.getModifiers())))
        {
            return null;
        }
        try
        {
            final Field instance = type.getDeclaredField("INSTANCE");
            return Modifier.isStatic(instance.getModifiers()) && Modifier.isFinal(instance.getModifiers()) &&
                instance.getType() == type ? staticValueOf(instance) : null;
        }
        catch (final ReflectiveOperationException absent)
        {
            return null;
        }
    }

    /** Kotlin's standard library does not open its packages on the module path. */
    private static Object staticValueOf(final Field field) throws ReflectiveOperationException
    {
        Class.forName(field.getDeclaringClass().getName(), true, field.getDeclaringClass().getClassLoader());
        return UnsafeApi.getReference(UnsafeApi.staticFieldBase(field), UnsafeApi.staticFieldOffset(field));
    }

    private static boolean serializesItself(final Class<?> type)
    {
        return lineOf(type).flatMap(each -> Stream.of(each.getDeclaredMethods()))
            .anyMatch(method -> SERIALIZATION.contains(method.getName()));
    }

    private static List<Field> fieldsOf(final Class<?> type)
    {
        return lineOf(type).filter(each -> !isOfJdk(each)).flatMap(Shapes::ownFields).toList();
    }

    private static Class<?> hiddenBaseOf(final Class<?> type)
    {
        return lineOf(type).filter(Shapes::hasHiddenState).findFirst().orElse(null);
    }

    /** The abstract collections of the JDK only count changes and cache views. */
    private static boolean hasHiddenState(final Class<?> type)
    {
        return isOfJdk(type) && ownFields(type).findAny().isPresent() &&
            !(isCollection(type) && type.getName().startsWith("java.util.Abstract"));
    }

    private static Stream<Class<?>> lineOf(final Class<?> type)
    {
        return Stream.iterate(type, Objects::nonNull, Class::getSuperclass);
    }

    private static Stream<Field> ownFields(final Class<?> type)
    {
        return Stream.of(type.getDeclaredFields()).filter(field -> !Modifier.isStatic(field.getModifiers()));
    }

    private static boolean isTransient(final Field field)
    {
        return Modifier.isTransient(field.getModifiers());
    }

    private static boolean isCollection(final Class<?> type)
    {
        return Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type);
    }
}
