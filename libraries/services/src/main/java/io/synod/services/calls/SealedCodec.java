// SPDX-License-Identifier: Apache-2.0
package io.synod.services.calls;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;

import io.synod.services.json.SealedTypes;

/** Writes a value under the simple name of its class, which selects among the permitted classes only. */
final class SealedCodec extends Codec
{
    private final Map<String, Codec> byName = new TreeMap<>();
    private final Map<Class<?>, String> names = new HashMap<>();

    SealedCodec(final String name)
    {
        super(name);
    }

    void add(final Class<?> permitted, final Codec codec)
    {
        byName.put(permitted.getSimpleName(), codec);
        names.put(permitted, permitted.getSimpleName());
    }

    @Override
    void writeValue(final Object value, final JsonGenerator out) throws IOException
    {
        final Class<?> type = SealedTypes.classOf(value);
        final String name = names.get(type);
        if (name == null)
        {
            throw CodecException.inactive(description, type.getSimpleName());
        }
        out.writeStartObject();
        out.writeFieldName(name);
        byName.get(name).writeValue(value, out);
        out.writeEndObject();
    }

    @Override
    Object readValue(final JsonParser in) throws IOException
    {
        require(in.hasToken(JsonToken.START_OBJECT) && in.nextToken() == JsonToken.FIELD_NAME);
        final Codec codec = byName.get(in.currentName());
        if (codec == null)
        {
            throw CodecException.inactive(description, in.currentName());
        }
        require(in.nextToken() != JsonToken.VALUE_NULL);
        final Object value = codec.read(in);
        require(in.nextToken() == JsonToken.END_OBJECT);
        return value;
    }
}
