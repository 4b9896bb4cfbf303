// SPDX-License-Identifier: Apache-2.0
package io.synod.services.calls;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;

/** Writes a constant as its name, or as the string or number that an annotation gives it. */
final class EnumCodec extends Codec
{
    private final Map<Object, JsonNode> labels;
    private final Map<String, Object> active = new HashMap<>();

    EnumCodec(final Class<?> type, final SentTypes types)
    {
        super(type.getSimpleName());
        labels = JsonNames.ofConstants(type);
        types.add(description, "enum");
        final Object[] constants = type.getEnumConstants();
        for (int i = 0; i < constants.length; i++)
        {
            final String name = nameOf(constants[i]);
            if (types.add(description + "." + name, "position " + i))
            {
                active.put(name, constants[i]);
            }
        }
    }

    String nameOf(final Object constant)
    {
        return labels.get(constant).asText();
    }

    Object parse(final String name) throws CodecException
    {
        final Object constant = active.get(name);
        if (constant == null)
        {
            throw CodecException.inactive(description, name);
        }
        return constant;
    }

    @Override
    void writeValue(final Object value, final JsonGenerator out) throws IOException
    {
        if (labels.get(value).isTextual())
        {
            out.writeString(nameOf(value));
        }
        else
        {
            out.writeRawValue(nameOf(value));
        }
    }

    @Override
    Object readValue(final JsonParser in) throws IOException
    {
        final boolean isText = in.hasToken(JsonToken.VALUE_STRING);
        require(isText || active.containsKey(in.getText()));
        final Object constant = parse(in.getText());
        require(isText == labels.get(constant).isTextual());
        return constant;
    }
}
