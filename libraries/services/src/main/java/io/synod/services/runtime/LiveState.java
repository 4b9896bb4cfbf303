// SPDX-License-Identifier: Apache-2.0
package io.synod.services.runtime;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import io.synod.ReplicatedStateMachine;
import io.synod.services.json.Schema;
import io.synod.services.state.StateCodec;
import io.synod.services.state.StateTypes;
import io.synod.support.Causes;
import io.synod.support.TemporaryFiles;

/** The instance that runs the active version of a service. It is replaced at a restore, and at some activations. */
@SuppressWarnings("ReferenceEquality")
final class LiveState
{
    private final ReplicatedContext context;
    private final Failures failures;
    private final ServiceCode newest;
    private ServiceCode running;
    private Object instance;
    private boolean isTrial;
    private boolean isBorrowed;

    /** The code and the encoding of the version that is being activated. */
    private ServiceCode target;
    private Encoding targetEncoding;

    LiveState(final ServiceCode code, final ReplicatedContext context, final Failures failures)
    {
        this(code, code, code.instance(), context, failures);
        context.encoding = code.encodingOf(0, null);
    }

    private LiveState(
        final ServiceCode newest,
        final ServiceCode running,
        final Object instance,
        final ReplicatedContext context,
        final Failures failures)
    {
        this.newest = newest;
        this.running = running;
        this.instance = instance;
        this.context = context;
        this.failures = failures;
    }

    /**
     * Returns a state that a trial may upgrade. It has a copy of the fields, because a migration's functions can reach
     * arrays and other mutable values, and may hand them to {@code onUpgrade}.
     */
    LiveState forTrial(final ServiceCode code, final ReplicatedContext other) throws IOException
    {
        final LiveState trial = new LiveState(code, code.codeOf(context.version), instance, other, new Failures());
        trial.isTrial = true;
        trial.isBorrowed = !isManual();
        try
        {
            if (!isManual() && running.type.stored.refusal == null)
            {
                trial.instance = loaded(context.encoding.state.copy(instance, trial.running::instance));
                trial.isBorrowed = false;
            }
        }
        catch (final IOException unstorable)
        {
            // The new version may be the cure, so only a lack of heap fails the trial.
            if (Causes.chainOf(unstorable).anyMatch(OutOfMemoryError.class::isInstance))
            {
                throw unstorable;
            }
        }
        return trial;
    }

    /** Whether this trial has no copy. It then only reads the live fields, and omits {@code onUpgrade}. */
    boolean isBorrowed()
    {
        return isBorrowed;
    }

    Object instance()
    {
        return instance;
    }

    boolean isManual()
    {
        return context.binding.manualType().isInstance(instance);
    }

    /** Returns an instance of the newest class. While older code runs, that is a migrated copy. */
    Object asNewest() throws IOException
    {
        Object state = instance;
        ServiceCode code = running;
        while (code != newest)
        {
            code = newest.codeOf(code.version + 1);
            state = loaded(migrated(state, code));
        }
        return state;
    }

    /** Until the first activation, the service must look like the oldest code that other members may have. */
    void start()
    {
        context.encoding = newest.encodingOf(0, null);
        newest.start();
        beginWith(newest.codeOf(0));
    }

    private void beginWith(final ServiceCode code)
    {
        instance = loaded(code == running ? instance : code.instance());
        running = code;
    }

    private Object loaded(final Object state)
    {
        return context.binding.onLoaded(state);
    }

    /** Starts an activation. {@link #upgrade} follows for each version up to this one. */
    void activate(final int version, final Schema schema)
    {
        target = newest.codeOf(version);
        targetEncoding = newest.encodingOf(version, schema);
        if (context.version > 0)
        {
            newest.checkActivation(context.version, version, schema);
            resetInactiveFields();
        }
        else if (target != running)
        {
            beginWith(target);
        }
        final boolean keepsFields = context.version > 0 && target == running;
        target.checkInitialValues(version, schema, keepsFields ? context.encoding.schema : null);
        context.encoding = nextEncoding();
    }

    private Encoding nextEncoding()
    {
        return running == target ? targetEncoding : running.type.encodingOf(running.type.schema);
    }

