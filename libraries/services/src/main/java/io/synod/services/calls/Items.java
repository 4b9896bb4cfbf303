// SPDX-License-Identifier: Apache-2.0
package io.synod.services.calls;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;

/** Reads and writes the items of an array, a collection or a map. */
record Items(Codec codec, boolean acceptsNull)
{
    Object read(final JsonParser in, final int index) throws IOException
    {
        try
        {
            if (!acceptsNull && in.hasToken(JsonToken.VALUE_NULL))
            {
                throw new CodecException("it is null");
            }
            return codec.read(in);
        }
        catch (final CodecException ex)
        {
            throw ex.at("[" + index + "]");
        }
    }

    /** Reads the rest of an array. */
    List<Object> readAll(final JsonParser in) throws IOException
    {
        final List<Object> items = new ArrayList<>();
        while (in.nextToken() != JsonToken.END_ARRAY)
        {
            items.add(read(in, items.size()));
        }
        return items;
    }

    void writeAll(final Iterable<?> items, final JsonGenerator out) throws IOException
    {
        out.writeStartArray();
        for (final Object item : items)
        {
            codec.write(item, out);
        }
        out.writeEndArray();
    }
}
