// SPDX-License-Identifier: Apache-2.0
package io.synod.services.runtime;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;

import io.synod.services.calls.CodecException;
import io.synod.services.contract.Envelope;
import io.synod.services.contract.Mapping;
import io.synod.services.contract.PresenceCommands;
import io.synod.services.contract.Refusal;
import io.synod.services.contract.ServiceInterface;
import io.synod.services.contract.ServiceMethod;
import io.synod.services.contract.ShapeMapping;
import io.synod.services.json.JsonText;
import io.synod.services.json.Mappers;
import io.synod.services.json.PlainJson;
import io.synod.services.json.Schema;
import io.synod.services.oldformats.FormatMarks;
import io.synod.services.oldformats.JacksonMapping;

/**
 * Decodes the requests that one version of a service accepts. A request is a JSON object with the method as its only
 * name, and an array of arguments: <code>{"transfer":["ann","bob",30]}</code>.
 */
public final class RequestReader
{
    /** Reads only the requests of {@link PresenceCommands}. */
    static final RequestReader PRESENCE;

    private static final JsonFactory PARSERS = Mappers.forRequests().getFactory();

    private static final Mapping PRESENCES =
        new JacksonMapping(ServiceInterface.PRESENCE, ServiceInterface.PRESENCE.schema);
    /** Stands for bytes that are not UTF-8. */
    private static final char REPLACEMENT = 0xFFFD;

    static
    {
        PRESENCE = new RequestReader(ServiceInterface.PRESENCE, ServiceInterface.PRESENCE.schema, PRESENCES);
    }

    /** A decoded request. {@code checksCaller} is whether its method has {@code ChecksCaller} in this version. */
    @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
    public record Call(ServiceMethod method, Object[] arguments, boolean checksCaller)
    {
    }

    private record Active(ServiceMethod method, Mapping mapping, boolean checksCaller)
    {
    }

    private final Map<String, Active> methods = new HashMap<>();
    private final boolean isFormat2;

    public RequestReader(final ServiceInterface service, final Schema schema, final Mapping mapping)
    {
        isFormat2 = schema.has(Schema.FORMAT);
        service.methods.values().stream().filter(mapping::has).forEach(method -> methods.put(
            method.name, new Active(method, mapping, schema.has(ServiceMethod.callerElementOf(method.name)))));
        ServiceInterface.PRESENCE.methods.values()
            .forEach(method -> methods.put(method.name, new Active(method, PRESENCES, false)));
    }

    public Call read(final byte[] bytes, final int length) throws Refusal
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
        final Object[] arguments = new Object[active.method.parameters.size()];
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

    public Call readAny(final byte[] bytes, final int length) throws Refusal
    {
        // Versions of Jackson differ in the bytes that they accept, so the JDK decodes them.
        final String text = new String(bytes, 0, length, StandardCharsets.UTF_8);
        if (text.indexOf(REPLACEMENT) >= 0 &&
            !StandardCharsets.UTF_8.encode(text).equals(ByteBuffer.wrap(bytes, 0, length)))
        {
            throw new Refusal(Refusal.MALFORMED, "a request must be JSON in UTF-8");
        }
        final String request = isFormat2 ? JsonText.unescapeSurrogates(text) : text;
        try (JsonParser in = PARSERS.createParser(request))
        {
            final Active active = find(Mapping.readName(in));
            if (active.mapping instanceof ShapeMapping)
            {
                FormatMarks.refuseJacksonForm(request);
            }
            active.mapping.check(active.method, request);
            final Object[] arguments = new Object[active.method.parameters.size()];
            for (int i = 0; i < arguments.length; i++)
            {
                if (in.nextToken() == JsonToken.END_ARRAY)
                {
                    throw wrongCount(active);
                }
                arguments[i] = active.mapping.readArgument(active.method, i, in);
            }
            if (in.nextToken() != JsonToken.END_ARRAY)
            {
                throw wrongCount(active);
            }
            if (in.nextToken() != JsonToken.END_OBJECT || in.nextToken() != null)
            {
                throw Refusal.wrongShape();
            }
            return new Call(active.method, arguments, active.checksCaller);
        }
        catch (final IOException | RuntimeException ex)
        {
            CodecException.rethrowErrors(ex);
            throw new Refusal(Refusal.MALFORMED, "the request is not valid JSON" + positionOf(ex) +
                ", is nested more than " + Mappers.MAX_DEPTH + " deep, repeats a name, or has a huge number");
        }
    }

    private static String positionOf(final Exception failure)
    {
        return failure instanceof JsonProcessingException json && json.getLocation() != null ?
            " near line " + json.getLocation().getLineNr() + ", column " + json.getLocation().getColumnNr() : "";
    }

    private Active find(final String name) throws Refusal
    {
        final Active active = methods.get(name);
        if (active == null && !isFormat2 && Envelope.NAMES.contains(name))
        {
            throw new Refusal(Refusal.INACTIVE, "idempotency keys and callers need a version of the service in " +
                "format 2: raise Service.withVersion");
        }
        if (active == null)
        {
            throw Refusal.inactive("the method " + JsonText.abridged(name));
        }
        return active;
    }

    private static Refusal wrongCount(final Active active)
    {
        return new Refusal(Refusal.MALFORMED,
            active.method.name + " takes the arguments " + active.mapping.parametersOf(active.method));
    }
}
