// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Array;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.io.SerializedString;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectWriter;

import io.synod.Consistency;
import io.synod.OrderedLog;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.services.calls.Codec;
import io.synod.services.calls.CodecException;
import io.synod.services.json.JsonOutput;
import io.synod.services.json.JsonText;
import io.synod.services.json.Mappers;
import io.synod.services.json.PlainJson;
import io.synod.services.types.ClassCache;

/** A client's encoding of calls to one interface, and its decoding of their responses and of events. */
final class CallCodec<T>
{
    private static final ClassCache<CallCodec<?>> KNOWN = new ClassCache<>(CallCodec::new);

    /** Those that no call is using. In a thread-local, a container's threads would keep the class loader alive. */
    private static final Queue<JsonOutput> OUTPUTS = new ConcurrentLinkedQueue<>();

    /**
     * An encoded call.
     *
     * @param request  null if the call has only its released form; {@code failure} says why.
     * @param released its form for {@link ReleasedCalls}; null if that is the same, or if there is none.
     */
    @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
    record Encoded(
        ServiceMethod method, boolean hasResult, byte[] request, byte[] released, IllegalArgumentException failure)
    {
        Encoded withoutResult()
        {
            return new Encoded(method, false, request, released, failure);
        }

        Encoded with(final IdempotencyKey key)
        {
            final UnaryOperator<byte[]> wrap = form -> form == null ? null : Envelope.wrap(Envelope.headOf(key), form);
            return new Encoded(method, hasResult, wrap.apply(request), wrap.apply(released), failure);
        }
    }

    /** {@code placeholder} is what a call returns while it is only recorded. */
    private record Remote(ServiceMethod method, SerializedString name, List<Codec> parameters, Object placeholder)
    {
    }

    /** Writes one argument. */
    @FunctionalInterface
    private interface ArgumentWriter
    {
        void write(Remote remote, int index, Object argument, JsonGenerator out) throws IOException;
    }

    /** Handles the calls of a proxy that go to the members. */
    @FunctionalInterface
    interface Sender
    {
        Object send(Encoded call) throws Exception;
    }

    final ServiceInterface service;

    private final Class<T> type;
    private final ObjectMapper mapper;
    private final boolean hasReleasedForms;
    private final Map<String, Remote> methods = new HashMap<>();

    private CallCodec(final Class<T> type)
    {
        this.type = type;
        service = ServiceInterface.of(type);
        mapper = Mappers.forClients(service.schema);
        hasReleasedForms = service.mapping.codecs.differsFromJackson();
        for (final ServiceMethod method : service.methods.values())
        {
            final Class<?> returned = method.method.getReturnType();
            methods.put(method.method.getName(), new Remote(method, new SerializedString(method.name),
                service.mapping.methods.get(method).parameters(),
                returned.isPrimitive() && !method.isVoid() ? Array.get(Array.newInstance(returned, 1), 0) : null));
        }
    }

    @SuppressWarnings("unchecked")
    static <T> CallCodec<T> of(final Class<T> type)
    {
        return (CallCodec<T>)KNOWN.get(Objects.requireNonNull(type, "service must not be null"));
    }

    boolean hasReleasedForms()
    {
        return hasReleasedForms;
    }

