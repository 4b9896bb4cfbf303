// SPDX-License-Identifier: Apache-2.0
package io.synod.services.calls;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.synod.services.types.Instances;
import io.synod.services.types.Shape;

/**
 * Creates the instances of a transparent class from the values that were sent. It runs the canonical constructor of a
 * record, or the primary constructor of a Kotlin class, which check those values and supply the defaults.
 */
final class Creator
{
    private final Shape shape;
    /** Null if the class has no constructor that takes its fields. */
    private final Constructor<?> constructor;
    /** For each of its parameters, the index of the field. */
    private final int[] parameters;
    /** The fields that have a default. If there are any, the constructor also takes masks of the omitted ones. */
    private final BitSet defaults = new BitSet();

    Creator(final Shape shape, final KotlinClass kotlin)
    {
        this.shape = shape;
        final List<String> names = shape.fields().stream().map(Field::getName).toList();
        final int[] indexes = shape.type().isRecord() ? IntStream.range(0, names.size()).toArray() :
            kotlin.parameters().stream().mapToInt(parameter -> names.lastIndexOf(parameter.name())).toArray();
        final boolean hasDefaults = kotlin.parameters().stream().anyMatch(KotlinClass.Parameter::hasDefault);
        constructor = IntStream.of(indexes).anyMatch(index -> index < 0) ? null : find(indexes, hasDefaults);
        parameters = constructor == null ? new int[0] : indexes;
        for (int i = 0; hasDefaults && i < parameters.length; i++)
        {
            defaults.set(parameters[i], kotlin.parameters().get(i).hasDefault());
        }
    }

    private Constructor<?> find(final int[] indexes, final boolean hasDefaults)
    {
        final List<String> types = new ArrayList<>();
        IntStream.of(indexes).forEach(index -> types.add(shape.fields().get(index).getType().getName()));
        if (hasDefaults)
        {
            types.addAll(Collections.nCopies((indexes.length + Integer.SIZE - 1) / Integer.SIZE, "int"));
            types.add("kotlin.jvm.internal.DefaultConstructorMarker");
        }
        return Stream.of(shape.type().getDeclaredConstructors()).filter(each ->
            Stream.of(each.getParameterTypes()).map(Class::getName).toList().equals(types) && each.trySetAccessible())
            .findFirst().orElse(null);
    }

    /** Whether a field that is not sent gets a value from the class, instead of null, 0 or false. */
    boolean initializes(final int field)
    {
        return IntStream.of(parameters).anyMatch(index -> index == field) ?
            defaults.get(field) : constructor != null || Instances.constructorOf(shape.type()) != null;
    }

    /** Both arrays are indexed like the fields. A field that was not sent has null, 0 or false as its value. */
    Object create(final Object[] values, final boolean[] isSent) throws ReflectiveOperationException
    {
        if (shape.type().isRecord() && defaults.isEmpty())
        {
            return shape.create(values);
        }
        final Object created =
            constructor == null ? shape.create() : constructor.newInstance(argumentsOf(values, isSent));
        for (int i = 0; i < values.length && !shape.type().isRecord(); i++)
        {
            final Field field = shape.fields().get(i);
            // Newer JVMs warn about each write to a final field.
            if (isSent[i] && !(field.getType().isPrimitive() ?
                values[i].equals(field.get(created)) : values[i] == field.get(created)))
            {
                field.set(created, values[i]);
            }
        }
        return created;
    }

    private Object[] argumentsOf(final Object[] values, final boolean[] isSent)
    {
        final Object[] arguments = new Object[constructor.getParameterCount()];
        Arrays.fill(arguments, parameters.length, Math.max(parameters.length, arguments.length - 1), 0);
        for (int i = 0; i < parameters.length; i++)
        {
            arguments[i] = values[parameters[i]];
            if (!isSent[parameters[i]] && defaults.get(parameters[i]))
            {
                final int mask = parameters.length + i / Integer.SIZE;
                arguments[mask] = (Integer)arguments[mask] | (1 << (i % Integer.SIZE));
            }
        }
        return arguments;
    }
}