    /** New code may have changed its new fields before they were active, and for longer on some members than others. */
    private void resetInactiveFields()
    {
        if (!isManual() && !isTrial &&
            (!context.isFormat2() || StateTypes.hasGrown(context.encoding.schema, nextEncoding().schema)))
        {
            try
            {
                final StateCodec codec = context.encoding.state;
                instance = loaded(nextEncoding().isFormat2 ?
                    codec.copy(instance, running::instance) : codec.copyForFormat1(instance, running::instance));
            }
            catch (final IOException ex)
            {
                failures.add("encoding its state", ex);
            }
        }
    }

    /** Migrates to the classes of a version if it has new ones, and calls {@code onUpgrade}. */
    void upgrade(final int version, final long timeNs) throws IOException
    {
        if (version > running.version)
        {
            migrate(version);
        }
        if (context.binding.callbacksType().isInstance(instance) && !isBorrowed)
        {
            context.enter(ReplicatedContext.Phase.CHANGING, timeNs);
            context.binding.onUpgrade(instance, version);
            context.exit();
        }
    }

    private void migrate(final int version) throws IOException
    {
        final Encoding old = context.encoding;
        running = newest.codeOf(version);
        context.encoding = nextEncoding();
        instance = loaded(migrated(instance, running));
        for (final NamedTimers.Timer timer : List.copyOf(context.timers.all()))
        {
            final Object payload = running.migration.convertTimer(old.readTimer(timer.payload()));
            if (payload == null)
            {
                context.timers.cancel(timer.name());
            }
            else
            {
                final byte[] bytes = context.encoding.writeTimer(payload);
                context.timers.replacePayload(timer, bytes);
                context.digest.add(bytes, bytes.length);
            }
        }
    }

    private Object migrated(final Object old, final ServiceCode code) throws IOException
    {
        if (code.type.state != null)
        {
            return code.migration.convertState(old, code::instance);
        }
        final Object next = code.instance();
        if (code.previous.type.state == null)
        {
            handOver(old, next, code.previous.version);
        }
        else
        {
            context.binding.adopt(next, old, code.previous.type.stored);
        }
        return next;
    }

    /** Uses a file, because such a state may be larger than the heap. */
    private void handOver(final Object old, final Object next, final int oldVersion) throws IOException
    {
        final int active = context.version;
        final Path file = Files.createTempFile(TemporaryFiles.directory(), "synod-migration", null);
        context.version = Math.min(active, oldVersion);
        try
        {
            try (ReplicatedStateMachine.Snapshot snapshot = context.binding.snapshot(old);
                OutputStream out = new BufferedOutputStream(Files.newOutputStream(file)))
            {
                snapshot.writeTo(out);
            }
            try (InputStream in = new BufferedInputStream(Files.newInputStream(file)))
            {
                context.binding.restore(next, in);
            }
        }
        finally
        {
            context.version = active;
            Files.delete(file);
        }
    }

    ReplicatedStateMachine.Snapshot snapshot() throws IOException
    {
        if (isManual())
        {
            return running.manualVerifier == null ?
                context.binding.snapshot(instance) : running.manualVerifier.snapshot(instance, context);
        }
        running.checkConstants();
        return context.version == 0 ?
            OutputStream::flush : context.encoding.state.snapshot(instance, running::instance, this::loaded);
    }

    /** Whether this is a {@code ManualState} that wants its snapshots verified, and {@link ManualVerifier} cannot. */
    boolean isUnverified()
    {
        final ManualVerifier verifier = running.manualVerifier;
        return isManual() && context.binding.needsTrialRestore(instance) &&
            (verifier == null || !verifier.note().isEmpty());
    }

    /** Explains why the snapshots may be incomplete; usually empty. */
    String verificationNote()
    {
        return running.note();
    }

    /** Reads the state of the context's version. */
    void restore(final InputStream in) throws IOException
    {
        running = newest.codeOf(context.version);
        // This also frees the old state before the new one is read.
        instance = running.instance();
        if (isManual())
        {
            context.binding.restore(instance, in);
        }
        else if (context.version > 0)
        {
            instance = context.encoding.state.read(in, running::instance);
        }
        loaded(instance);
    }
}
