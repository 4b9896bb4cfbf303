// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;

import io.synod.OrderedLog;
import io.synod.ReplicatedStateMachine;
import io.synod.StateLimit;
import io.synod.StateTable;
import io.synod.Versioned;
import io.synod.annotation.Internal;
import io.synod.failure.Reason;
import io.synod.services.runtime.JarLoader;
import io.synod.services.runtime.ServiceMachine;
import io.synod.support.ServiceBuild;
import io.synod.support.ServiceState;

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
    private final ServiceMachine machine;

    private Service(final Class<?> service, final Function<ServiceContext, ? extends S> factory)
    {
        machine = new ServiceMachine(ApiBinding.INSTANCE, Objects.requireNonNull(service, "service must not be null"),
            context -> factory.apply((ServiceContext)context));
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
        return new Service<>(type, ApiBinding.factoryOf(type, JarLoader.load(jar, implementation)));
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
        return ServiceClient.stubOf(service).recordAction(call::run).requestOrThrow();
    }

    /**
     * Sets the version of this code; 1 by default. Raise it whenever you add a method or a field, or change the code.
     * In a cluster of several members, a member refuses other code with the active version's number.
     *
     * @return this.
     */
    public Service<S> withVersion(final int version)
    {
        machine.setVersion(version);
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
        machine.replace(Objects.requireNonNull(previous, "previous must not be null").machine,
            Objects.requireNonNull(migration, "migration must not be null")::plan);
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
        machine.setOldestVersion(version);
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
        machine.acceptUncheckedReplayUntil(Objects.requireNonNull(time, "time must not be null"));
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
        machine.setEventBuffer(bytes);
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
        machine.setHeapLimit(bytes, List.of(allowedMethods));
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
        machine.checkStaticFieldsStrictly();
        return this;
    }

    /**
     * Returns the current instance of the class, for a simulation's invariants. A restore or an upgrade replaces it.
     * While the code that this one replaces is running, it is a migrated copy. Do not use it on a running member: send
     * a query instead.
     */
    @SuppressWarnings("unchecked")
    public S state()
    {
        return (S)machine.state();
    }

    @Override
    public void onStart(final Timers timers)
    {
        machine.onStart(timers);
    }

    @Override
    public void onCommand(final ReplicatedStateMachine.Command command, final Reply reply)
    {
        machine.onCommand(command, reply);
    }

    @Override
    public void onQuery(final ReplicatedStateMachine.Query query, final Reply reply)
    {
        machine.onQuery(query, reply);
    }

    @Override
    public void onTimer(final long timerId, final long timeNs)
    {
        machine.onTimer(timerId, timeNs);
    }

    @Internal
    @Override
    public boolean onTimerSkipped(final long timerId)
    {
        return machine.onTimerSkipped(timerId);
    }

    @Override
    public void onRestored(final long timeNs)
    {
        machine.onRestored(timeNs);
    }

    @Override
    public int version()
    {
        return machine.version();
    }

    @Internal
    @Override
    public byte[] schema()
    {
        return machine.schema();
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
        return machine.build(new Blueprint(machine.service(), machine.implementation(), machine.version()));
    }

    private record Blueprint(Class<?> service, Class<?> implementation, int version) implements ServiceBuild.Blueprint
    {
        @Override
        public Service<?> create()
        {
            return new Service<>(service, ApiBinding.factoryOf(service, implementation)).withVersion(version);
        }
    }

    @Internal
    @Override
    public void onActivation(final int version, final byte[] schema, final long timeNs)
    {
        machine.onActivation(version, schema, timeNs);
    }

    @Override
    public void onVersion(final int version)
    {
        machine.onVersion(version);
    }

    @Override
    public void onUpgrade(final int version)
    {
        machine.onUpgrade(version);
    }

    @Override
    public long digest()
    {
        return machine.digest();
    }

    @Override
    public boolean needsTrialRestore()
    {
        return machine.needsTrialRestore();
    }

    @Override
    public Snapshot snapshot()
    {
        return machine.snapshot();
    }

    @Override
    public void restore(final InputStream in) throws IOException
    {
        machine.restore(in);
    }

    @Internal
    @Override
    public ServiceState serviceState()
    {
        return machine.serviceState();
    }

    @Override
    public StateLimit limit()
    {
        return machine.limit();
    }

    @Override
    public List<StateTable> tables()
    {
        return machine.tables();
    }
}
