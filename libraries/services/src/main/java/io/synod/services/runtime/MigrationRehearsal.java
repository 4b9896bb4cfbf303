// SPDX-License-Identifier: Apache-2.0
package io.synod.services.runtime;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Optional;

import io.synod.ReplicatedStateMachine;
import io.synod.support.Causes;

/** Runs an activation's steps on a copy of a service. The copy has a separate context, which reaches no log. */
final class MigrationRehearsal implements ReplicatedStateMachine.Timers
{
    private static final System.Logger LOG = System.getLogger(MigrationRehearsal.class.getName());

    private final ServiceCode code;
    private final LiveState live;
    private final ReplicatedContext context;
    private final boolean hasOnUpgrade;
    private boolean hasWarned;
    private boolean hasOmittedCallback;

    MigrationRehearsal(final ServiceCode code, final LiveState live, final ReplicatedContext context)
    {
        this.code = code;
        this.live = live;
        this.context = context;
        hasOnUpgrade = code.overrides(context.binding.callbacksType(), "onUpgrade");
    }

    /** See {@link io.synod.support.ServiceState#migratedVersion}. */
    int migratedVersion()
    {
        if (hasOnUpgrade && code.type.state != null)
        {
            return code.version - 1;
        }
        return code.previous == null ? 0 : code.previous.version;
    }

    /** Explains why the pending migration is not tried; empty if it is, or if there is none. */
    String note()
    {
        if (hasOmittedCallback && context.version < code.version)
        {
            return "The onUpgrade of version " + code.version + " is not tried before its activation, because the " +
                "state cannot be copied. Try it on a restored backup.";
        }
        return obstacle().map(reason -> "The migration to version " + code.version + " is not tried before its " +
            "activation, because " + reason + ". Try it on a restored backup.").orElse("");
    }

    private Optional<String> obstacle()
    {
        if (context.version == 0 || context.version > migratedVersion())
        {
            return Optional.empty();
        }
        if (live.isManual() && code.codeOf(context.version).version > context.version)
        {
            return Optional.of("a ManualState must first be upgraded to the version that is being replaced");
        }
        return code.obstacleToCopyAfter(context.version);
    }

    /** See {@link io.synod.support.ServiceState#tryMigration}. */
    String run(final long timeNs)
    {
        if (context.version == 0 || obstacle().isPresent())
        {
            warnOnce();
            return null;
        }
        try
        {
            activateOnCopy(timeNs);
            warnOnce();
            return null;
        }
        catch (final IOException | RuntimeException | Error ex)
        {
            // An Error would stop the members at the activation too. Reflection wraps what a constructor throws.
            if (Causes.chainOf(ex).anyMatch(OutOfMemoryError.class::isInstance))
            {
                return "the heap is too small for a migrated copy of the state: raise -Xmx";
            }
            final StackTraceElement[] frames = ex.getStackTrace();
            return ex instanceof IOException ? ex.getMessage() : ex + (frames.length == 0 ? "" : " at " + frames[0]);
        }
    }

    private void warnOnce()
    {
        if (!hasWarned && !note().isEmpty())
        {
            hasWarned = true;
            LOG.log(System.Logger.Level.WARNING, note());
        }
    }

    private void activateOnCopy(final long timeNs) throws IOException
    {
        final ReplicatedContext copied = copyOfContext();
        final LiveState copy = live.forTrial(code.copyAfter(context.version, copied), copied);
        hasOmittedCallback = hasOnUpgrade && copy.isBorrowed();
        copy.activate(code.version, code.schema());
        for (int version = context.version + 1; version <= code.version; version++)
        {
            copied.version = version;
            copy.upgrade(version, timeNs);
        }
    }

    private ReplicatedContext copyOfContext() throws IOException
    {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        context.writeTo(new DataOutputStream(bytes));
        final ReplicatedContext copy = context.binding.newContext(name -> {});
        copy.version = context.version;
        copy.encoding = context.encoding;
        copy.restore(new DataInputStream(new ByteArrayInputStream(bytes.toByteArray())));
        copy.timers.start(this);
        // Events that left the buffer would go to files.
        copy.events.capacity(Integer.MAX_VALUE);
        return copy;
    }

    @Override
    public void schedule(final long timerId, final long deadlineNs)
    {
        // The copy's timers never fire.
    }

    @Override
    public void cancel(final long timerId)
    {
        // The copy's timers never fire.
    }
}