    /** Returns an implementation of the interface. Default methods without an annotation run locally. */
    @SuppressWarnings("ReferenceEquality")
    T proxy(final Sender sender)
    {
        final InvocationHandler handler = (proxy, method, arguments) ->
        {
            final Remote remote = methods.get(method.getName());
            // An abstract method with this name is the same one, as a generic parent declares it.
            if (remote != null && (remote.method.method.equals(method) ||
                (!method.isDefault() && method.getDeclaringClass() != Object.class)))
            {
                return sender.send(encode(remote, arguments));
            }
            return method.isDefault() ? callDefault(proxy, method, arguments) : switch (method.getName())
            {
                case "equals" -> proxy == arguments[0];
                case "hashCode" -> System.identityHashCode(proxy);
                default -> "client of " + type.getName();
            };
        };
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private static Object callDefault(final Object proxy, final Method method, final Object[] arguments)
        throws Throwable
    {
        // InvocationHandler.invokeDefault would need a public interface.
        final Class<?> declaring = method.getDeclaringClass();
        CallCodec.class.getModule().addReads(declaring.getModule());
        return MethodHandles.privateLookupIn(declaring, MethodHandles.lookup()).unreflectSpecial(method, declaring)
            .asFixedArity().bindTo(proxy).invokeWithArguments(arguments == null ? new Object[0] : arguments);
    }

    /** Returns the bytes of a call, for members of this release. */
    byte[] bytesOf(final ServiceClient.Action<T> action)
    {
        final Encoded call = recordAction(action);
        if (call.request == null)
        {
            throw call.failure;
        }
        return call.request;
    }

    /** Returns the one call that a function makes. */
    Encoded record(final ServiceClient.Call<T, ?> function)
    {
        final List<Encoded> calls = new ArrayList<>(1);
        final Object returned;
        try
        {
            returned = function.call(proxy(call ->
            {
                calls.add(call);
                return placeholderOf(call);
            }));
        }
        catch (final RuntimeException ex)
        {
            throw calls.isEmpty() ? ex : misused(ex);
        }
        catch (final Exception ex)
        {
            throw misused(ex);
        }
        if (calls.size() != 1 || returned != null && !returned.equals(placeholderOf(calls.get(0))))
        {
            throw misused(null);
        }
        return calls.get(0);
    }

    Encoded recordAction(final ServiceClient.Action<T> action)
    {
        return record(stub ->
        {
            action.run(stub);
            return null;
        });
    }

    private Object placeholderOf(final Encoded call)
    {
        return methods.get(call.method.method.getName()).placeholder;
    }

    private IllegalArgumentException misused(final Exception cause)
    {
        return new IllegalArgumentException("the function must call exactly one method of " + type.getSimpleName() +
            ", and must not use its result: transform the future instead", cause);
    }

    private Encoded encode(final Remote remote, final Object[] arguments)
    {
        final ServiceMethod method = remote.method;
        for (int i = 0; i < remote.parameters.size(); i++)
        {
            if (arguments[i] == null &&
                (method.parameters.get(i).isOptional() || !remote.parameters.get(i).acceptsNull()))
            {
                throw new NullPointerException("argument " + (i + 1) + " of " + method.name +
                    " must not be null: declare it as an Optional if it can be absent");
            }
        }
        final byte[] released = hasReleasedForms && method.released != null ? releasedForm(remote, arguments) : null;
        try
        {
            final byte[] request = write(remote, arguments, CallCodec::writeArgument);
            return new Encoded(method, !method.isVoid(), request,
                released == null || Arrays.equals(request, released) ? null : ReleasedCalls.marked(released), null);
        }
        catch (final IOException ex)
        {
            final IllegalArgumentException failure = new IllegalArgumentException(
                "the arguments of " + method.name + " cannot be encoded: " + ex.getMessage(), ex);
            if (released == null)
            {
                throw failure;
            }
            return new Encoded(method, !method.isVoid(), null, ReleasedCalls.marked(released), failure);
        }
    }

    private static void writeArgument(
        final Remote remote, final int index, final Object argument, final JsonGenerator out) throws IOException
    {
        remote.parameters.get(index).write(argument, out);
    }

    /** Returns null if Jackson cannot write the arguments, or if a member would read other values. */
    private byte[] releasedForm(final Remote called, final Object[] arguments)
    {
        try
        {
            return write(called, arguments, (remote, index, argument, out) ->
            {
                final ServiceMethod.Value parameter = remote.method.released.parameters().get(index);
                final ObjectWriter writer = mapper.writerFor(parameter.type());
                final String json = writer.writeValueAsString(parameter.unwrap(argument));
                final Object read = parameter.wrap(mapper.readerFor(parameter.type()).readValue(json));
                remote.parameters.get(index).requireSame(service.shapes, argument, read);
                writer.writeValue(out, parameter.unwrap(argument));
            });
        }
        catch (final IOException ex)
        {
            return null;
        }
    }

    private static byte[] write(final Remote remote, final Object[] arguments, final ArgumentWriter writer)
        throws IOException
    {
        final JsonOutput output = Objects.requireNonNullElseGet(OUTPUTS.poll(), JsonOutput::new);
        final JsonGenerator out = output.begin();
        out.writeStartObject();
        out.writeFieldName(remote.name);
        out.writeStartArray();
        for (int i = 0; i < remote.parameters.size(); i++)
        {
            writer.write(remote, i, arguments[i], out);
        }
        out.writeEndArray();
        out.writeEndObject();
        final byte[] request = output.endAndCopy();
        OUTPUTS.add(output);
        return request;
    }

    /** Sends a call. The consistency applies to a query. */
    <R> CompletableFuture<Result<R>> send(final OrderedLog log, final Encoded call, final Consistency consistency)
    {
        final BiFunction<byte[], Throwable, CompletableFuture<Result<R>>> next =
            (response, failure) -> complete(call, response, failure);
        try
        {
            return call.method.isCommand ? log.submit(call.request, next) : log.query(call.request, consistency, next);
        }
        catch (final InterruptedException ex)
        {
            throw Waits.notSent(ex);
        }
    }

    /** Returns the outcome of a call. Either the response or the failure is null. */
    <R> CompletableFuture<Result<R>> complete(final Encoded call, final byte[] response, final Throwable failure)
    {
        try
        {
            return failure == null ?
                CompletableFuture.completedFuture(decode(call, response)) : CompletableFuture.failedFuture(failure);
        }
        catch (final Exception ex)
        {
            return CompletableFuture.failedFuture(ex);
        }
    }

    /** Returns the result in a response, or throws the exception that the response stands for. */
    @SuppressWarnings("unchecked")
    private <R> Result<R> decode(final Encoded call, final byte[] response) throws Exception
    {
        final PlainJson in = new PlainJson(response, response.length);
        final Long sequence = in.skip("{\"sequence\":") ? in.readLong() : null;
        if (sequence != null && in.endsWith("}"))
        {
            return new Result<>(null, sequence);
        }
        final Object value = sequence != null && call.hasResult && in.skip(",\"result\":") ?
            in.read(call.method.result.type().getRawClass()) : null;
        return value != null && in.endsWith("}") ?
            new Result<>((R)call.method.result.wrap(value), sequence) : decodeAny(call, response);
    }

    @SuppressWarnings("unchecked")
    private <R> Result<R> decodeAny(final Encoded call, final byte[] response) throws Exception
    {
        final Exception failure;
        try (JsonParser in = parserOf(response, 0, response.length))
        {
            final long sequence = readSequence(in);
            final String field = in.nextFieldName();
            if (!RequestRunner.ERROR.equals(field))
            {
                return new Result<>(
                    field == null || !call.hasResult ? null : (R)readResult(call.method, in, response), sequence);
            }
            failure = readError(call.method, in);
        }
        catch (final IOException ex)
        {
            throw SynodException.unsafeToRetry(Reason.UNDECODABLE, "the response to " + call.method.name + " cannot " +
                "be decoded: check that the members run this service, and that this client has its newest types", ex);
        }
        throw failure;
    }

    private JsonParser parserOf(final byte[] json, final int offset, final int length) throws IOException
    {
        return mapper.getFactory().createParser(JsonText.decode(json, offset, length));
    }

    private static long readSequence(final JsonParser in) throws IOException
    {
        if (in.nextToken() != JsonToken.START_OBJECT || !in.nextFieldName(RequestRunner.SEQUENCE))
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
            if (!hasReleasedForms || method.released == null)
            {
                throw ex;
            }
            try (JsonParser again = parserOf(response, 0, response.length))
            {
                readSequence(again);
                again.nextValue();
                final ServiceMethod.Value result = method.released.result();
                return result.wrap(mapper.readerFor(result.type()).readValue(again));
            }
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
    SynodException failureOf(final byte[] response)
    {
        try
        {
            final JsonNode fields = mapper.readTree(response);
            if (fields.has(RequestRunner.ERROR))
            {
                return Refusal.toException(
                    fields.get(RequestRunner.ERROR).asText(), fields.path(RequestRunner.MESSAGE).asText(), false);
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
    <E> E decodeEvent(final ByteBuffer json, final Class<E> wanted)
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
            if (!hasReleasedForms || !service.schema.has(ServiceInterface.eventElement(found.getSimpleName())))
            {
                throw ex;
            }
            try (JsonParser again = parserOf(json.array(), json.arrayOffset(), json.capacity()))
            {
                again.nextToken();
                again.nextValue();
                return mapper.readValue(again, found);
            }
        }
    }
}
