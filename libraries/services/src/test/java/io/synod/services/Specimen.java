// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.TypeVariable;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;

/** One way to create instances of a class. It fills and observes them through their public methods alone. */
record Specimen(Class<?> type, Executable creator)
{
    private static final Pattern FILLS = Pattern.compile("add|addAndGet|addOccurrences|addTo|addToValue|put|putEdge|" +
        "putEdgeValue|enqueue|push|set|setTime|append|accept|incrementAndGet|left|right|nextInt");
    private static final Pattern LOOKS_UP = Pattern.compile("get|contains|containsKey|count|indexOf|occurrencesOf");

    /** These show how much room a collection has reserved, which is not part of its contents. */
    private static final Pattern SHOWS_ROOM = Pattern.compile("capacity|elements|resizeThreshold");
    private static final int MAX_ITEMS = 40;

    /** Returns the simplest way that works, the most elaborate one, and one that takes a comparator. */
    static List<Specimen> of(final Class<?> type)
    {
        if (Stream.of(type.getTypeParameters()).anyMatch(variable -> argumentFor(variable) == null))
        {
            return List.of();
        }
        final List<Specimen> working = Stream.<Executable>concat(Stream.of(type.getConstructors()),
            Stream.of(type.getMethods()).filter(method -> Modifier.isStatic(method.getModifiers()) &&
            type.isAssignableFrom(method.getReturnType()) && !method.getName().matches("now|random.*|current")))
            .sorted(Comparator.comparingInt(Executable::getParameterCount).thenComparing(Executable::toString))
            .map(creator -> new Specimen(type, creator)).filter(specimen -> specimen.create() != null).toList();
        return working.isEmpty() ? working : Stream.concat(Stream.of(working.get(0), working.get(working.size() - 1)),
            working.stream().filter(each -> List.of(each.creator.getParameterTypes()).contains(Comparator.class))
                .limit(1)).distinct().toList();
    }

    private static Class<?> argumentFor(final TypeVariable<?> variable)
    {
        final String bound = variable.getBounds()[0].getTypeName();
        return bound.startsWith(Enum.class.getName()) ? DayOfWeek.class :
            bound.matches("java[.]lang[.](Object|Number|Comparable.*)") ? Integer.class : null;
    }

    private boolean hasEnums()
    {
        return Stream.of(type.getTypeParameters()).map(Specimen::argumentFor).anyMatch(DayOfWeek.class::equals);
    }

    /** The type as a source declares it. */
    String declaration()
    {
        return type.getCanonicalName() + (type.getTypeParameters().length == 0 ? "" :
            Stream.generate((hasEnums() ? DayOfWeek.class : Integer.class)::getName)
                .limit(type.getTypeParameters().length).collect(Collectors.joining(", ", "<", ">")));
    }

    /** Returns null if that fails. */
    Object create()
    {
        try
        {
            final Object[] arguments = argumentsOf(creator, 3);
            final Object created = arguments == null ? null : creator instanceof Constructor<?> constructor ?
                constructor.newInstance(arguments) : ((Method)creator).invoke(null, arguments);
            return created instanceof Message message ? filled(message) : created;
        }
        catch (final ReflectiveOperationException | LinkageError ex)
        {
            return null;
        }
    }

    private static Message filled(final Message empty)
    {
        final Message.Builder builder = empty.toBuilder();
        for (final FieldDescriptor field : empty.getDescriptorForType().getFields())
        {
            final Object value = switch (field.getJavaType())
            {
                case MESSAGE -> builder.newBuilderForField(field).buildPartial();
                case ENUM -> field.getEnumType().getValues().get(field.getEnumType().getValues().size() - 1);
                case BYTE_STRING -> ByteString.copyFromUtf8("bytes");
                case STRING -> "text";
                case BOOLEAN -> true;
                case INT -> 1;
                case LONG -> 2L;
                case FLOAT -> 3f;
                case DOUBLE -> 4d;
            };
            if (value instanceof Message inner && !inner.isInitialized())
            {
                continue;
            }
            if (field.isRepeated())
            {
                builder.addRepeatedField(field, value);
            }
            else
            {
                builder.setField(field, value);
            }
        }
        return builder.buildPartial();
    }

    private Object[] argumentsOf(final Executable executable, final int number)
    {
        final Class<?>[] types = executable.getParameterTypes();
        final Object[] arguments =
            IntStream.range(0, types.length).mapToObj(i -> valueOf(types[i], number + i)).toArray();
        return Stream.of(arguments).allMatch(Objects::nonNull) ? arguments : null;
    }

