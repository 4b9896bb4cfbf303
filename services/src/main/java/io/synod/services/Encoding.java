// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectWriter;

import io.synod.services.json.Mappers;
import io.synod.services.json.Schema;
import io.synod.services.json.SealedTypes;
import io.synod.services.json.StateClass;

/** How a member reads and writes while one version is active. It leaves out all that later versions have added. */
final class Encoding
{
    final Schema schema;
    final boolean isFormat2;
    final RequestReader requests;

    private final Map<ServiceMethod, ObjectWriter> results = new HashMap<>();
    private final Map<Class<?>, ObjectWriter> events = new HashMap<>();
    private final JavaType timerType;
    private final ObjectMapper responses;
    private final ObjectMapper states;

    /** {@code timerType} and {@code state} are as in {@link ServiceClass}. */
    Encoding(final ServiceInterface service, final Schema schema, final JavaType timerType, final StateClass state)
    {
        this.schema = schema;
        isFormat2 = schema.has(Schema.FORMAT);
        this.timerType = schema.has(ServiceClass.TIMER) ? timerType : null;
        requests = new RequestReader(service, schema);
        responses = Mappers.forResponses(schema);
        states = state == null ? null : Mappers.forState(schema, state);
        service.events.forEach((name, type) ->
        {
            if (schema.has(ServiceInterface.eventElement(name)))
            {
                events.put(type, responses.writerFor(type));
            }
        });
        Stream.of(service, ServiceInterface.of(PresenceCommands.class))
            .flatMap(declaring -> declaring.methods.values().stream()).filter(method -> !method.isVoid())
            .forEach(method -> results.put(method, responses.writerFor(method.result.type())));
    }

    void writeResult(final ServiceMethod method, final Object result, final JsonGenerator out) throws IOException
    {
        if (result instanceof Long number)
        {
            out.writeNumber(number.longValue());
        }
        else
        {
            results.get(method).writeValue(out, method.result.unwrap(result));
        }
    }

    /** Writes an event under the simple name of its class. */
    void writeEvent(final Object event, final JsonGenerator out) throws IOException
    {
        final Class<?> type = SealedTypes.classOf(Objects.requireNonNull(event, "event must not be null"));
        final ObjectWriter writer = events.get(type);
        if (writer == null)
        {
            throw new IllegalArgumentException(type.getSimpleName() + " is not an event of the active version: list " +
                "it in @Emits on the interface, and emit it only if context.version() is new enough");
        }
        out.writeStartObject();
        out.writeFieldName(type.getSimpleName());
        writer.writeValue(out, event);
        out.writeEndObject();
    }

    byte[] writeTimer(final Object payload) throws IOException
    {
        final Class<?> type = SealedTypes.classOf(Objects.requireNonNull(payload, "payload must not be null"));
        if (timerType == null || !timerType.isTypeOrSuperTypeOf(type))
        {
            throw new IllegalArgumentException(type.getSimpleName() + " is not a timer's payload in the active " +
                "version: let the class implement ServiceCallbacks<" + type.getSimpleName() + ">");
        }
        return responses.writerFor(timerType).writeValueAsBytes(payload);
    }

    Object readTimer(final byte[] payload) throws IOException
    {
        return responses.readValue(new String(payload, StandardCharsets.UTF_8), timerType);
    }

    void writeState(final Object state, final OutputStream out) throws IOException
    {
        Mappers.withoutAliases(states.writerFor(state.getClass())).writeValue(out, state);
    }

    /** Fills a new instance from the rest of a stream. */
    void readState(final Object state, final InputStream in) throws IOException
    {
        states.readerForUpdating(state).with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS).readValue(in);
    }
}
