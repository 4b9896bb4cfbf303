// SPDX-License-Identifier: Apache-2.0
package io.synod.services.json;

import java.io.IOException;
import java.lang.reflect.Modifier;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.type.TypeFactory;

/** Encodes a value of a sealed type under the simple name of its class: <code>{"Limit":{"price":5}}</code>. */
public final class SealedTypes
{
    private SealedTypes()
    {
    }

    static boolean isSealed(final Class<?> type)
    {
        return type.isSealed() && !type.getName().startsWith("java.") && (type.isInterface() ||
            (Modifier.isAbstract(type.getModifiers()) && !type.isEnum() && !TypeScan.isCustom(type)));
    }

    /** Returns a class with the type arguments that follow from a declared type. */
    public static JavaType subtype(final JavaType declared, final Class<?> actual)
    {
        final TypeFactory types = TypeFactory.defaultInstance();
        return actual.getTypeParameters().length == 0 ?
            types.constructType(actual) : types.constructSpecializedType(declared, actual);
    }

    /** Returns the classes that a value of this type can have, by their simple names. */
    public static Map<String, Class<?>> classesOf(final Class<?> type)
    {
        if (!isSealed(type))
        {
            return Map.of(type.getSimpleName(), type);
        }
        final Map<String, Class<?>> classes = new TreeMap<>();
        for (final Class<?> permitted : type.getPermittedSubclasses())
        {
            classesOf(permitted).forEach((name, found) ->
            {
                if (!found.equals(classes.computeIfAbsent(name, unused -> found)))
                {
                    throw new IllegalArgumentException(
                        type.getName() + " permits two classes named " + name + ": rename one of them");
                }
            });
        }
        return classes;
    }

    /** Returns the class of a value. For an enum constant with a body, that is the enum. */
    public static Class<?> classOf(final Object value)
    {
        return value instanceof Enum<?> constant ? constant.getDeclaringClass() : value.getClass();
    }

    static final class Writer extends JsonSerializer<Object>
    {
        private final Map<Class<?>, String> names = new HashMap<>();
        private final Map<Class<?>, JavaType> subtypes = new HashMap<>();

        Writer(final JavaType declared, final Schema schema)
        {
            final Class<?> type = declared.getRawClass();
            classesOf(type).forEach((name, permitted) ->
            {
                if (schema.has(type.getSimpleName() + "." + name))
                {
                    names.put(permitted, name);
                    subtypes.put(permitted, subtype(declared, permitted));
                }
            });
        }

        @Override
        public void serialize(final Object value, final JsonGenerator out, final SerializerProvider provider)
            throws IOException
        {
            final String name = names.get(classOf(value));
            if (name == null)
            {
                provider.reportMappingProblem("%s is not in the active version", classOf(value).getSimpleName());
            }
            out.writeStartObject();
            out.writeFieldName(name);
            provider.findContentValueSerializer(subtypes.get(classOf(value)), null).serialize(value, out, provider);
            out.writeEndObject();
        }
    }

    static final class Reader extends JsonDeserializer<Object>
    {
        private final JavaType type;
        private final Map<String, Class<?>> classes;

        Reader(final JavaType type)
        {
            this.type = type;
            classes = classesOf(type.getRawClass());
        }

        @Override
        public Object deserialize(final JsonParser in, final DeserializationContext context) throws IOException
        {
            final String name = in.isExpectedStartObjectToken() ? in.nextFieldName() : null;
            final Class<?> found = name == null ? null : classes.get(name);
            if (found == null || in.nextToken() == JsonToken.VALUE_NULL)
            {
                return context.reportInputMismatch(type, "expected one of %s", classes.keySet());
            }
            final Object value = context.readValue(in, subtype(type, found));
            return in.nextToken() == JsonToken.END_OBJECT ? value :
                context.reportInputMismatch(type, "expected only one of %s", classes.keySet());
        }
    }
}