    private Object valueOf(final Class<?> wanted, final int number)
    {
        if (wanted.isArray())
        {
            final Object array = Array.newInstance(wanted.getComponentType(), 3);
            IntStream.range(0, 3).forEach(i -> Array.set(array, i, valueOf(wanted.getComponentType(), number + 7 * i)));
            return array;
        }
        if (wanted.isPrimitive())
        {
            return wanted == boolean.class ? (Object)(number % 2 == 1) :
                wanted == char.class ? (Object)(char)('a' + number) :
                wanted == float.class ? (Object)(number / 32f) : (Object)(byte)number;
        }
        final boolean hasEnums = hasEnums();
        final Object item = hasEnums ? DayOfWeek.of(1 + number % 7) : number;
        final List<Object> items = hasEnums ? List.of(item) : List.of(number + 9, number, number + 4);
        final Map<Object, Object> map = new LinkedHashMap<>();
        items.forEach(each -> map.put(each, each));
        return Stream.of(item, Integer.toString(number), new ArrayList<>(items), new LinkedHashSet<>(items), map,
            Collections.reverseOrder(), DayOfWeek.class, Instant.ofEpochSecond(number), ZoneOffset.ofHours(2))
            .filter(wanted::isInstance).findFirst().orElse(null);
    }

    /** Those that may wait, and those that belong to every object, are left out. */
    private Stream<Method> methods()
    {
        return Stream.of(type.getMethods()).filter(method -> !Modifier.isStatic(method.getModifiers()) &&
            !List.of(method.getExceptionTypes()).contains(InterruptedException.class) &&
            (method.getDeclaringClass() != Object.class || method.getName().equals("toString")));
    }

    private static List<Method> inOrder(final Stream<Method> methods)
    {
        return methods.map(method -> Map.entry(method.getName() + " " + method, method))
            .sorted(Map.Entry.comparingByKey()).map(Map.Entry::getValue).toList();
    }

    /** Adds numbers in no order, and removes one. Calls that the class rejects change nothing. */
    void fill(final Object instance, final int... numbers)
    {
        final List<Method> fills = inOrder(methods().filter(method -> FILLS.matcher(method.getName()).matches()));
        for (final int number : numbers)
        {
            fills.forEach(method -> call(method, instance, number));
        }
        inOrder(methods().filter(method -> method.getName().equals("remove")))
            .forEach(method -> call(method, instance, numbers[0]));
    }

    /** Fills the caches that an instance may have. */
    void warmUp(final Object instance)
    {
        methods().filter(method -> method.getName().matches("hashCode|toString|keySet|values|entrySet|asMap"))
            .forEach(method -> call(method, instance, 0));
    }

    /** Shows an instance, adds to it, and then calls each method without parameters. That may empty it. */
    Map<String, String> observe(final Object instance)
    {
        final Map<String, String> seen = new LinkedHashMap<>();
        seen.put("at first", attempt(() -> instance));
        inOrder(methods().filter(method -> LOOKS_UP.matcher(method.getName()).matches())).forEach(method ->
            seen.put("at first " + method, call(method, instance, 1) + call(method, instance, 30)));
        fill(instance, 8, 2, 21);
        seen.put("filled", attempt(() -> instance));
        inOrder(methods().filter(method -> method.getParameterCount() == 0 && method.getReturnType() != void.class &&
            !SHOWS_ROOM.matcher(method.getName()).matches() && !method.getName().matches("join|shuffle.*")))
            .forEach(method -> seen.put(method.toString(), call(method, instance, 0)));
        return seen;
    }

    private String call(final Method method, final Object instance, final int number)
    {
        return attempt(() ->
        {
            final Object[] arguments = argumentsOf(method, number);
            // A public class may inherit the method from one that is not.
            method.trySetAccessible();
            return arguments == null ? null : method.invoke(instance, arguments);
        });
    }

    private static String attempt(final Callable<Object> result)
    {
        try
        {
            return show(result.call());
        }
        catch (final Exception ex)
        {
            return "throws " + (ex instanceof InvocationTargetException ? ex.getCause() : ex).getClass();
        }
    }

    private static String show(final Object value)
    {
        if (value != null && value.getClass().isArray())
        {
            return show(IntStream.range(0, Array.getLength(value)).mapToObj(i -> Array.get(value, i)).iterator());
        }
        if (value instanceof Iterator<?> items)
        {
            final StringBuilder text = new StringBuilder("[");
            for (int i = 0; i < MAX_ITEMS && items.hasNext(); i++)
            {
                text.append(items.next()).append(',');
            }
            return text.toString();
        }
        return value instanceof Iterable<?> items ? show(items.iterator()) :
            String.valueOf(value).replaceAll("[\\w.$/]+@\\p{XDigit}+", "an object");
    }

    @Override
    public String toString()
    {
        return type.getName() + " from " + (creator instanceof Method ? creator.getName() : "new") + Stream.of(
            creator.getParameterTypes()).map(Class::getSimpleName).collect(Collectors.joining(",", "(", ")"));
    }
}
