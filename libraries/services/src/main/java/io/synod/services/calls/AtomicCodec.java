// SPDX-License-Identifier: Apache-2.0
package io.synod.services.calls;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;

/** An {@link AtomicLong}, {@link AtomicInteger} or {@link AtomicBoolean}, as its value. */
final class AtomicCodec extends Codec
{
    private final Class<?> type;
    private final ValueCodec content;

    AtomicCodec(final Class<?> type)
    {
        super(type.getSimpleName());
        this.type = type;
        content = new ValueCodec(
            type == AtomicLong.class ? long.class : type == AtomicInteger.class ? int.class : boolean.class, true);
    }

    @Override
    void writeValue(final Object value, final JsonGenerator out) throws IOException
    {
        requireExactly(type, value);
        content.writeValue(value instanceof AtomicBoolean flag ? flag.get() : value, out);
    }

    @Override
    Object readValue(final JsonParser in) throws IOException
    {
        final Object value = content.readValue(in);
        return value instanceof Long number ? new AtomicLong(number) :
            value instanceof Integer number ? new AtomicInteger(number) : new AtomicBoolean((Boolean)value);
    }
}
