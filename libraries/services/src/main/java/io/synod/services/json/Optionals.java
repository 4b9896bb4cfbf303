// SPDX-License-Identifier: Apache-2.0
package io.synod.services.json;

import java.io.IOException;
import java.util.Optional;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializerProvider;

/** Encodes an {@link Optional} as its value, or as null. */
final class Optionals
{
    private Optionals()
    {
    }

    static JsonSerializer<Optional<?>> writer(final JavaType type)
    {
        return new JsonSerializer<>()
        {
            @Override
            public boolean isEmpty(final SerializerProvider provider, final Optional<?> value)
            {
                return value.isEmpty();
            }

            @Override
            public void serialize(final Optional<?> value, final JsonGenerator out, final SerializerProvider provider)
                throws IOException
            {
                MessageCollections.write(value.orElse(null),
                    provider.findContentValueSerializer(type.containedTypeOrUnknown(0), null), out, provider);
            }
        };
    }

    static JsonDeserializer<Optional<?>> reader(final JavaType type)
    {
        return new JsonDeserializer<>()
        {
            @Override
            public Optional<?> getNullValue(final DeserializationContext context)
            {
                return Optional.empty();
            }

            @Override
            public Optional<?> deserialize(final JsonParser in, final DeserializationContext context) throws IOException
            {
                return Optional.ofNullable(context.readValue(in, type.containedTypeOrUnknown(0)));
            }
        };
    }
}
