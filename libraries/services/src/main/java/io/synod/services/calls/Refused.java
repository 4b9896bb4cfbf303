// SPDX-License-Identifier: Apache-2.0
package io.synod.services.calls;

import java.io.IOException;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;

/** Stands for a type that cannot be sent. A service whose unshaped version has it must still start. */
final class Refused extends Codec
{
    final String why;

    Refused(final Class<?> type, final String why)
    {
        super(type.getSimpleName());
        this.why = why;
    }

    @Override
    void writeValue(final Object value, final JsonGenerator out) throws IOException
    {
        throw new CodecException(why);
    }

    @Override
    Object readValue(final JsonParser in) throws IOException
    {
        throw new CodecException(why);
    }
}
