// SPDX-License-Identifier: Apache-2.0
package io.synod.services.calls;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.exc.ValueInstantiationException;

import io.synod.services.json.CustomJson;
import io.synod.services.json.JsonOutput;
import io.synod.services.json.Scalars;
import io.synod.services.types.Shapes;

/**
 * The JSON that Jackson's annotations give a class or a field, such as the string of a {@code JsonValue}. Each value is
 * read back. One that would change is sent as <code>{"@exact":...}</code>, with what it would be without annotations.
 */
final class CustomCodec extends Codec
{
    private static final String EXACT = "@exact";

    private final Shapes shapes;
    private final CustomJson json;
    private final boolean isStrict;
    /** Null if only the annotations can encode the value. */
    private Codec exact;

    CustomCodec(final String name, final Shapes shapes, final CustomJson json, final boolean isStrict)
    {
        super(name);
        this.shapes = shapes;
        this.json = json;
        this.isStrict = isStrict;
    }

    void fallBackOn(final Codec codec)
    {
        exact = codec;
    }

    @Override
    void writeValue(final Object value, final JsonGenerator out) throws IOException
    {
        final byte[] custom;
        try
        {
            custom = verified(value);
        }
        catch (final CodecException ex)
        {
            if (exact == null)
            {
                throw ex;
            }
            out.writeStartObject();
            out.writeFieldName(EXACT);
            exact.writeValue(value, out);
            out.writeEndObject();
            return;
        }
        out.writeRawValue(new String(custom, StandardCharsets.UTF_8));
    }

    private byte[] verified(final Object value) throws CodecException
    {
        final byte[] custom;
        try
        {
            custom = json.write(value);
        }
        catch (final RuntimeException ex)
        {
            throw CodecException.thrownBy("the custom encoding of " + description + " fails", ex);
        }
        final Object decoded = decode(custom);
        if (!hasSameActiveFields(value, decoded))
        {
            ValueEquality.require(shapes, value, decoded);
        }
        return custom;
    }

    /** A field that only newer code has must not decide on the form, or members would disagree. */
    private boolean hasSameActiveFields(final Object value, final Object decoded)
    {
        try
        {
            return exact != null && Arrays.equals(exact.toBytes(value), exact.toBytes(decoded));
        }
        catch (final IOException onlyCustom)
        {
            return false;
        }
    }

    /** Jackson's messages differ between its versions, so they must not reach a response. */
    private Object decode(final byte[] custom) throws CodecException
    {
        try
        {
            final Object value = json.read(custom);
            require(value != null);
            return value;
        }
        catch (final RuntimeException ex)
        {
            CodecException.rethrowErrors(ex);
            throw ex.getCause() instanceof ValueInstantiationException rejected && rejected.getCause() != null ?
                CodecException.thrownBy(description + " cannot be created", rejected.getCause()) : mismatch();
        }
    }

    @Override
    Object readValue(final JsonParser in) throws IOException
    {
        final ByteArrayOutputStream custom = new ByteArrayOutputStream();
        try (JsonGenerator copy = JsonOutput.generatorOf(custom))
        {
            int depth = copy(in, copy);
            if (in.hasToken(JsonToken.START_OBJECT))
            {
                if (EXACT.equals(in.nextFieldName()) && exact != null)
                {
                    require(in.nextToken() != JsonToken.VALUE_NULL);
                    final Object value = exact.read(in);
                    require(in.nextToken() == JsonToken.END_OBJECT);
                    return value;
                }
                depth += copy(in, copy);
            }
            while (depth > 0)
            {
                in.nextToken();
                depth += copy(in, copy);
            }
        }
        return decode(custom.toByteArray());
    }

    /** Copies one token, and returns how it changes the depth. */
    private int copy(final JsonParser in, final JsonGenerator out) throws IOException
    {
        final JsonToken token = in.currentToken();
        if (token.isNumeric())
        {
            require(!isStrict || Scalars.hasUsualScale(in.getDecimalValue()));
            out.writeNumber(in.getText());
        }
        else
        {
            out.copyCurrentEvent(in);
        }
        return token.isStructStart() ? 1 : token.isStructEnd() ? -1 : 0;
    }
}
