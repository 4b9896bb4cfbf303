// SPDX-License-Identifier: Apache-2.0
package io.synod.services.calls;

import java.io.IOException;
import java.util.Optional;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;

/** An {@link Optional}, or a nullable type of Kotlin: the value, or {@code null}. */
final class NullableCodec extends Codec
{
    private final Codec content;
    private final boolean isOptional;

    NullableCodec(final Codec content, final boolean isOptional)
    {
        super(content.description + "?");
        this.content = content;
        this.isOptional = isOptional;
    }

    @Override
    public boolean acceptsNull()
    {
        return true;
    }

    @Override
    Object absent()
    {
        return isOptional ? Optional.empty() : null;
    }

    @Override
    void writeValue(final Object value, final JsonGenerator out) throws IOException
    {
        content.write(isOptional ? ((Optional<?>)value).orElse(null) : value, out);
    }

    @Override
    Object readValue(final JsonParser in) throws IOException
    {
        return isOptional ? Optional.of(content.readValue(in)) : content.readValue(in);
    }
}
