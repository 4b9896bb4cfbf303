// SPDX-License-Identifier: Apache-2.0
package io.synod.services.json;

import java.io.IOException;
import java.util.Map;
import java.util.Objects;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.SerializerProvider;

/** Writes the collections and maps of arguments, results, events and timers, with hash tables in a canonical order. */
public final class MessageCollections extends JsonSerializer<Object>
{
    private final JavaType type;
    private final ObjectMapper mapper;
    private volatile ObjectWriter keys;

    MessageCollections(final JavaType type, final ObjectMapper mapper)
    {
        this.type = type;
        this.mapper = mapper;
    }

    @Override
    public void serialize(final Object value, final JsonGenerator out, final SerializerProvider provider)
        throws IOException
    {
        if (keys == null)
        {
            keys = mapper.writerFor(type.isMapLikeType() ? type.getKeyType() : type.getContentType());
        }
        final JsonSerializer<Object> values = provider.findContentValueSerializer(type.getContentType(), null);
        if (!type.isMapLikeType())
        {
            out.writeStartArray();
            for (final Object item : CanonicalOrder.itemsOf(value, keys))
            {
                write(item, values, out, provider);
            }
            out.writeEndArray();
            return;
        }
        final JsonSerializer<Object> names = provider.findKeySerializer(type.getKeyType(), null);
        out.writeStartObject();
        for (final Object item : CanonicalOrder.itemsOf(value, keys))
        {
            final Map.Entry<?, ?> entry = (Map.Entry<?, ?>)item;
            names.serialize(Objects.requireNonNull(entry.getKey(), "a map has the key null"), out, provider);
            write(entry.getValue(), values, out, provider);
        }
        out.writeEndObject();
    }

    public static void write(
        final Object item,
        final JsonSerializer<Object> serializer,
        final JsonGenerator out,
        final SerializerProvider provider) throws IOException
    {
        if (item == null)
        {
            out.writeNull();
        }
        else
        {
            serializer.serialize(item, out, provider);
        }
    }
}
