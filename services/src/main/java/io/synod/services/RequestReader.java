// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.exc.InputCoercionException;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.exc.ValueInstantiationException;

import io.synod.services.json.JsonText;
import io.synod.services.json.Mappers;
import io.synod.services.json.PlainJson;
import io.synod.services.json.Schema;
import io.synod.services.json.UnknownParts;
import io.synod.support.Causes;

/**
 * Decodes the requests that one version of a service accepts. A request is a JSON object with the method as its only
 * name, and an array of arguments: <code>{"transfer":["ann","bob",30]}</code>.
 */
final class RequestReader
{
    /** Reads only the requests of {@link PresenceCommands}. */
    static final RequestReader PRESENCE;

    private static final ObjectMapper MAPPER = Mappers.forRequests();

    /** Stands for bytes that are not UTF-8. */
    private static final char REPLACEMENT = 0xFFFD;

    static
    {
        final ServiceInterface presence = ServiceInterface.of(PresenceCommands.class);
        PRESENCE = new RequestReader(presence, presence.schema);
    }

    /** A decoded request. {@code checksCaller} is whether its method has {@link ChecksCaller} in this version. */
    @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
    record Call(ServiceMethod method, Object[] arguments, boolean checksCaller)
    {
    }

    /** {@code hasParts} is false if the arguments can have no fields, enum constants or subtypes. */
    private record Active(ServiceMethod method, List<ObjectReader> readers, boolean hasParts, boolean checksCaller)
    {
    }

    private final Map<String, Active> methods = new HashMap<>();
    private final UnknownParts unknown;
    private final Schema schema;
    private final boolean isFormat2;

    RequestReader(final ServiceInterface service, final Schema schema)
    {
        this.schema = schema;
        isFormat2 = schema.has(Schema.FORMAT);
        unknown = new UnknownParts(schema);
        service.methods.values().stream().filter(method -> schema.has(method.element)).forEach(this::add);
        ServiceInterface.of(PresenceCommands.class).methods.values().forEach(this::add);
    }

    private void add(final ServiceMethod method)
    {
        methods.put(method.name, new Active(method,
            method.parameters.stream().map(parameter -> MAPPER.readerFor(parameter.type())).toList(),
            method.parameters.stream().map(ServiceMethod.Value::type)
                .anyMatch(type -> !type.isPrimitive() && !type.hasRawClass(String.class)),
            schema.has(CallerStamps.elementOf(method.name))));
    }

    Call read(final byte[] bytes, final int length) throws Refusal
    {
        final Call plain = readPlain(new PlainJson(bytes, length));
        return plain != null ? plain : readAny(bytes, length);
    }

    /** Returns null if the request needs {@link #readAny}. */
    private Call readPlain(final PlainJson in)
    {
        final Active active = in.skip("{") ? methods.get(in.readString()) : null;
        if (active == null || !in.skip(":["))
        {
            return null;
        }
        final Object[] arguments = new Object[active.readers.size()];
        for (int i = 0; i < arguments.length; i++)
        {
            final ServiceMethod.Value parameter = active.method.parameters.get(i);
            final Object value = i == 0 || in.skip(",") ? in.read(parameter.type().getRawClass()) : null;
            if (value == null)
            {
                return null;
            }
            arguments[i] = parameter.wrap(value);
        }
        return in.endsWith("]}") ? new Call(active.method, arguments, active.checksCaller) : null;
    }

    Call readAny(final byte[] bytes, final int length) throws Refusal
    {
        // Versions of Jackson differ in the bytes that they accept, so the JDK decodes them.
        final String text = new String(bytes, 0, length, StandardCharsets.UTF_8);
        if (text.indexOf(REPLACEMENT) >= 0 &&
            !StandardCharsets.UTF_8.encode(text).equals(ByteBuffer.wrap(bytes, 0, length)))
        {
            throw new Refusal(Refusal.MALFORMED, "a request must be JSON in UTF-8");
        }
        final String request = isFormat2 ? JsonText.unescapeSurrogates(text) : text;
        try (JsonParser in = MAPPER.getFactory().createParser(request))
        {
            final Active active = readHead(in);
            if (active.hasParts)
            {
                rejectUnknownParts(request);
            }
            final Object[] arguments = new Object[active.readers.size()];
            for (int i = 0; i < arguments.length; i++)
            {
                arguments[i] = readArgument(in, active, i);
            }
            if (in.nextToken() != JsonToken.END_ARRAY)
            {
                throw wrongCount(active.method);
            }
            if (in.nextToken() != JsonToken.END_OBJECT || in.nextToken() != null)
            {
                throw wrongShape();
            }
            return new Call(active.method, arguments, active.checksCaller);
        }
        catch (final UnknownParts.NotAnObject ex)
        {
            throw new Refusal(Refusal.MALFORMED, ex.getMessage());
        }
        catch (final IOException | RuntimeException ex)
        {
            rethrowErrors(ex);
            throw new Refusal(Refusal.MALFORMED, "the request is not valid JSON, is nested more than " +
                Mappers.MAX_DEPTH + " deep, repeats a name, or has a huge number");
        }
    }

