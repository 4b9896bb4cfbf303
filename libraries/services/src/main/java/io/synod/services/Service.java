// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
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
import io.synod.support.ServiceBuild;
import io.synod.support.ServiceState;
import io.synod.support.upgrade.PreviousSchemas;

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
    private final ReplicatedContext context = new ReplicatedContext(this::onPresenceEnded);
    private final Failures failures = new Failures();
    private final RequestRunner runner = new RequestRunner(context, failures);
    private final CallerStamps stamps;
    private final ServiceRights rights;
    private final ServiceCode code;
    private final LiveState state;
    private final ServiceHeap heap = new ServiceHeap(context.quota);
    private final MigrationRehearsal rehearsal;
    private final WholeState whole;
    private final CodeWatch codeWatch;
    private boolean isStarted;
    private boolean isLimitTaken;
    private long activatedNs;

    private Service(final Class<?> service, final Function<ServiceContext, ? extends S> factory)
    {
        code = new ServiceCode(Objects.requireNonNull(service, "service must not be null"), factory, context);
        state = new LiveState(code, context, failures);
        stamps = new CallerStamps(code.type.schema, context::isFormat1);
        rights = new ServiceRights(stamps, heap);
        rehearsal = new MigrationRehearsal(code, state, context);
        codeWatch = new CodeWatch(code, context, this::digest, this::hashState);
        whole = new WholeState(state, context, failures, heap, rehearsal, codeWatch);
    }

    private long hashState()
    {
        return whole.hashIfSmall();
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
     * Loads a service from the jar of an earlier build, for {@link #replacing} or to simulate an upgrade. Its classes
     * may have the same names as the current ones. Call {@link #withVersion} with the version of that build.
     *
     * @param jar            a jar, also an executable one of Spring Boot, or a directory of classes. Classes that it
     *                       lacks, and the libraries of Spring Boot's jar, come from the class path.
     * @param service        the full name of the interface.
     * @param implementation the full name of the class. Its constructor takes nothing, or the {@link ServiceContext}.
     * @throws IllegalArgumentException if the jar or one of the two classes cannot be loaded.
     */
    public static Service<?> fromJar(final Path jar, final String service, final String implementation)
    {
        final Class<?> type = JarLoader.load(jar, service);
        return new Service<>(type, Constructors.factoryOf(type, JarLoader.load(jar, implementation)));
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
        return CallCodec.of(service).bytesOf(call);
    }

    /**
     * Sets the version of this code; 1 by default. Raise it whenever you add a method or a field, or change the code.
     * In a cluster of several members, a member refuses other code with the active version's number.
     *
     * @return this.
     */
    public Service<S> withVersion(final int version)
    {
        checkSetting("version", version, code.oldestVersion, MAX_VERSION);
        ServiceCode.checkOrder(code.previous, version);
        code.version = version;
        return this;
    }

    /**
     * Lets this version remove or change anything. The previous code runs until this version is activated, and its
     * state and timers are then migrated. The members first try that on a copy, and do not activate this version while
     * it fails. Call {@link #withVersion} first.
     *
     * @param previous a service with a lower version, usually {@linkplain #fromJar from its jar}. Only its classes, its
     *                 factory, its versions and what it replaces are used.
     * @return this.
     * @throws IllegalArgumentException if the migration does not account for a difference. The message names it.
     */
    public Service<S> replacing(final Service<?> previous, final Migration migration)
    {
        checkNotStarted();
        code.replace(Objects.requireNonNull(previous, "previous must not be null").code,
            Objects.requireNonNull(migration, "migration must not be null"));
        for (ServiceCode older = code.previous; older != null; older = older.previous)
        {
            stamps.add(older.type.schema);
        }
        return this;
    }

    /**
     * Declares that the code for earlier versions has been deleted: a call of {@link #replacing}, or branches on {@link
     * ServiceContext#version}. A member that still needs that code then stops, instead of computing another state.
     * {@code synod status} reports when it may be deleted. Call {@link #withVersion} first.
     *
     * @return this.
     */
    public Service<S> withOldestVersion(final int version)
    {
        checkSetting("oldestVersion", version, 1, code.version);
        code.oldestVersion = version;
        return this;
    }

    /**
     * Accepts that this code changes results that a member has acknowledged. By default, a member stops if the replay
     * of its log gives other results than before its restart, or if it is alone and cannot prove that changed code
     * gives the same. Its message has the time to pass here. {@link Instant#MAX} accepts every replay, which suits only
     * disposable data.
     *
     * @param time the check resumes once a member has recorded results after this replicated time.
     * @return this.
     */
    public Service<S> withUncheckedReplayUntil(final Instant time)
    {
        checkNotStarted();
        codeWatch.uncheckedUntil = Objects.requireNonNull(time, "time must not be null");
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

    /**
     * Rejects commands with {@link Reason#LIMIT_REACHED} while the state takes more heap than this. The default is
     * about a third of the heap, and allows no command; {@link Long#MAX_VALUE} turns the limit off. Members estimate
     * the size only now and then, so leave a margin: a quarter of the heap is a good limit. Queries and timers are not
     * affected.
     *
     * @param allowedMethods the names of the commands that still run, such as those that delete data.
     * @return this.
     */
    public Service<S> withHeapLimit(final long bytes, final String... allowedMethods)
    {
        checkNotStarted();
        if (bytes < 1 || code.type.state == null)
        {
            throw new IllegalArgumentException(bytes < 1 ? "bytes=" + bytes + " must be at least 1" :
                "Synod cannot measure a ManualState: check its size in its commands");
        }
        final Class<?> service = code.type.service.type;
        for (final String name : allowedMethods)
        {
            if (Stream.of(service.getMethods()).noneMatch(method -> method.getName().equals(name)))
            {
                throw new IllegalArgumentException(service.getSimpleName() + " has no method '" + name + "'");
            }
        }
        heap.limit(bytes, List.of(allowedMethods));
        return this;
    }

    /**
     * Stops the member, or fails a simulation, after the first command or timer that finds a static field of the
     * service's code changed. By default, such a change fails the next snapshot, so the log is kept. This check reads
     * all those fields each time, and stops all members alike, so it is meant for tests.
     *
     * @return this.
     * @throws IllegalArgumentException if the class implements {@link ManualState}.
     */
    public Service<S> withStrictStaticFields()
    {
        checkNotStarted();
        if (code.type.state == null)
        {
            throw new IllegalArgumentException("Synod does not inspect the fields of a ManualState");
        }
        code.isStrict = true;
        return this;
    }

    private void checkStaticFields()
    {
        final String change = code.codeOf(context.version).isStrict ? code.staticChange() : null;
        if (change != null)
        {
            throw new IllegalStateException(change);
        }
    }

    private void checkNotStarted()
    {
        if (isStarted)
        {
            throw new SynodException(Reason.MISUSE, "the service has started: configure it before the node starts");
        }
    }

    private void checkSetting(final String name, final int value, final int least, final int greatest)
    {
        checkNotStarted();
        if (value < least || value > greatest)
        {
            throw new IllegalArgumentException(name + "=" + value + " must be from " + least + " to " + greatest);
        }
    }

    /**
     * Returns the current instance of the class, for a simulation's invariants. A restore or an upgrade replaces it.
     * While the code that this one replaces is running, it is a migrated copy. Do not use it on a running member: send
     * a query instead.
     */
    @SuppressWarnings("unchecked")
    public S state()
    {
        try
        {
            return (S)state.asNewest();
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex.getMessage(), ex);
        }
    }

    @Override
    public void onStart(final Timers timers)
    {
        if (isStarted)
        {
            throw new SynodException(Reason.MISUSE, "this service has been started before: call Service.of again");
        }
        isStarted = true;
        if (!isLimitTaken)
        {
            timers.onLimitHidden();
        }
        context.timers.start(timers);
        context.presences.start(timers);
        state.start();
    }

    @Override
    public void onCommand(final ReplicatedStateMachine.Command command, final Reply reply)
    {
        try
        {
            runner.onCommand(state.instance(), command, reply);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        checkStaticFields();
        whole.onCommand(command.length(), command.timeNs());
    }

    @Override
    public void onQuery(final ReplicatedStateMachine.Query query, final Reply reply)
    {
        try
        {
            runner.onQuery(state.instance(), query, reply);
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
        checkStaticFields();
    }

    @Internal
    @Override
    public boolean onTimerSkipped(final long timerId)
    {
        return context.isFormat2() &&
            (context.timers.take(timerId) != null || context.presences.onTimerSkipped(timerId));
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
        return state.instance() instanceof ServiceCallbacks<?> callbacks ?
            (ServiceCallbacks<Object>)callbacks : new NoCallbacks();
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
        return code.version;
    }

    @Internal
    @Override
    public byte[] schema()
    {
        return code.schema().toBytes();
    }

    /**
     * Describes the code of this service to members and simulations.
     *
     * @hidden
     */
    @SuppressWarnings("InvalidBlockTag")
    @Internal
    @Override
    public ServiceBuild serviceBuild()
    {
        return new ServiceBuild(codeWatch.remark(), code.oldestRunnable(),
            new Blueprint(code.type.service.type, code.implementation(), code.version), new PreviousSchemas(
            code.schemaOf110().toBytes(), code.baseSchema().toBytes(), code.schemaOf100().toBytes()));
    }

    private record Blueprint(Class<?> service, Class<?> implementation, int version) implements ServiceBuild.Blueprint
    {
        @Override
        public Service<?> create()
        {
            return new Service<>(service, Constructors.factoryOf(service, implementation)).withVersion(version);
        }
    }

    @Internal
    @Override
    public void onActivation(final int version, final byte[] schema, final long timeNs)
    {
        state.activate(version, context.takeActivatedCode(Schema.parse(schema)));
        codeWatch.onActive(version);
        if (context.version == 0)
        {
            // So a position from another log is reported, instead of being mistaken for one of this log.
            context.events.skipTo(timeNs);
        }
        activatedNs = timeNs;
    }

    @Override
    public void onVersion(final int version)
    {
        context.version = version;
    }

    @Override
    public void onUpgrade(final int version)
    {
        try
        {
            state.upgrade(version, activatedNs);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException("the migration to version " + version + " fails: " + ex.getMessage(), ex);
        }
    }

    @Override
    public long digest()
    {
        return context.digest.value() + (state.instance() instanceof ManualState manual ? manual.digest() : 0);
    }

    @Override
    public boolean needsTrialRestore()
    {
        return state.isUnverified();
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
        ServiceSnapshot.restoreContext(new DataInputStream(in), context, code::encodingOf);
        state.restore(in);
        codeWatch.onActive(context.version);
    }

    @Override
    @Internal
    public ServiceState serviceState()
    {
        return whole;
    }

    @Override
    public StateLimit limit()
    {
        // The replica thread may call this for each command, and must then only read.
        if (!isLimitTaken)
        {
            isLimitTaken = true;
        }
        return rights;
    }

    @Override
    public List<StateTable> tables()
    {
        final String name = code.type.service.type.getSimpleName();
        return List.of(new StateTable("Service " + name,
            List.of("Timers", "Presences", "Events kept", "Failures since startup", "Last failure", "Idempotency keys",
                "Size in the heap"),
            List.of(Stream.of(context.timers.all().size(), context.presences.count(), context.events.count(),
                failures.count(), failures.last(), context.outcomes.count(), whole.size())
                .map(String::valueOf).toList()),
            Stream.of(state.proofNote(), rehearsal.note()).filter(note -> !note.isEmpty())
                .collect(Collectors.joining(" "))), runner.counts.table(name));
    }
}
