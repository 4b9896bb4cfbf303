// SPDX-License-Identifier: Apache-2.0
package io.synod.services.calls;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import org.agrona.UnsafeApi;

import io.synod.services.json.JsonOutput;
import io.synod.services.types.Instances;

/** The fields that a declared exception adds to those of the JDK's exceptions. */
public final class ExceptionCodec
{
    private static final long MESSAGE = UnsafeApi.objectFieldOffset(Throwable.class, "detailMessage");

    private final Class<?> type;
    private final Map<String, Field> fields = new TreeMap<>();
    private final Map<String, Codec> codecs = new HashMap<>();

    ExceptionCodec(final Class<?> type)
    {
        this.type = type;
    }

    void add(final Field field, final Codec codec)
    {
        fields.put(field.getName(), field);
        codecs.put(field.getName(), codec);
    }

    /** Returns a JSON object; null if the exception has no fields. */
    public String fieldsOf(final Exception thrown) throws IOException
    {
        if (fields.isEmpty())
        {
            return null;
        }
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (JsonGenerator out = JsonOutput.generatorOf(bytes))
        {
            out.writeStartObject();
            for (final Field field : fields.values())
            {
                out.writeFieldName(field.getName());
                codecs.get(field.getName()).write(field.get(thrown), out);
            }
            out.writeEndObject();
        }
        catch (final IllegalAccessException ex)
        {
            throw new IOException(ex);
        }
        return bytes.toString(StandardCharsets.UTF_8);
    }

    /** Creates the exception. The parser is at the object with its fields, if the response has one. */
    public Exception read(final String message, final JsonParser in) throws IOException, ReflectiveOperationException
    {
        final Exception created = create(message);
        final boolean hasFields = in.hasToken(JsonToken.START_OBJECT);
        for (String name = hasFields ? in.nextFieldName() : null; name != null; name = in.nextFieldName())
        {
            in.nextToken();
            if (fields.containsKey(name))
            {
                fields.get(name).set(created, codecs.get(name).read(in));
            }
            else
            {
                in.skipChildren();
            }
        }
        return created;
    }

    private Exception create(final String message) throws ReflectiveOperationException
    {
        final Constructor<?> constructor = Stream.of(type.getDeclaredConstructors())
            .filter(each -> List.of(each.getParameterTypes()).equals(List.of(String.class)) && each.trySetAccessible())
            .findFirst().orElse(Instances.constructorOf(type));
        final Exception created = (Exception)(constructor == null ? Instances.allocate(type) :
            constructor.getParameterCount() == 0 ? constructor.newInstance() : constructor.newInstance(message));
        if (type.getMethod("getMessage").getDeclaringClass() == Throwable.class)
        {
            // A constructor may add text to its argument, or have none.
            UnsafeApi.putReference(created, MESSAGE, message);
        }
        return created;
    }
}