    private Active readHead(final JsonParser in) throws IOException, Refusal
    {
        final String name = in.nextToken() == JsonToken.START_OBJECT ? in.nextFieldName() : null;
        if (name == null || in.nextToken() != JsonToken.START_ARRAY)
        {
            throw wrongShape();
        }
        final Active active = methods.get(name);
        if (active == null && !isFormat2 && Envelope.NAMES.contains(name))
        {
            throw new Refusal(Refusal.INACTIVE, "idempotency keys and callers need a version of the service that " +
                "was activated with release 1.0.0 or later: upgrade all members, and raise Service.withVersion");
        }
        if (active == null)
        {
            throw inactive("the method " + UnknownParts.abridged(name));
        }
        return active;
    }

    private void rejectUnknownParts(final String request) throws IOException, Refusal
    {
        try (JsonParser in = MAPPER.getFactory().createParser(request))
        {
            for (final ServiceMethod.Value parameter : readHead(in).method.parameters)
            {
                if (in.nextToken() == JsonToken.END_ARRAY)
                {
                    return;
                }
                final String part = unknown.find(in, parameter.description());
                if (part != null)
                {
                    throw inactive(part);
                }
            }
        }
    }

    private static Object readArgument(final JsonParser in, final Active active, final int index)
        throws IOException, Refusal
    {
        final ServiceMethod.Value parameter = active.method.parameters.get(index);
        final JsonToken token = in.nextToken();
        if (token == JsonToken.END_ARRAY)
        {
            throw wrongCount(active.method);
        }
        String why = "";
        try
        {
            final Object value = token == JsonToken.VALUE_NULL ? null : active.readers.get(index).readValue(in);
            if (value != null || parameter.isOptional())
            {
                return parameter.wrap(value);
            }
            why = ": it is null";
        }
        catch (final JsonMappingException ex)
        {
            rethrowErrors(ex);
            why =
                pathOf(ex) + (ex instanceof ValueInstantiationException ? ": " + Failures.describe(ex.getCause()) : "");
        }
        catch (final InputCoercionException | RuntimeException ex)
        {
            rethrowErrors(ex);
        }
        throw new Refusal(Refusal.MALFORMED, "argument " + (index + 1) + " of " + active.method.name +
            " is not a valid " + parameter.description() + why);
    }

    private static String pathOf(final JsonMappingException ex)
    {
        final String path = ex.getPath().stream()
            .map(step -> step.getFieldName() == null ? "[" + step.getIndex() + "]" : "." + step.getFieldName())
            .collect(Collectors.joining());
        return path.isEmpty() ? "" : " at " + UnknownParts.abridged(path);
    }

    /** An error such as a full heap does not happen on all members, so it must not become a response. */
    static void rethrowErrors(final Exception thrown)
    {
        Causes.chainOf(thrown).filter(Error.class::isInstance).findFirst().ifPresent(error ->
        {
            throw (Error)error;
        });
    }

    private static Refusal inactive(final String what)
    {
        return new Refusal(Refusal.INACTIVE, "the service's active version does not have " + what +
            ": check its spelling and case, or wait until all members are upgraded and the new version is active. " +
            "If it has been retired, upgrade this client");
    }

    private static Refusal wrongCount(final ServiceMethod method)
    {
        return new Refusal(Refusal.MALFORMED, method.name + " takes the arguments " + method.parameters);
    }

    private static Refusal wrongShape()
    {
        return new Refusal(Refusal.MALFORMED, "a request must have the form {\"method\":[arguments]}");
    }
}
