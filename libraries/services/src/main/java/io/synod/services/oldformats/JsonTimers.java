// SPDX-License-Identifier: Apache-2.0
package io.synod.services.oldformats;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.exc.InvalidDefinitionException;

import io.synod.services.calls.Codec;
import io.synod.services.json.CustomJson;
import io.synod.services.json.JsonText;
import io.synod.services.json.Mappers;
import io.synod.services.json.Schema;
import io.synod.services.state.PayloadCodec;
import io.synod.services.state.StateTypes;

/**
 * The payloads of timers in a version without shapes. They are Jackson's JSON, which a timer keeps until it fires.
 * Format 2 uses the {@link PayloadCodec} instead wherever JSON would change a payload.
 */
public final class JsonTimers
{
    /** Such a version has this element if it writes all payloads as object graphs. */
    static final String ELEMENT = Schema.SINCE_FORMAT_2 + "timer annotations in the payloads of timers";

    private final Schema active;
    private final JavaType type;
    private final PayloadCodec graphs;
    private final ObjectMapper mapper;

    public JsonTimers(final Schema active, final JavaType type, final PayloadCodec graphs)
    {
        this.active = active;
        this.type = type;
        this.graphs = graphs;
        mapper = Mappers.forResponses(active);
    }

    /** Adds the {@link #ELEMENT} if any class that a payload can contain has one of Jackson's annotations. */
    public static Schema withElement(final Schema schema, final StateTypes types)
    {
        return types.unshapedPayloadClasses().anyMatch(CustomJson::isAnnotated) ? schema.with(ELEMENT, "") : schema;
    }

    public byte[] write(final Object payload) throws IOException
    {
        if (active.has(ELEMENT))
        {
            return graphs.write(payload);
        }
        final byte[] graph = active.has(Schema.FORMAT) ? writeUnlessJson(payload) : null;
        return graph != null ? graph : mapper.writerFor(type).writeValueAsBytes(payload);
    }

    /**
     * Returns an object graph; null if JSON keeps the payload. It also returns null if only JSON can store an equal
     * payload, for example by copying a view.
     */
    private byte[] writeUnlessJson(final Object payload)
    {
        final PayloadCodec.Loss loss = graphs.lossOf(payload);
        try
        {
            return loss == PayloadCodec.Loss.NOTHING ? null : graphs.write(payload);
        }
        catch (final IllegalArgumentException ex)
        {
            if (loss == PayloadCodec.Loss.MEANING)
            {
                throw ex;
            }
            return null;
        }
    }

    /** {@code byShapes} reads a payload whose class has since gained a field that Jackson rejects. */
    public Object read(final byte[] payload, final Codec byShapes) throws IOException
    {
        try
        {
            return mapper.readValue(active.has(Schema.FORMAT) ?
                JsonText.decode(payload, 0, payload.length) : new String(payload, StandardCharsets.UTF_8), type);
        }
        catch (final InvalidDefinitionException ex)
        {
            if (!active.has(Schema.SHAPES))
            {
                throw ex;
            }
            return byShapes.fromBytes(payload);
        }
    }
}
