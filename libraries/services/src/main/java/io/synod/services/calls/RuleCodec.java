// SPDX-License-Identifier: Apache-2.0
package io.synod.services.calls;

import java.io.IOException;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;

import io.synod.services.types.Instances;
import io.synod.services.types.Rule;
import io.synod.services.types.Shapes;

/** A value that a {@link Rule} takes apart: its only part, or an array of its parts. */
final class RuleCodec extends Codec
{
    private final Shapes shapes;
    private final Rule rule;
    private final Class<?> type;
    private final List<Codec> parts = new ArrayList<>();

    /** {@code type} is the class to create, if the rule fills an instance. */
    RuleCodec(final String name, final Shapes shapes, final Rule rule, final Class<?> type)
    {
        super(name);
        this.shapes = shapes;
        this.rule = rule;
        this.type = type;
    }

    void add(final Codec part)
    {
        parts.add(part);
    }

    @Override
    void writeValue(final Object value, final JsonGenerator out) throws IOException
    {
        final List<Object> split;
        try
        {
            split = rule.split(value);
        }
        catch (final RuntimeException ex)
        {
            throw CodecException.thrownBy(description + " cannot be taken apart", ex);
        }
        final Object joined = join(split);
        if (!isOtherImplementation(value, joined))
        {
            ValueEquality.require(shapes, value, joined);
        }
        if (parts.size() == 1)
        {
            if (split.get(0) == null || split.get(0).equals(Optional.empty()))
            {
                throw new CodecException(description + " would arrive as null: let its adapter store a value");
            }
            parts.get(0).writeValue(split.get(0), out);
            return;
        }
        out.writeStartArray();
        for (int i = 0; i < parts.size(); i++)
        {
            parts.get(i).write(split.get(i), out);
        }
        out.writeEndArray();
    }

    /** An abstract type, such as protobuf's byte string, may choose the class of a value. */
    private boolean isOtherImplementation(final Object value, final Object joined)
    {
        return Modifier.isAbstract(type.getModifiers()) && value.getClass() != joined.getClass() &&
            !(value instanceof Collection || value instanceof Map) && value.equals(joined);
    }

    @Override
    Object readValue(final JsonParser in) throws IOException
    {
        if (parts.size() == 1)
        {
            return join(List.of(parts.get(0).readValue(in)));
        }
        require(in.hasToken(JsonToken.START_ARRAY));
        final List<Object> split = new ArrayList<>();
        for (final Codec part : parts)
        {
            require(in.nextToken() != JsonToken.END_ARRAY && !in.hasToken(JsonToken.VALUE_NULL));
            split.add(part.read(in));
        }
        require(in.nextToken() == JsonToken.END_ARRAY);
        // The last two lists are the keys and the values of entries.
        require(!(split.get(parts.size() - 2) instanceof List<?> keys) ||
            keys.size() == ((List<?>)split.get(parts.size() - 1)).size());
        return join(split);
    }

    private Object join(final List<Object> split) throws CodecException
    {
        try
        {
            return Objects.requireNonNull(rule.join(rule.refills() ? Instances.empty(type) : null, split));
        }
        catch (final RuntimeException ex)
        {
            throw CodecException.thrownBy(description + " cannot be created", ex);
        }
    }
}
