// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.synod.OrderedLog;
import io.synod.ReplicatedStateMachine;
import io.synod.StateLimit;
import io.synod.StateTable;
import io.synod.SynodException;
import io.synod.Versioned;
import io.synod.annotation.Internal;
import io.synod.failure.Reason;
import io.synod.services.json.Schema;

/**
 * A state machine that runs a plain Java class. Synod encodes its calls, takes its snapshots and compares its state.
 * <pre>{@code
 * public interface Bank
 * {
 *     @Command long deposit(String account, long amount);
 *     @Query long balance(String account);
 * }
 *
 * SynodNode.builder(id, members, directory).stateMachine(Service.of(Bank.class, BankState::new)).start();
 * long balance = Service.client(Bank.class, log).deposit("ann", 30);
 * }</pre>
 * The class's fields are the replicated state. Its methods must be deterministic: take time and randomness from the
 * {@link ServiceContext}. One thread at a time calls them. An exception becomes an error response, and does not undo
 * changes, so validate the arguments first. An {@link Error} stops the member.
 * <p>
 * The methods of {@link ReplicatedStateMachine} and {@link Versioned} are for Synod to call.
 *
 * @param <S> the class that implements the service.
 */
public final class Service<S> implements ReplicatedStateMachine, Versioned
{
    /** A rough ratio between the heap that objects take and the length of their JSON. */
    private static final int HEAP_PER_STATE_BYTE = 4;

    private final ReplicatedContext context = new ReplicatedContext(this::onPresenceEnded);
    private final Failures failures = new Failures();
    private final RequestRunner runner = new RequestRunner(context, failures);
    private final ServiceRights rights;
    private final Function<ServiceContext, ? extends S> factory;
    private final ServiceClass type;
    private S state;
    private int ownVersion = 1;
    private boolean isStarted;
    private long activatedNs;

    private Service(final Class<?> service, final Function<ServiceContext, ? extends S> factory)
    {
        this.factory = factory;
        state = Objects.requireNonNull(factory.apply(context), "the factory must not return null");
        type = ServiceClass.of(Objects.requireNonNull(service, "service must not be null"), state.getClass(),
            this::newState);
        context.encoding = type.encodingOf(type.schema);
        rights = new ServiceRights(new CallerStamps(type.schema, context::isFormat1));
        if (type.state != null)
        {
            // Fail now, and not at the first restore, if the factory returns the same instance again.
            state = newState();
        }
    }

    /**
     * Creates a service for one member. Call it again for each member and each restart.
     *
     * @param service the interface, with {@link Command} and {@link Query} methods.
     * @param factory returns a new instance in its initial state on every call, as {@code BankState::new} does.
     * @throws IllegalArgumentException if a method, a field or a type cannot be replicated. The message names it.
     */
    public static <T, S extends T> Service<S> of(final Class<T> service, final Supplier<S> factory)
    {
        Objects.requireNonNull(factory, "factory must not be null");
        return new Service<>(service, context -> factory.get());
    }

    /** Like {@link #of(Class, Supplier)}, for a class whose constructor takes the {@link ServiceContext}. */
    @SuppressWarnings("overloads") // The two factories differ in their number of parameters.
    public static <T, S extends T> Service<S> of(final Class<T> service, final Function<ServiceContext, S> factory)
    {
        return new Service<>(service, Objects.requireNonNull(factory, "factory must not be null"));
    }

    /**
     * Returns a client whose calls block, as {@link ServiceClient#blocking} does. Use {@link ServiceClient} for
     * futures, events and presences.
     *
     * @param log a node, a client or a named log.
     */
    public static <T> T client(final Class<T> service, final OrderedLog log)
    {
        return ServiceClient.of(service, log).blocking();
    }

    /**
     * Returns the bytes of a command or query, for a simulation or a benchmark.
     *
     * @param call calls one method, as in {@code bank -> bank.deposit("ann", 30)}.
     */
    public static <T> byte[] encode(final Class<T> service, final ServiceClient.Action<T> call)
    {
        return CallCodec.of(service).recordAction(call).request();
    }

    /**
     * Sets the version of this code; 1 by default. Raise it whenever you add a method or a field, or change what a
     * method does.
     *
     * @return this.
     */
    public Service<S> withVersion(final int version)
    {
        checkSetting("version", version, 1, MAX_VERSION);
        ownVersion = version;
        return this;
    }

    /**
     * Sets how much heap the most recent events may take; 16 MiB by default. Each counts with its JSON, its key and 64
     * bytes. Older events stay in temporary files for some minutes, up to 32 times this size. A listener that falls
     * further behind stops with an error.
     *
     * @return this.
     */
    public Service<S> withEventBuffer(final int bytes)
    {
        checkSetting("bytes", bytes, 1, Integer.MAX_VALUE);
        context.events.capacity(bytes);
        return this;
    }

    private void checkSetting(final String name, final int value, final int least, final int greatest)
    {
        if (isStarted)
        {
            throw new SynodException(Reason.MISUSE, "the service has started: configure it before the node starts");
        }
        if (value < least || value > greatest)
        {
            throw new IllegalArgumentException(name + "=" + value + " must be from " + least + " to " + greatest);
        }
    }

    /**
     * Returns the current instance of the class, for a simulation's invariants. A restore or an upgrade replaces it.
     * Do not use it on a running member: send a query instead.
     */
    public S state()
    {
        return state;
    }

