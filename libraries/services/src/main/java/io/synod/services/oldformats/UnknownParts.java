// SPDX-License-Identifier: Apache-2.0
package io.synod.services.oldformats;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;

import io.synod.services.json.JsonText;
import io.synod.services.json.Schema;

/**
 * Finds the first field, enum constant or subtype in a request that a schema lacks. The result depends only on the
 * schema, so old and new code reject the same requests. Other values of the wrong shape are skipped, because decoding
 * them fails anyway.
 */
final class UnknownParts
{
    /** Jackson would accept another value if the class happens to have a method such as {@code valueOf}. */
    static final class NotAnObject extends IOException
    {
        private static final long serialVersionUID = 1;

        NotAnObject(final String type)
        {
            super("a value of " + type + " must be a JSON object");
        }
    }

    private final Map<String, String> kinds;

    /** By type, the description of each of its parts. */
    private final Map<String, Map<String, String>> parts = new HashMap<>();

    UnknownParts(final Schema schema)
    {
        kinds = new HashMap<>(schema.elements());
        kinds.forEach((element, description) ->
        {
            final int dot = element.indexOf('.');
            if (dot > 0)
            {
                parts.computeIfAbsent(element.substring(0, dot), type -> new HashMap<>())
                    .put(element.substring(dot + 1), description);
            }
        });
    }

    /** Reads the value that starts at the current token. Returns its first unknown part; null if it has none. */
    String find(final JsonParser in, final String type) throws IOException
    {
        if (type.endsWith("?"))
        {
            return find(in, type.substring(0, type.length() - 1));
        }
        final char first = type.charAt(0);
        if ((first == '[' || first == '(' || first == '<') && in.hasToken(JsonToken.START_ARRAY))
        {
            return inItems(in, type.substring(1, type.length() - 1));
        }
        if (first == '{' && in.hasToken(JsonToken.START_OBJECT))
        {
            final int colon = type.indexOf(':');
            return inEntries(in, type.substring(1, colon), type.substring(colon + 1, type.length() - 1));
        }
        final String kind = kinds.get(type);
        if ((Schema.OBJECT.equals(kind) || Schema.SEALED.equals(kind)) && in.hasToken(JsonToken.START_OBJECT))
        {
            return inFields(in, type);
        }
        if (Schema.OBJECT.equals(kind) && !in.hasToken(JsonToken.VALUE_NULL))
        {
            throw new NotAnObject(type);
        }
        if (Schema.ENUM.equals(kind) && in.hasToken(JsonToken.VALUE_STRING))
        {
            return unknown(type, in.getText());
        }
        in.skipChildren();
        return null;
    }

    private String inItems(final JsonParser in, final String type) throws IOException
    {
        String found = null;
        while (found == null && in.nextToken() != JsonToken.END_ARRAY)
        {
            found = find(in, type);
        }
        return found;
    }

    private String inEntries(final JsonParser in, final String keyType, final String valueType) throws IOException
    {
        final boolean isEnum = Schema.ENUM.equals(kinds.get(keyType));
        String found = null;
        while (found == null && in.nextToken() == JsonToken.FIELD_NAME)
        {
            found = isEnum ? unknown(keyType, in.currentName()) : null;
            in.nextToken();
            found = found == null ? find(in, valueType) : found;
        }
        return found;
    }

    private String inFields(final JsonParser in, final String type) throws IOException
    {
        final Map<String, String> fields = parts.getOrDefault(type, Map.of());
        String found = null;
        while (found == null && in.nextToken() == JsonToken.FIELD_NAME)
        {
            final String name = in.currentName();
            final String fieldType = fields.get(name);
            in.nextToken();
            found = fieldType == null ? unknown(type, name) : find(in, fieldType);
        }
        return found;
    }

    private String unknown(final String type, final String part)
    {
        return parts.getOrDefault(type, Map.of()).containsKey(part) ? null : type + "." + JsonText.abridged(part);
    }
}
