// SPDX-License-Identifier: Apache-2.0
package io.synod.services.calls;

import java.io.IOException;
import java.lang.reflect.Array;
import java.util.Base64;
import java.util.List;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;

/** Writes bytes in Base64, characters as a string, and any other array as a JSON array. */
final class ArrayCodec extends Codec
{
    private final Class<?> component;
    private final Items items;

    ArrayCodec(final Class<?> component, final Items items)
    {
        super("(" + items.codec().description + ")");
        this.component = component;
        this.items = items;
    }

    @Override
    void writeValue(final Object value, final JsonGenerator out) throws IOException
    {
        if (value instanceof byte[] bytes)
        {
            out.writeBinary(bytes);
        }
        else if (value instanceof char[] characters)
        {
            out.writeString(characters, 0, characters.length);
        }
        else
        {
            out.writeStartArray();
            for (int i = 0, length = Array.getLength(value); i < length; i++)
            {
                items.codec().write(Array.get(value, i), out);
            }
            out.writeEndArray();
        }
    }

    @Override
    Object readValue(final JsonParser in) throws IOException
    {
        if (in.hasToken(JsonToken.VALUE_STRING) && (component == byte.class || component == char.class))
        {
            try
            {
                return component == char.class ? in.getText().toCharArray() : Base64.getDecoder().decode(in.getText());
            }
            catch (final IllegalArgumentException ex)
            {
                throw new CodecException("expected Base64");
            }
        }
        require(in.hasToken(JsonToken.START_ARRAY));
        final List<Object> all = items.readAll(in);
        final Object array = Array.newInstance(component, all.size());
        for (int i = 0; i < all.size(); i++)
        {
            Array.set(array, i, all.get(i));
        }
        return array;
    }
}
