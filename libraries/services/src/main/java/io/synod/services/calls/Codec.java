// SPDX-License-Identifier: Apache-2.0
package io.synod.services.calls;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;

import io.synod.services.json.JsonOutput;
import io.synod.services.json.JsonText;
import io.synod.services.json.Mappers;
import io.synod.services.json.Schema;
import io.synod.services.types.Shapes;

/** Writes the values of one declared type as JSON, and reads them. It is thread-safe. */
public abstract class Codec
{
    private static final JsonFactory PARSERS = Mappers.parsersOfResponses();

    /** The type, as in a {@link Schema}. */
    public final String description;

    Codec(final String description)
    {
        this.description = description;
    }

    /** Throws {@link CodecException} if the value would arrive changed. It may be null. */
    public final void write(final Object value, final JsonGenerator out) throws IOException
    {
        if (value == null)
        {
            out.writeNull();
        }
        else
        {
            writeValue(value, out);
        }
    }

    /** Reads the value that starts at the current token, and stops at its last token. */
    public final Object read(final JsonParser in) throws IOException
    {
        require(in.hasCurrentToken());
        return in.hasToken(JsonToken.VALUE_NULL) ? absent() : readValue(in);
    }

    abstract void writeValue(Object value, JsonGenerator out) throws IOException;

    abstract Object readValue(JsonParser in) throws IOException;

    /** What {@code null} stands for. */
    Object absent()
    {
        return null;
    }

    /** Whether a request may have {@code null} for an argument or an item of this type. */
    public boolean acceptsNull()
    {
        return false;
    }

    public final byte[] toBytes(final Object value) throws IOException
    {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (JsonGenerator out = JsonOutput.generatorOf(bytes))
        {
            write(value, out);
        }
        return bytes.toByteArray();
    }

    /** Reads JSON that a member has written. */
    public final Object fromBytes(final byte[] json) throws IOException
    {
        try (JsonParser in = PARSERS.createParser(JsonText.decode(json, 0, json.length)))
        {
            in.nextToken();
            return read(in);
        }
    }

    /** Throws unless two values are the same, or would arrive as the same. */
    public final void requireSame(final Shapes shapes, final Object sent, final Object received) throws IOException
    {
        require(ValueEquality.holds(shapes, sent, received) || Arrays.equals(toBytes(sent), toBytes(received)));
    }

    final void requireExactly(final Class<?> type, final Object value) throws CodecException
    {
        if (value.getClass() != type)
        {
            throw new CodecException(value.getClass().getName() + " would arrive as " + description +
                ": declare a sealed interface for them");
        }
    }

    final void require(final boolean isValid) throws CodecException
    {
        if (!isValid)
        {
            throw mismatch();
        }
    }

    final CodecException mismatch()
    {
        return new CodecException("expected " + description);
    }
}
