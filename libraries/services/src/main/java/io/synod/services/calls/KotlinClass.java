// SPDX-License-Identifier: Apache-2.0
package io.synod.services.calls;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What only Kotlin's compiler knows about a class: which values may be null, and the parameters of its primary
 * constructor. The compiler records that in the annotation {@code kotlin.Metadata}, as a protobuf message whose field
 * numbers are those of Kotlin's {@code metadata.proto}. A Java class has no members here.
 */
final class KotlinClass
{
    private static final int CONSTRUCTOR = 8;
    private static final int FUNCTION = 9;
    private static final int PROPERTY = 10;
    private static final int CONSTRUCTOR_PARAMETER = 2;
    private static final int FUNCTION_PARAMETER = 6;
    /** These are the same in functions, properties and parameters. */
    private static final int NAME = 2;
    private static final int TYPE = 3;

    private static final int FLAGS = 1;
    private static final int HAS_DEFAULT = 1 << 1;
    private static final int IS_SECONDARY = 1 << 4;
    private static final int PROPERTY_FLAGS = 11;
    private static final int IS_LATEINIT = 1 << 12;

    /** The fields of a type, and of its arguments. */
    private static final int ARGUMENT = 2;
    private static final int ARGUMENT_TYPE = 2;
    private static final int IS_NULLABLE = 3;
    private static final int UPPER_BOUND = 5;
    private static final int CLASS_NAME = 6;

    record Parameter(String name, boolean hasDefault)
    {
    }

    private final Message message;
    private final String[] names;

    KotlinClass(final Class<?> type)
    {
        final String data = String.join("", stringsOf(type, "d1"));
        // After its first character, each stands for a byte. A table of names comes before the class.
        final ByteBuffer bytes = ByteBuffer.wrap(
            data.startsWith("\0") ? data.substring(1).getBytes(StandardCharsets.ISO_8859_1) : new byte[1]);
        Message.block(bytes);
        message = new Message(bytes);
        names = stringsOf(type, "d2");
    }

    private static String[] stringsOf(final Class<?> type, final String element)
    {
        try
        {
            for (final Annotation each : type.getDeclaredAnnotations())
            {
                final Class<?> metadata = each.annotationType();
                if (metadata.getName().equals("kotlin.Metadata") && metadata.getMethod("k").invoke(each).equals(1))
                {
                    return (String[])metadata.getMethod(element).invoke(each);
                }
            }
            return new String[0];
        }
        catch (final ReflectiveOperationException ex)
        {
            throw new IllegalArgumentException("Kotlin's metadata of " + type.getName() + " cannot be read: check " +
                "that kotlin-stdlib is on the class path", ex);
        }
    }

    /** The parameters of the primary constructor. */
    List<Parameter> parameters()
    {
        return message.all(CONSTRUCTOR).filter(constructor -> (constructor.number(FLAGS) & IS_SECONDARY) == 0)
            .flatMap(constructor -> constructor.all(CONSTRUCTOR_PARAMETER))
            .map(parameter -> new Parameter(nameOf(parameter), (parameter.number(FLAGS) & HAS_DEFAULT) != 0)).toList();
    }

    Nulls ofProperty(final String name)
    {
        return message.all(PROPERTY).filter(property -> nameOf(property).equals(name))
            .flatMap(property -> property.all(TYPE).map(KotlinClass::nullsOf).map(nulls ->
                (property.number(PROPERTY_FLAGS) & IS_LATEINIT) == 0 ? nulls : nulls.with(Nulls.Mark.NONE)))
            .findFirst().orElse(Nulls.UNKNOWN);
    }

    Nulls ofParameter(final Method method, final int index)
    {
        // A function that takes a value class has a suffix after a hyphen.
        final String name = method.getName().split("-", 2)[0];
        return message.all(FUNCTION).filter(function -> nameOf(function).equals(name))
            .filter(function -> function.all(FUNCTION_PARAMETER).count() == method.getParameterCount())
            .flatMap(function -> function.all(FUNCTION_PARAMETER).skip(index).limit(1))
            .flatMap(parameter -> parameter.all(TYPE)).map(KotlinClass::nullsOf).findFirst().orElse(Nulls.UNKNOWN);
    }

    private String nameOf(final Message member)
    {
        return names[(int)member.number(NAME)];
    }

    /** A type parameter, or a type that comes from Java, says nothing unless it has a question mark. */
    private static Nulls nullsOf(final Message type)
    {
        final boolean isDefinite = type.has(CLASS_NAME) && !type.has(UPPER_BOUND);
        return new Nulls(
            type.number(IS_NULLABLE) != 0 ? Nulls.Mark.NULLABLE : isDefinite ? Nulls.Mark.NOT_NULL : Nulls.Mark.NONE,
            type.all(ARGUMENT).map(argument ->
                argument.all(ARGUMENT_TYPE).map(KotlinClass::nullsOf).findFirst().orElse(Nulls.UNKNOWN)).toList());
    }

    /** The fields of a protobuf message, by their numbers. */
    private static final class Message
    {
        private final Map<Integer, List<Object>> fields = new HashMap<>();

        Message(final ByteBuffer bytes)
        {
            while (bytes.hasRemaining())
            {
                final int tag = (int)varint(bytes);
                fields.computeIfAbsent(tag >>> 3, number -> new ArrayList<>()).add(switch (tag & 7)
                {
                    case 0 -> Long.valueOf(varint(bytes));
                    case 1 -> Long.valueOf(bytes.getLong());
                    case 2 -> block(bytes);
                    default -> Long.valueOf(bytes.getInt());
                });
            }
        }

        static ByteBuffer block(final ByteBuffer bytes)
        {
            final int length = (int)varint(bytes);
            final ByteBuffer block = bytes.slice(bytes.position(), length);
            bytes.position(bytes.position() + length);
            return block;
        }

        private static long varint(final ByteBuffer bytes)
        {
            final byte first = bytes.get();
            return first >= 0 ? first : (first & 0x7f) | (varint(bytes) << 7);
        }

        boolean has(final int field)
        {
            return fields.containsKey(field);
        }

        /** Returns 0 if the field is absent. */
        long number(final int field)
        {
            return has(field) ? (Long)fields.get(field).get(0) : 0;
        }

        Stream<Message> all(final int field)
        {
            return fields.getOrDefault(field, List.of()).stream().map(each -> new Message(((ByteBuffer)each).slice()));
        }
    }
}
