// SPDX-License-Identifier: Apache-2.0
package io.synod.services.runtime;

import java.io.IOException;
import java.util.Objects;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JavaType;

import io.synod.services.calls.Codec;
import io.synod.services.calls.Codecs;
import io.synod.services.contract.Mapping;
import io.synod.services.contract.ServiceInterface;
import io.synod.services.contract.ServiceMethod;
import io.synod.services.contract.ShapeMapping;
import io.synod.services.json.Schema;
import io.synod.services.json.SealedTypes;
import io.synod.services.oldformats.JacksonMapping;
import io.synod.services.oldformats.JsonTimers;
import io.synod.services.state.PayloadCodec;
import io.synod.services.state.StateCodec;

/** How a member reads and writes while one version is active. It leaves out all that later versions have added. */
final class Encoding
{
    final Schema schema;
    final boolean isFormat2;
    final Mapping mapping;
    final RequestReader requests;
    /** Queries are never replayed, so they follow the newest rules in every version. */
    final RequestReader queries;

    /** Null if the class implements {@code ManualState}. */
    final StateCodec state;

    private final JavaType timerType;
    private final Codec timerJson;
    private final PayloadCodec payloads;
    private final JsonTimers jsonTimers;

    /** {@code timerType} and {@code timerJson} are null if the service has no timers. */
    Encoding(
        final ServiceInterface service,
        final Schema schema,
        final JavaType timerType,
        final Codec timerJson,
        final PayloadCodec payloads,
        final StateCodec state)
    {
        this.timerJson = timerJson;
        this.payloads = payloads;
        this.schema = schema;
        isFormat2 = schema.has(Schema.FORMAT);
        this.timerType = schema.has(ServiceClass.TIMER) ? timerType : null;
        mapping = schema.has(Schema.SHAPES) ?
            new ShapeMapping(service, Codecs.ofMember(service.shapes, schema)) : new JacksonMapping(service, schema);
        requests = new RequestReader(service, schema, mapping);
        queries = !schema.has(Schema.SHAPES) || schema.has(Schema.STRICT_NULLS) ? requests :
            new RequestReader(service, schema,
                new ShapeMapping(service, Codecs.ofMember(service.shapes, schema.with(Schema.STRICT_NULLS, ""))));
        jsonTimers = new JsonTimers(schema, this.timerType, payloads);
        this.state = state;
    }

    void writeResult(final ServiceMethod method, final Object result, final JsonGenerator out) throws IOException
    {
        if (result instanceof Long number)
        {
            out.writeNumber(number.longValue());
        }
        else if (result instanceof Boolean flag)
        {
            // This also covers the commands of presences.
            out.writeBoolean(flag);
        }
        else
        {
            mapping.writeResult(method, result, out);
        }
    }

    /** Writes an event under the simple name of its class. */
    void writeEvent(final Object event, final JsonGenerator out) throws IOException
    {
        final Class<?> type = SealedTypes.classOf(Objects.requireNonNull(event, "event must not be null"));
        out.writeStartObject();
        out.writeFieldName(type.getSimpleName());
        if (!mapping.writeEvent(type, event, out))
        {
            throw new IllegalArgumentException(type.getSimpleName() + " is not an event of the active version: list " +
                "it in @Emits on the interface, and emit it only if context.version() is new enough");
        }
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
        return schema.has(Schema.SHAPES) ? writeGraph(payload) : jsonTimers.write(payload);
    }

    /** The state's encoding rejects a view, such as a key set. A call's encoding turns it into a copy. */
    private byte[] writeGraph(final Object payload) throws IOException
    {
        try
        {
            return payloads.write(payload);
        }
        catch (final IllegalArgumentException rejected)
        {
            if (payloads.lossOf(payload) == PayloadCodec.Loss.MEANING)
            {
                throw rejected;
            }
            try
            {
                return payloads.write(timerJson.fromBytes(timerJson.toBytes(payload)));
            }
            catch (final IOException ex)
            {
                rejected.addSuppressed(ex);
                throw rejected;
            }
        }
    }

    Object readTimer(final byte[] payload) throws IOException
    {
        return PayloadCodec.hasWritten(payload) ? payloads.read(payload) : jsonTimers.read(payload, timerJson);
    }
}
