// SPDX-License-Identifier: Apache-2.0
package io.synod.services.client;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;

import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;

import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.services.calls.CodecException;
import io.synod.services.contract.EncodedCall;
import io.synod.services.contract.Refusal;
import io.synod.services.contract.Responses;
import io.synod.services.contract.ServiceInterface;
import io.synod.services.contract.ServiceMethod;
import io.synod.services.json.JsonText;
import io.synod.services.json.PlainJson;
import io.synod.services.oldformats.JacksonForms;

/** Decodes the responses and the events of one interface. It is thread-safe. */
public final class ResponseDecoder
{
    /** Creates what a caller gets for a successful call. {@code value} is null if the call has no result. */
    @FunctionalInterface
    public interface Results<R>
    {
        R of(Object value, long sequence);
    }

    private final ServiceInterface service;
    private final JacksonForms jackson;
    private final ObjectMapper mapper;

    ResponseDecoder(final ServiceInterface service, final JacksonForms jackson)
    {
        this.service = service;
        this.jackson = jackson;
        mapper = jackson.mapper();
    }

    public <R> EncodedCall.Completion<R> completionOf(final EncodedCall call, final Results<R> results)
    {
        return (response, failure) ->
        {
            try
            {
                return failure != null ? CompletableFuture.failedFuture(failure) :
                    CompletableFuture.completedFuture(decode(call, response, results));
            }
            catch (final Exception ex)
            {
                return CompletableFuture.failedFuture(ex);
            }
        };
    }

    /** Returns the result in a response, or throws the exception that the response stands for. */
    private <R> R decode(final EncodedCall call, final byte[] response, final Results<R> results) throws Exception
    {
        final PlainJson in = new PlainJson(response, response.length);
        final Long sequence = in.skip("{\"sequence\":") ? in.readLong() : null;
        if (sequence != null && in.endsWith("}"))
        {
            return results.of(null, sequence);
        }
        final Object value = sequence != null && call.hasResult() && in.skip(",\"result\":") ?
            in.read(call.method().result.type().getRawClass()) : null;
        return value != null && in.endsWith("}") ?
            results.of(call.method().result.wrap(value), sequence) : decodeAny(call, response, results);
    }

    private <R> R decodeAny(final EncodedCall call, final byte[] response, final Results<R> results)
        throws Exception
    {
        final Exception failure;
        try (JsonParser in = parserOf(response, 0, response.length))
        {
            final long sequence = readSequence(in);
            final String field = in.nextFieldName();
            if (!Responses.ERROR.equals(field))
            {
                return results.of(
                    field == null || !call.hasResult() ? null : readResult(call.method(), in, response), sequence);
            }
            failure = readError(call.method(), in);
        }
        catch (final IOException ex)
        {
            throw SynodException.unsafeToRetry(Reason.UNDECODABLE, "the response to " + call.method().name +
                " cannot be decoded: check that the members run this service, and that this client has its newest " +
                "types", ex);
        }
        throw failure;
    }

    private JsonParser parserOf(final byte[] json, final int offset, final int length) throws IOException
    {
        return mapper.getFactory().createParser(JsonText.decode(json, offset, length));
    }

    private static long readSequence(final JsonParser in) throws IOException
    {
        if (in.nextToken() != JsonToken.START_OBJECT || !in.nextFieldName(Responses.SEQUENCE))
        {
            throw new JsonParseException(in, "not a response of a service");
        }
        return in.nextLongValue(0);
    }

    private Object readResult(final ServiceMethod method, final JsonParser in, final byte[] response) throws IOException
    {
        try
        {
            in.nextToken();
            return service.mapping.methods.get(method).result().read(in);
        }
        catch (final CodecException ex)
        {
            if (!jackson.mayDiffer(method))
            {
                throw ex;
            }
            return jackson.readResult(method, JsonText.decode(response, 0, response.length));
        }
    }

    private Exception readError(final ServiceMethod method, final JsonParser in) throws IOException
    {
        final String error = String.valueOf(in.nextTextValue());
        in.nextFieldName();
        final String message = in.nextTextValue();
        for (final Class<?> declared : method.exceptions)
        {
            if (declared.getSimpleName().equals(error))
            {
                in.nextValue();
                try
                {
                    return service.mapping.exceptions.get(declared).read(message, in);
                }
                catch (final ReflectiveOperationException ex)
                {
                    return SynodException.unsafeToRetry(Reason.REJECTED, error + ": " + message, ex);
                }
            }
        }
        return Refusal.toException(error, message, method.isCommand);
    }

    /** Returns the exception for a response to a query for events that is not a page. */
    public SynodException failureOf(final byte[] response)
    {
        try
        {
            final JsonNode fields = mapper.readTree(response);
            if (fields.has(Responses.ERROR))
            {
                return Refusal.toException(
                    fields.get(Responses.ERROR).asText(), fields.path(Responses.MESSAGE).asText(), false);
            }
        }
        catch (final IOException ex)
        {
            return new SynodException(Reason.UNDECODABLE, "the members do not run a service on this log", ex);
        }
        return new SynodException(Reason.UNDECODABLE, "the members do not run a service on this log");
    }

    /**
     * Decodes an event. Returns null if it is not of the wanted type.
     *
     * @throws SynodException if it may be of that type, but cannot be decoded.
     */
    public <E> E decodeEvent(final ByteBuffer json, final Class<E> wanted)
    {
        try (JsonParser in = parserOf(json.array(), json.arrayOffset(), json.capacity()))
        {
            final String name = in.nextToken() == JsonToken.START_OBJECT ? in.nextFieldName() : null;
            if (name == null)
            {
                throw new JsonParseException(in, "not an event of a service");
            }
            final Class<?> found = service.events.get(name);
            if (found == null && !service.events.containsValue(wanted))
            {
                throw new JsonParseException(in, "this client does not know the event " + name);
            }
            in.nextToken();
            return found != null && wanted.isAssignableFrom(found) ? wanted.cast(readEvent(found, in, json)) : null;
        }
        catch (final IOException ex)
        {
            throw new SynodException(Reason.UNDECODABLE, "an event cannot be decoded: upgrade this client to the " +
                "service's newest types, and resume at the stream's position", ex);
        }
    }

    private Object readEvent(final Class<?> found, final JsonParser in, final ByteBuffer json) throws IOException
    {
        try
        {
            return service.mapping.events.get(found).read(in);
        }
        catch (final CodecException ex)
        {
            if (!jackson.mayDiffer(found))
            {
                throw ex;
            }
            return jackson.readEvent(found, JsonText.decode(json.array(), json.arrayOffset(), json.capacity()));
        }
    }
}