    @SuppressWarnings("ReferenceEquality")
    private S newState()
    {
        final S created = factory.apply(context);
        if (created == null || created == state || created.getClass() != state.getClass())
        {
            throw new IllegalArgumentException("the factory must return a new " + state.getClass().getName() +
                " on every call, as " + state.getClass().getSimpleName() + "::new does");
        }
        return created;
    }

    @Override
    public void onStart(final Timers timers)
    {
        if (isStarted)
        {
            throw new SynodException(Reason.MISUSE, "this service has been started before: call Service.of again");
        }
        isStarted = true;
        context.timers.start(timers);
        context.presences.start(timers);
    }

    @Override
    public void onCommand(final ReplicatedStateMachine.Command command, final Reply reply)
    {
        try
        {
            runner.onCommand(state, command, reply);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        if (type.state != null && context.version > 0 && context.digest.onCommand(command.length()))
        {
            try
            {
                context.digest.addState(out -> context.encoding.writeState(state, out));
            }
            catch (final IOException ex)
            {
                failures.add("encoding its state", ex);
            }
        }
        rights.heapBytes(context.heapBytes() + HEAP_PER_STATE_BYTE * context.digest.stateBytes());
    }

    @Override
    public void onQuery(final ReplicatedStateMachine.Query query, final Reply reply)
    {
        try
        {
            runner.onQuery(state, query, reply);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    @Override
    public void onTimer(final long timerId, final long timeNs)
    {
        context.enter(ReplicatedContext.Phase.CHANGING, timeNs);
        final NamedTimers.Timer timer = context.timers.take(timerId);
        if (timer == null)
        {
            context.presences.onTimer(timerId, timeNs);
        }
        else
        {
            try
            {
                callbacks().onTimer(context.encoding.readTimer(timer.payload()));
            }
            catch (final IOException | RuntimeException ex)
            {
                onCallbackFailed("onTimer", ex);
            }
        }
        context.exit();
    }

    private void onPresenceEnded(final String name)
    {
        try
        {
            callbacks().onPresenceEnded(name);
        }
        catch (final RuntimeException ex)
        {
            onCallbackFailed("onPresenceEnded", ex);
        }
    }

    private void onCallbackFailed(final String method, final Exception thrown)
    {
        failures.add(method, thrown);
        context.digest.add(method.hashCode());
    }

    @SuppressWarnings("unchecked")
    private ServiceCallbacks<Object> callbacks()
    {
        return state instanceof ServiceCallbacks<?> callbacks ? (ServiceCallbacks<Object>)callbacks : new NoCallbacks();
    }

    private static final class NoCallbacks implements ServiceCallbacks<Object>
    {
    }

    @Override
    public void onRestored(final long timeNs)
    {
        if (context.version > 0)
        {
            // Listeners may have seen events after the backup, whose positions must not be used again.
            context.events.skipTo(timeNs);
            context.enter(ReplicatedContext.Phase.CHANGING, timeNs);
            callbacks().onRestored();
            context.exit();
        }
    }

    @Override
    public int version()
    {
        return ownVersion;
    }

    @Internal
    @Override
    public byte[] schema()
    {
        return type.schema.toBytes();
    }

    @Internal
    @Override
    public void onActivation(final int version, final byte[] schema, final long timeNs)
    {
        final Encoding next = type.encodingOf(version, Schema.parse(schema), ownVersion);
        if (context.version == 0)
        {
            // So a position from another log is reported, instead of being mistaken for one of this log.
            context.events.skipTo(timeNs);
        }
        else if (type.state != null)
        {
            resetInactiveFields();
        }
        context.encoding = next;
        activatedNs = timeNs;
    }

    /** New code may have changed its new fields before they were active, and for longer on some members than others. */
    private void resetInactiveFields()
    {
        try
        {
            final ByteArrayOutputStream json = new ByteArrayOutputStream();
            context.encoding.writeState(state, json);
            restoreFields(new ByteArrayInputStream(json.toByteArray()));
        }
        catch (final IOException ex)
        {
            failures.add("encoding its state", ex);
        }
    }

    private void restoreFields(final InputStream in) throws IOException
    {
        final S restored = newState();
        if (context.version > 0)
        {
            context.encoding.readState(restored, in);
        }
        state = restored;
    }

    @Override
    public void onVersion(final int version)
    {
        context.version = version;
    }

    @Override
    public void onUpgrade(final int version)
    {
        context.enter(ReplicatedContext.Phase.CHANGING, activatedNs);
        callbacks().onUpgrade(version);
        context.exit();
    }

    @Override
    public long digest()
    {
        return context.digest.value() + (state instanceof ManualState manual ? manual.digest() : 0);
    }

    @Override
    public Snapshot snapshot()
    {
        try
        {
            return ServiceSnapshot.take(context, state);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex.getMessage(), ex);
        }
    }

    @Override
    public void restore(final InputStream in) throws IOException
    {
        ServiceSnapshot.restoreContext(new DataInputStream(in), context, (version, schema) ->
            version == 0 ? type.encodingOf(type.schema) : type.encodingOf(version, schema, ownVersion));
        if (state instanceof ManualState manual)
        {
            manual.restore(in);
        }
        else
        {
            restoreFields(in);
        }
    }

    @Override
    public StateLimit limit()
    {
        return rights;
    }

    @Override
    public List<StateTable> tables()
    {
        return List.of(new StateTable("Service " + type.service.type.getSimpleName(),
            List.of("Timers", "Presences", "Events kept", "Failures since startup", "Last failure", "Idempotency keys"),
            List.of(Stream.of(context.timers.all().size(), context.presences.count(), context.events.count(),
                failures.count(), failures.last(), context.outcomes.count()).map(String::valueOf).toList()), ""));
    }
}
