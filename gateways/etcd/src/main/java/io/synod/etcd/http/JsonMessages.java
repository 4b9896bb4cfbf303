// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd.http;

import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.Strictness;
import com.google.gson.stream.JsonReader;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.Status;

/**
 * Converts messages to and from etcd's JSON: protobuf field names, bytes in Base64, 64-bit numbers as strings, and
 * default values omitted.
 */
final class JsonMessages
{
    private static final JsonFormat.Printer PRINTER =
        JsonFormat.printer().preservingProtoFieldNames().omittingInsignificantWhitespace();
    private static final JsonFormat.Parser PARSER = JsonFormat.parser();
    /** Extracts the position from a parser error. The rest of that message is advice on configuring the parser. */
    private static final Pattern POSITION = Pattern.compile("(?s).*( at line [0-9]+ column [0-9]+).*");

    private JsonMessages()
    {
    }

    /** Parses a sequence of requests. A blank body is one empty request. */
    static List<Message> read(final MethodDescriptor<Message, Message> method, final String text)
    {
        final Message prototype =
            ((PrototypeMarshaller<Message>)method.getRequestMarshaller()).getMessagePrototype();
        if (text.isBlank())
        {
            return List.of(prototype);
        }
        final List<Message> requests = new ArrayList<>();
        try
        {
            for (int start = 0; !text.substring(start).isBlank(); start = endOf(text, start))
            {
                requests.add(read(prototype, text.substring(start, endOf(text, start))));
            }
        }
        catch (final InvalidProtocolBufferException | JsonParseException ex)
        {
            final boolean isJson = !(ex.getCause() instanceof IOException);
            throw Status.INVALID_ARGUMENT.withDescription(isJson ? String.valueOf(ex.getMessage()) :
                POSITION.matcher(ex.getMessage()).replaceFirst("the request is not valid JSON$1")).asRuntimeException();
        }
        return requests;
    }

    /**
     * Returns the end of the JSON object at {@code start}. A body with several objects must be split, because a strict
     * {@code JsonReader} accepts only one.
     */
    private static int endOf(final String text, final int start)
    {
        int depth = 0;
        boolean isInText = false;
        for (int i = start; i < text.length(); i++)
        {
            final char next = text.charAt(i);
            if (isInText)
            {
                i += next == '\\' ? 1 : 0;
                isInText = next != '"';
            }
            else
            {
                isInText = next == '"';
                depth += next == '{' || next == '[' ? 1 : next == '}' || next == ']' ? -1 : 0;
                if (depth <= 0 && (next == '}' || next == ']'))
                {
                    return i + 1;
                }
            }
        }
        return text.length();
    }

    private static Message read(final Message prototype, final String text) throws InvalidProtocolBufferException
    {
        final JsonReader reader = new JsonReader(new StringReader(text));
        reader.setStrictness(Strictness.STRICT);
        final JsonElement json = JsonParser.parseReader(reader);
        final Descriptor type = MissingFields.withAll(prototype.getDescriptorForType());
        final DynamicMessage.Builder whole = DynamicMessage.newBuilder(type);
        PARSER.merge(known(json, type).toString(), whole);
        return prototype.newBuilderForType().mergeFrom(whole.build().toByteString()).build();
    }

    /**
     * Removes unknown fields, which etcd ignores. The parser's own option to ignore them would also ignore unknown enum
     * values, and so silently change the operator or target of a comparison.
     */
    private static JsonElement known(final JsonElement json, final Descriptor type)
    {
        if (!json.isJsonObject())
        {
            return json;
        }
        final JsonObject known = new JsonObject();
        for (final Map.Entry<String, JsonElement> member : json.getAsJsonObject().entrySet())
        {
            type.getFields().stream()
                .filter(field -> field.getName().equals(member.getKey()) || field.getJsonName().equals(member.getKey()))
                .forEach(field -> known.add(member.getKey(), known(member.getValue(), field)));
        }
        return known;
    }

    private static JsonElement known(final JsonElement value, final FieldDescriptor field)
    {
        if (value.isJsonArray())
        {
            final JsonArray all = new JsonArray();
            value.getAsJsonArray().forEach(each -> all.add(known(each, field)));
            return all;
        }
        if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE)
        {
            return known(value, field.getMessageType());
        }
        final boolean isText = value.isJsonPrimitive() && value.getAsJsonPrimitive().isString();
        if (field.getType() == FieldDescriptor.Type.BYTES && !isText && !value.isJsonNull())
        {
            // Reject anything but a string here, because the parser would decode a number as Base64.
            throw new JsonParseException(field.getName() + " must be a Base64 string, not " + value);
        }
        return value;
    }

    static String text(final Message message)
    {
        try
        {
            return PRINTER.print(DynamicMessage.parseFrom(
                MissingFields.withAll(message.getDescriptorForType()), message.toByteString()));
        }
        catch (final InvalidProtocolBufferException ex)
        {
            throw new IllegalStateException("a message of this gateway cannot be written as JSON", ex);
        }
    }

    static String text(final Status status)
    {
        final JsonObject error = new JsonObject();
        error.addProperty("error", String.valueOf(status.getDescription()));
        error.addProperty("message", String.valueOf(status.getDescription()));
        error.addProperty("code", status.getCode().value());
        return error.toString();
    }

    /** Formats an error for a stream whose response has already begun. */
    static String textInStream(final Status status, final int httpCode)
    {
        final JsonObject error = new JsonObject();
        error.addProperty("grpc_code", status.getCode().value());
        error.addProperty("http_code", httpCode);
        error.addProperty("message", String.valueOf(status.getDescription()));
        final JsonObject whole = new JsonObject();
        whole.add("error", error);
        return whole.toString();
    }
}
