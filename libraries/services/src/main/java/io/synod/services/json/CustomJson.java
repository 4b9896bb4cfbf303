// SPDX-License-Identifier: Apache-2.0
package io.synod.services.json;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.AnnotatedElement;
import java.util.Iterator;
import java.util.Objects;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JacksonAnnotation;
import com.fasterxml.jackson.annotation.JacksonAnnotationsInside;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBase;
import com.fasterxml.jackson.databind.deser.DefaultDeserializationContext;
import com.fasterxml.jackson.databind.ser.BeanPropertyWriter;
import com.fasterxml.jackson.databind.ser.PropertyWriter;

/** The encoding that Jackson's annotations give a class or a field whose contents Synod cannot store itself. */
public final class CustomJson
{
    private final ObjectMapper mapper;
    private final JavaType type;

    /** The name of a field of the type; null for the type itself. */
    private final String field;

    private CustomJson(final JavaType type, final String field, final ObjectMapper mapper)
    {
        this.type = type;
        this.field = field;
        this.mapper = mapper;
    }

    public static CustomJson ofClass(final JavaType type, final Schema schema)
    {
        return new CustomJson(type, null, Mappers.forCustomValues(schema));
    }

    public static CustomJson ofField(final JavaType owner, final String name, final Schema schema)
    {
        return new CustomJson(owner, name, Mappers.forCustomValues(schema));
    }

    /** Reads what clients send, so it loads no class by its name. {@code field} is null for the type itself. */
    public static CustomJson inCalls(final JavaType type, final String field)
    {
        return new CustomJson(type, field, ClassNames.reject(Mappers.forCustomValues(null)));
    }

    /** Whether annotations say how to write a class, and do not contradict each other. */
    public static boolean isWritten(final Class<?> type)
    {
        try
        {
            return TypeScan.isCustom(type);
        }
        catch (final IllegalArgumentException contradiction)
        {
            return false;
        }
    }

    /** Whether annotations say how to read a class. */
    public static boolean isRead(final Class<?> type)
    {
        return type.isAnnotationPresent(JsonDeserialize.class) ||
            Stream.concat(Stream.of(type.getDeclaredConstructors()), Stream.of(type.getDeclaredMethods()))
                .anyMatch(creator -> creator.isAnnotationPresent(JsonCreator.class));
    }

    public byte[] write(final Object value)
    {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (JsonGenerator out = mapper.createGenerator(bytes))
        {
            final SerializerProvider provider = mapper.getSerializerProviderInstance();
            serializer(provider).serialize(value, out, provider);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        return bytes.toByteArray();
    }

    private JsonSerializer<Object> serializer(final SerializerProvider provider) throws IOException
    {
        final JsonSerializer<Object> ofType = provider.findValueSerializer(type, null);
        final Iterator<PropertyWriter> properties = ofType.properties();
        while (properties.hasNext())
        {
            if (properties.next() instanceof BeanPropertyWriter property && property.getName().equals(field))
            {
                return property.hasSerializer() ?
                    property.getSerializer() : provider.findValueSerializer(property.getType(), property);
            }
        }
        return ofType;
    }

    public Object read(final byte[] json)
    {
        try (JsonParser in = mapper.createParser(JsonText.decode(json, 0, json.length)))
        {
            if (field == null)
            {
                return mapper.readValue(in, type);
            }
            final DeserializationContext context = ((DefaultDeserializationContext)mapper.getDeserializationContext())
                .createInstance(mapper.getDeserializationConfig(), in, null);
            in.nextToken();
            return ((BeanDeserializerBase)context.findRootValueDeserializer(type)).findProperty(field)
                .deserialize(in, context);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** Whether a class, a supertype or one of their members has any of Jackson's annotations. */
    public static boolean isAnnotated(final Class<?> type)
    {
        final Stream<AnnotatedElement> members = Stream.<AnnotatedElement[]>of(
            type.getDeclaredFields(), type.getDeclaredMethods(), type.getDeclaredConstructors()).flatMap(Stream::of);
        return Stream.concat(Stream.of(type), members).anyMatch(CustomJson::hasJacksonAnnotation) ||
            Stream.concat(Stream.of(type.getSuperclass()), Stream.of(type.getInterfaces()))
                .filter(Objects::nonNull).anyMatch(CustomJson::isAnnotated);
    }

    private static boolean hasJacksonAnnotation(final AnnotatedElement element)
    {
        return Stream.of(element.getAnnotations()).anyMatch(each ->
            each.annotationType().isAnnotationPresent(JacksonAnnotation.class) ||
            each.annotationType().isAnnotationPresent(JacksonAnnotationsInside.class));
    }
}
