// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;

import io.synod.Consistency;
import io.synod.OrderedLog;
import io.synod.SynodException;
import io.synod.services.client.EventPoller;
import io.synod.services.client.HeldPresence;
import io.synod.services.client.KeyedStream;
import io.synod.services.client.ServiceStub;
import io.synod.services.client.Waits;
import io.synod.services.contract.EncodedCall;
import io.synod.services.contract.IdempotencyKey;
import io.synod.services.contract.ServiceInterface;
import io.synod.services.oldformats.JacksonCalls;
import io.synod.services.types.ClassCache;

/**
 * Calls a {@link Service}, listens to its events and holds presences.
 * <pre>{@code
 * ServiceClient<Bank> client = ServiceClient.of(Bank.class, log);
 * long balance = client.blocking().deposit("ann", 30);
 * CompletableFuture<Result<Long>> later = client.call(bank -> bank.deposit("ann", 30));
 * }</pre>
 * A command is executed exactly once, also across failovers. A call fails with an exception that its method declares,
 * or with a {@link SynodException}. This class is thread-safe. It needs no closing: closing its log ends everything.
 *
 * @param <T> the service's interface.
 */
public final class ServiceClient<T>
{
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);
    private static final ClassCache<ServiceStub<?>> STUBS =
        new ClassCache<>(type -> new ServiceStub<>(type, ServiceInterface.of(type, ApiBinding.INSTANCE)));

    /**
     * Names a method and its arguments, as {@code bank -> bank.balance("ann")} does. It runs at once, on a stand-in
     * that only records the call, and must return that call's result unchanged.
     *
     * @param <T> the service's interface.
     * @param <R> the method's return type.
     */
    @FunctionalInterface
    public interface Call<T, R>
    {
        /** Calls exactly one method of the service. */
        R call(T service) throws Exception;
    }

    /**
     * Like {@link Call}, without a result.
     *
     * @param <T> the service's interface.
     */
    @FunctionalInterface
    public interface Action<T>
    {
        /** Calls exactly one method of the service. */
        void run(T service) throws Exception;
    }

    private final ServiceStub<T> stub;
    private final OrderedLog log;
    private final JacksonCalls calls;
    private final EventPoller events;
    private final ScheduledExecutorService renewals;
    private final Consistency consistency;
    private final Duration timeout;

    /** Null if commands have no key. */
    private final IdempotencyKey idempotencyKey;

    private ServiceClient(
        final ServiceStub<T> stub,
        final OrderedLog log,
        final JacksonCalls calls,
        final EventPoller events,
        final ScheduledExecutorService renewals,
        final Consistency consistency,
        final Duration timeout,
        final IdempotencyKey idempotencyKey)
    {
        this.stub = stub;
        this.log = log;
        this.calls = calls;
        this.events = events;
        this.renewals = renewals;
        this.consistency = consistency;
        this.timeout = timeout;
        this.idempotencyKey = idempotencyKey;
    }

    /**
     * Creates a client. It does not block.
     *
     * @param log a node, a client or a named log. For a service in a {@code StateMachines}, use a {@code MachineLog}.
     * @throws IllegalArgumentException if the interface is not that of a service.
     */
    public static <T> ServiceClient<T> of(final Class<T> service, final OrderedLog log)
    {
        final ServiceStub<T> stub = stubOf(service);
        Objects.requireNonNull(log, "log must not be null");
        return new ServiceClient<>(stub, log, new JacksonCalls(log, stub.service), new EventPoller(log, stub.responses),
            Waits.newExecutor("synod-presence"), Consistency.LINEARIZABLE, DEFAULT_TIMEOUT, null);
    }

    @SuppressWarnings("unchecked")
    static <T> ServiceStub<T> stubOf(final Class<T> service)
    {
        return (ServiceStub<T>)STUBS.get(Objects.requireNonNull(service, "service must not be null"));
    }

    /** Returns a client whose queries have another consistency than {@link Consistency#LINEARIZABLE}. */
    public ServiceClient<T> withConsistency(final Consistency newConsistency)
    {
        return new ServiceClient<>(stub, log, calls, events, renewals,
            Objects.requireNonNull(newConsistency, "consistency must not be null"), timeout, idempotencyKey);
    }

    /** Returns a client that waits for another time than 30 seconds wherever it blocks. */
    public ServiceClient<T> withTimeout(final Duration newTimeout)
    {
        if (newTimeout.isNegative() || newTimeout.isZero())
        {
            throw new IllegalArgumentException("timeout=" + newTimeout + " must be positive");
        }
        return new ServiceClient<>(stub, log, calls, events, renewals, consistency, newTimeout, idempotencyKey);
    }

    /**
     * Returns a client for one command, which takes effect once however many processes send it with this key. A
     * repetition gets the first call's result or exception. Another command with the same key fails with
     * {@code MISUSE}. Keys are separate for each name of credentials, and queries ignore them.
     *
     * @param key       1 to 255 printable ASCII characters.
     * @param retention how long the service remembers the key after the first call: from 1 second to 7 days.
     */
    public ServiceClient<T> withIdempotencyKey(final String key, final Duration retention)
    {
        return new ServiceClient<>(
            stub, log, calls, events, renewals, consistency, timeout, IdempotencyKey.of(key, retention));
    }

    /**
     * Returns the service as its interface, whose methods wait for their results. After the timeout or an interrupt,
     * they throw a {@link SynodException} for {@code TIMED_OUT} or {@code INTERRUPTED}, and a command may still be
     * executed.
     */
    public T blocking()
    {
        return stub.proxy(call -> Waits.<Result<Object>>forResult(
            send(call, null), timeout, call.method().name, call.method().isCommand).value());
    }

    /**
     * Sends a call without waiting for its result. Ordering, back pressure and callbacks are as for {@link
     * OrderedLog#append}, and the future has no timeout.
     *
     * @throws IllegalArgumentException if the function does not make exactly one call.
     * @throws SynodException           if this thread is interrupted while it waits for capacity.
     */
    public <R> CompletableFuture<Result<R>> call(final Call<T, R> call)
    {
        return send(stub.record(call::call), timeout);
    }

    /** Like {@link #call}, for a void method. */
    public CompletableFuture<Result<Void>> run(final Action<T> action)
    {
        return send(stub.recordAction(action::run).withoutResult(), timeout);
    }

    @SuppressWarnings("unchecked")
    private <R> CompletableFuture<Result<R>> send(final EncodedCall call, final Duration wait)
    {
        return calls.send(
            idempotencyKey == null || !call.method().isCommand ? call : call.with(idempotencyKey), consistency, wait,
            stub.responses.completionOf(call, (value, sequence) -> new Result<>((R)value, sequence)));
    }

    /**
     * Delivers the events for a key, and those that are {@linkplain ServiceContext#broadcast broadcast}, from now on.
     * It blocks until it knows the current position, so it gets all events of the commands that are sent afterward.
     * <p>
     * All handlers of one client share a thread and their queries, so a slow handler delays the others.
     *
     * @param key  as for {@link ServiceContext#emit}; null for the broadcast events only.
     * @param type the events to deliver: a record, a sealed interface, or {@code Object.class} for all.
     */
    public <E> EventStream listen(final String key, final Class<E> type, final Consumer<Event<E>> handler)
    {
        return listen(key, events.awaitHead(timeout), type, handler);
    }

    /**
     * Like {@link #listen(String, Class, Consumer)}, but resumes after a position. It does not block.
     *
     * @param position from {@link Event#position} or {@link EventStream#position}; 0 for the oldest buffered event.
     */
    public <E> EventStream listen(
        final String key, final long position, final Class<E> type, final Consumer<Event<E>> handler)
    {
        Objects.requireNonNull(handler, "handler must not be null");
        if (position < 0)
        {
            throw new IllegalArgumentException("position=" + position + " must be at least 0");
        }
        if (stub.service.events.values().stream().noneMatch(type::isAssignableFrom))
        {
            throw new IllegalArgumentException(
                stub.service.type.getSimpleName() + " emits no " + type.getSimpleName() + ": list it in @Emits");
        }
        final Listening stream = new Listening(key, position, (json, at) ->
        {
            final E event = stub.responses.decodeEvent(json, type);
            if (event != null)
            {
                handler.accept(new Event<>(event, at));
            }
        });
        events.add(stream);
        return stream;
    }

    /**
     * Tells the service that a name is present, and blocks until the service knows. Several clients can hold the same
     * name. When the last of them ends, the service gets {@link ServiceCallbacks#onPresenceEnded}.
     *
     * @param name         1 to 1,000 bytes in UTF-8, such as the name of a user.
     * @param expiresAfter how long the presence outlives a crashed client: from 1 second to 1 hour. Each third of that
     *                     time, a renewal is appended to the log.
     */
    public Presence holdPresence(final String name, final Duration expiresAfter)
    {
        final Held presence = new Held(log, renewals, name, expiresAfter);
        presence.hold(timeout);
        return presence;
    }

    private static final class Listening extends KeyedStream implements EventStream
    {
        Listening(final String key, final long position, final ObjLongConsumer<ByteBuffer> handler)
        {
            super(key, position, handler);
        }
    }

    private static final class Held extends HeldPresence implements Presence
    {
        Held(final OrderedLog log, final ScheduledExecutorService thread, final String name, final Duration expiry)
        {
            super(log, thread, name, expiry);
        }
    }
}
