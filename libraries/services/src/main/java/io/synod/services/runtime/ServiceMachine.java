// SPDX-License-Identifier: Apache-2.0
package io.synod.services.runtime;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.synod.ReplicatedStateMachine;
import io.synod.StateLimit;
import io.synod.StateTable;
import io.synod.SynodException;
import io.synod.Versioned;
import io.synod.failure.Reason;
import io.synod.services.json.Schema;
import io.synod.services.state.MigrationPlan;
import io.synod.services.state.StateTypes;
import io.synod.services.upgrade.PreviousRelease;
import io.synod.support.ServiceBuild;
import io.synod.support.ServiceState;

/** The state machine behind a {@code Service}, which documents the settings. It connects the parts of one member. */
public final class ServiceMachine implements ReplicatedStateMachine
{
    private final Binding binding;
    private final ReplicatedContext context;
    private final Failures failures = new Failures();
    private final RequestRunner runner;
    private final CallerStamps stamps;
    private final ServiceRights rights;
    private final ServiceCode code;
    private final LiveState state;
    private final ServiceHeap heap;
    private final MigrationRehearsal rehearsal;
    private final WholeState whole;
    private final CodeWatch codeWatch;
    private boolean isStarted;
    private boolean isLimitTaken;
    private long activatedNs;

    public ServiceMachine(final Binding binding, final Class<?> service, final Function<Object, ?> factory)
    {
        this.binding = binding;
        context = binding.newContext(this::onPresenceEnded);
        runner = new RequestRunner(context, failures);
        heap = new ServiceHeap(context.quota);
        code = new ServiceCode(service, factory, context);
        state = new LiveState(code, context, failures);
        stamps = new CallerStamps(code.type.schema, context::isFormat1);
        rights = new ServiceRights(stamps, heap);
        rehearsal = new MigrationRehearsal(code, state, context);
        codeWatch = new CodeWatch(code, context, this::digest, this::hashState);
        whole = new WholeState(state, context, failures, heap, rehearsal, codeWatch);
    }

    public void setVersion(final int version)
    {
        checkSetting("version", version, code.oldestVersion, Versioned.MAX_VERSION);
        ServiceCode.checkOrder(code.previous, version);
        code.version = version;
    }

    /** {@code plans} takes the types of the previous state, and those of this one. */
    public void replace(final ServiceMachine previous, final BiFunction<StateTypes, StateTypes, MigrationPlan> plans)
    {
        checkNotStarted();
        code.replace(previous.code, plans);
        for (ServiceCode older = code.previous; older != null; older = older.previous)
        {
            stamps.add(older.type.schema);
        }
    }

    public void setOldestVersion(final int version)
    {
        checkSetting("oldestVersion", version, 1, code.version);
        code.oldestVersion = version;
    }

    public void acceptUncheckedReplayUntil(final Instant time)
    {
        checkNotStarted();
        codeWatch.uncheckedUntil = time;
    }

    public void setEventBuffer(final int bytes)
    {
        checkSetting("bytes", bytes, 1, Integer.MAX_VALUE);
        context.events.capacity(bytes);
    }

    public void setHeapLimit(final long bytes, final List<String> allowedMethods)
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
        heap.limit(bytes, allowedMethods);
    }

    public void checkStaticFieldsStrictly()
    {
        checkNotStarted();
        if (code.type.state == null)
        {
            throw new IllegalArgumentException("Synod does not inspect the fields of a ManualState");
        }
        code.isStrict = true;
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

    private long hashState()
    {
        return whole.hashIfSmall();
    }

    /** Returns an instance of the newest class. */
    public Object state()
    {
        try
        {
            return state.asNewest();
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex.getMessage(), ex);
        }
    }

    public Class<?> service()
    {
        return code.type.service.type;
    }

    public Class<?> implementation()
    {
        return code.implementation();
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
                binding.onTimer(state.instance(), context.encoding.readTimer(timer.payload()));
            }
            catch (final IOException | RuntimeException ex)
            {
                onCallbackFailed("onTimer", ex);
            }
        }
        context.exit();
        checkStaticFields();
    }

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
            binding.onPresenceEnded(state.instance(), name);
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

    @Override
    public void onRestored(final long timeNs)
    {
        if (context.version > 0)
        {
            // Listeners may have seen events after the backup, whose positions must not be used again.
            context.events.skipTo(timeNs);
            context.enter(ReplicatedContext.Phase.CHANGING, timeNs);
            binding.onRestored(state.instance());
            context.exit();
        }
    }

    public int version()
    {
        return code.version;
    }

    public byte[] schema()
    {
        return code.schema().toBytes();
    }

    public ServiceBuild build(final ServiceBuild.Blueprint blueprint)
    {
        return new ServiceBuild(codeWatch.remark(), code.oldestRunnable(), blueprint,
            PreviousRelease.schemasOf(code.schema(), code.unshapedSchema()));
    }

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

    public void onVersion(final int version)
    {
        context.version = version;
    }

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
        return context.digest.value() + (state.isManual() ? binding.digest(state.instance()) : 0);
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
            Stream.of(state.verificationNote(), rehearsal.note()).filter(note -> !note.isEmpty())
                .collect(Collectors.joining(" "))), runner.counts.table(name));
    }
}
