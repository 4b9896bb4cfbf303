// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.stream.Stream;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.OrderedLog;
import io.synod.ReplicatedStateMachine;
import io.synod.services.client.ResponseDecoder;
import io.synod.services.contract.EncodedCall;
import io.synod.services.events.EventPage;
import io.synod.services.events.EventQuery;
import io.synod.services.json.Schema;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Runs a service as a member would, but without a cluster. */
final class Host<S> implements ReplicatedStateMachine.Timers
{
    static final long START_NS = 1_800_000_000_000_000_000L;

    final Service<S> service;
    final Map<Long, Long> timers = new LinkedHashMap<>();
    long timeNs = START_NS;
    long sequence;

    private int version;

    /** Starts a service, without activating it. */
    Host(final Service<S> service)
    {
        this.service = service;
        service.onStart(this);
    }

    static <S> Host<S> active(final Service<S> service)
    {
        return new Host<>(service).activate(service);
    }

    /** Activates the version of some code, which may be older than this host's. */
    Host<S> activate(final Service<?> code)
    {
        return activate(code, code.schema());
    }

    /** Activates a version in format 1. */
    Host<S> activateInFormat1(final Service<?> code)
    {
        return activate(code, Schema.parse(code.schema()).inFormat1().toBytes());
    }

    /** Activates a version without shapes. */
    Host<S> activateUnshaped(final Service<?> code)
    {
        return activate(code, code.serviceBuild().previous().detail());
    }

    /** Activates a version as release 1.1.0 does. */
    Host<S> activateInRelease110(final Service<?> code)
    {
        return activate(code, code.serviceBuild().previous().activated());
    }

    /** Activates a version as a member does, with the hash of its code. */
    Host<S> activateWithRemarks(final Service<?> code)
    {
        final byte[] remarks = code.serviceBuild().remarks();
        return activate(
            code, ByteBuffer.allocate(code.schema().length + remarks.length).put(code.schema()).put(remarks).array());
    }

    private Host<S> activate(final Service<?> code, final byte[] schema)
    {
        service.onActivation(code.version(), schema, timeNs);
        while (version < code.version())
        {
            service.onVersion(++version);
            service.onUpgrade(version);
        }
        return this;
    }

    /** Submits JSON in which {@code '} stands for {@code "}, and returns the response without its sequence. */
    String command(final String json)
    {
        return textOf(command(bytesOf(json)));
    }

    String query(final String json)
    {
        return textOf(query(bytesOf(json), false));
    }

    static byte[] bytesOf(final String json)
    {
        return json.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
    }

    private static String textOf(final byte[] response)
    {
        return new String(response, StandardCharsets.UTF_8).replace('"', '\'')
            .replaceFirst("(?s)^\\{'sequence':\\d+,?(.*)}$", "$1");
    }

    byte[] command(final byte[] request)
    {
        final Request command = new Request(++sequence, timeNs, new UnsafeBuffer(request), false);
        service.onCommand(command, command);
        return command.response;
    }

    /** Returns null if the query waits. */
    byte[] query(final byte[] request, final boolean mayWait)
    {
        final Request query = new Request(sequence, timeNs, new UnsafeBuffer(request), mayWait);
        service.onQuery(query, query);
        return query.response;
    }

    /** Calls a method through the encoding of a client. */
    @SuppressWarnings("unchecked")
    <T, R> R call(final Class<T> type, final ServiceClient.Call<T, R> function) throws Exception
    {
        final EncodedCall call = ServiceClient.stubOf(type).record(function::call);
        final byte[] response = call.method().isCommand ? command(call.request()) : query(call.request(), false);
        return (R)responsesOf(type).completionOf(call, (value, sequence) -> value).apply(response, null).get();
    }

    static ResponseDecoder responsesOf(final Class<?> type)
    {
        return ServiceClient.stubOf(type).responses;
    }

    OrderedLog log()
    {
        return log(Runnable::run);
    }

    /** Returns a log that has only commands and queries. */
    OrderedLog log(final Executor executor)
    {
        return (OrderedLog)Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {OrderedLog.class},
            (proxy, method, arguments) -> method.isDefault() && method.getParameterCount() > 1 &&
                arguments[arguments.length - 1] instanceof BiFunction ?
                InvocationHandler.invokeDefault(proxy, method, arguments) :
                CompletableFuture.supplyAsync(() -> method.getName().equals("submit") ?
                    command((byte[])arguments[0]) : query((byte[])arguments[0], false), executor));
    }

    <T> T client(final Class<T> type)
    {
        return Service.client(type, log());
    }

    /** Returns null if the query waits. */
    EventPage events(final long after, final String... keys)
    {
        final byte[] page = query(EventQuery.encode(after, Stream.of(keys).map(EventQuery::keyBytes).toList()), true);
        return page == null ? null : EventPage.decode(page);
    }

    /** Advances the time, and fires the timers that are due. */
    void pass(final Duration time)
    {
        timeNs += time.toNanos();
        for (final long id : List.copyOf(timers.keySet()))
        {
            if (timers.getOrDefault(id, Long.MAX_VALUE) <= timeNs)
            {
                timers.remove(id);
                service.onTimer(id, timeNs);
            }
        }
    }

    byte[] snapshot() throws IOException
    {
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (ReplicatedStateMachine.Snapshot snapshot = service.snapshot())
        {
            snapshot.writeTo(out);
        }
        return out.toByteArray();
    }

    /** Starts other code from this host's snapshot. */
    <N> Host<N> restoredAs(final Service<N> code) throws IOException
    {
        final Host<N> restored = new Host<>(code);
        final InputStream in = new ByteArrayInputStream(snapshot());
        code.onVersion(version);
        code.restore(in);
        assertEquals(-1, in.read());
        restored.version = version;
        restored.timers.putAll(timers);
        restored.timeNs = timeNs;
        restored.sequence = sequence;
        return restored;
    }

    @Override
    public void schedule(final long timerId, final long deadlineNs)
    {
        timers.put(timerId, deadlineNs);
    }

    @Override
    public void cancel(final long timerId)
    {
        timers.remove(timerId);
    }

    private static final class Request
        implements ReplicatedStateMachine.Command, ReplicatedStateMachine.Query, ReplicatedStateMachine.Reply
    {
        private final long sequence;
        private final long timeNs;
        private final DirectBuffer buffer;
        private final boolean mayWait;
        private byte[] response;

        Request(final long sequence, final long timeNs, final DirectBuffer buffer, final boolean mayWait)
        {
            this.sequence = sequence;
            this.timeNs = timeNs;
            this.buffer = buffer;
            this.mayWait = mayWait;
        }

        @Override
        public long sequence()
        {
            return sequence;
        }

        @Override
        public long timeNs()
        {
            return timeNs;
        }

        @Override
        public long sessionId()
        {
            return 1;
        }

        @Override
        public DirectBuffer buffer()
        {
            return buffer;
        }

        @Override
        public int offset()
        {
            return 0;
        }

        @Override
        public int length()
        {
            return buffer.capacity();
        }

        @Override
        public boolean waitForChange()
        {
            return mayWait;
        }

        @Override
        public void reply(final DirectBuffer result, final int offset, final int length)
        {
            response = new byte[length];
            result.getBytes(offset, response);
        }
    }
}
