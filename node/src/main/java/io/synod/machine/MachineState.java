// SPDX-License-Identifier: Apache-2.0
package io.synod.machine;

import java.io.Closeable;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;

import io.synod.ReplicatedStateMachine;

/**
 * A state machine's state at a slot, with its timers and everything else that {@link Applier#restore} needs.
 * {@link Applier#takeSnapshot} creates it, and another thread may write and close it. Anything that the machine throws,
 * including from {@code snapshot}, surfaces from {@link #writeTo} as an {@link IOException}. The caller should report
 * that, and continue without this snapshot.
 */
public final class MachineState implements Closeable
{
    private final ApplierState applierState;
    private final ReplicatedStateMachine.Snapshot snapshot;
    private final long[] startTimers;
    private final boolean isFrozen;
    /** What the machine threw when the snapshot was taken, or null. */
    private final Throwable failure;
    private boolean isClosed;
    /** This field and the next are null unless the log may be truncated up to this snapshot. */
    private ReplicatedStateMachine machine;
    private TrialRestore trial;
    /** The state that a trial restore must arrive at; null if there is no spare instance. */
    private StateSample expected;
    /** Null unless the machine is writing. */
    private volatile MachineOutput writing;

    private MachineState(
        final ApplierState applierState,
        final long[] startTimers,
        final ReplicatedStateMachine.Snapshot snapshot,
        final boolean isFrozen,
        final Throwable failure)
    {
        this.applierState = applierState;
        this.startTimers = startTimers;
        this.snapshot = snapshot;
        this.isFrozen = isFrozen;
        this.failure = failure;
    }

    /** Null if the machine takes no snapshots. */
    static MachineState take(
        final ReplicatedStateMachine machine, final ApplierState applierState, final long[] startTimers)
    {
        ReplicatedStateMachine.Snapshot snapshot = null;
        try
        {
            snapshot = machine.snapshot();
            if (snapshot == null)
            {
                return null;
            }
            checkRestores(machine.getClass());
            return new MachineState(applierState, startTimers, snapshot, snapshot.isFrozen(), null);
        }
        catch (final Throwable ex)
        {
            return new MachineState(applierState, startTimers, snapshot, true, ex);
        }
    }

    /**
     * Throws if the machine does not implement {@code restore}. Without this check, the log would be truncated up to a
     * snapshot that cannot be restored.
     */
    private static void checkRestores(final Class<?> machine) throws NoSuchMethodException
    {
        if (machine.getMethod("restore", InputStream.class).getDeclaringClass() == ReplicatedStateMachine.class)
        {
            throw new UnsupportedOperationException(
                machine.getName() + " implements snapshot() and must implement restore(InputStream) too");
        }
    }

    MachineState testedBy(
        final TrialRestore newTrial, final ReplicatedStateMachine source, final StateSample newExpected)
    {
        machine = source;
        trial = newTrial;
        expected = newExpected;
        return this;
    }

    /** See {@link Applier#startTimers}. */
    public long[] startTimers()
    {
        return startTimers.clone();
    }

    /** The last slot applied to this state; 0 if there is none. */
    public long appliedThrough()
    {
        return applierState.appliedThrough();
    }

    /** The last sequence applied to this state; 0 if there is none. */
    public long lastSequence()
    {
        return applierState.lastSequence();
    }

    /**
     * Whether commands may be applied while this snapshot is being written. If not, neither {@link Applier#work} nor
     * {@link Applier#restore} may be called until {@link #writeTo} has returned.
     */
    public boolean isFrozen()
    {
        return isFrozen;
    }

    /**
     * Writes everything that {@link Applier#restore} reads. Buffers, flushes, but does not close. Call this once.
     *
     * @throws IOException if {@code out} throws it, or if the machine throws anything or fails its {@link
     *     TrialRestore}; the message then blames the machine. Other exceptions from {@code out} propagate unchanged.
     */
    public void writeTo(final OutputStream out) throws IOException
    {
        if (failure != null)
        {
            throw failed("took", failure);
        }
        requireVerifiable();
        final TrialRestore.Copy copy = expected == null ? null : trial.copying(out);
        final MachineOutput buffered = new MachineOutput(copy == null ? out : copy);
        applierState.write(new DataOutputStream(buffered));
        try
        {
            writing = buffered;
            snapshot.writeTo(buffered);
        }
        catch (final Throwable ex)
        {
            buffered.throwFailure();
            throw failed("wrote", ex);
        }
        finally
        {
            writing = null;
        }
        buffered.finish();
        if (copy != null)
        {
            trial.run(machine, copy, expected);
        }
        // A service may have found only now that it cannot verify this snapshot itself.
        requireVerifiable();
    }

    private void requireVerifiable() throws IOException
    {
        if (trial != null && expected == null)
        {
            trial.requireNeedless(machine);
        }
    }

    /**
     * A number that changes while the machine writes the snapshot, or its spare instance restores it; otherwise
     * negative. Any thread may call this.
     */
    public long progress()
    {
        final MachineOutput output = writing;
        return output != null ? output.writes() : trial == null ? -1 : trial.progress();
    }

    /**
     * Lets the machine release this snapshot. Repeated calls do nothing. Anything that the machine throws becomes an
     * {@link IOException}.
     */
    @Override
    public void close() throws IOException
    {
        if (isClosed || snapshot == null)
        {
            return;
        }
        isClosed = true;
        try
        {
            snapshot.close();
        }
        catch (final Throwable ex)
        {
            throw failed("closed", ex);
        }
    }

    private IOException failed(final String verb, final Throwable cause)
    {
        final boolean isExplained =
            (cause instanceof IOException || cause instanceof UncheckedIOException) && cause.getMessage() != null;
        return new SnapshotFailure(isExplained ? cause.getMessage() : cause.toString(),
            "the state machine threw " + cause + " when it " + verb + " its snapshot at slot " +
            applierState.appliedThrough() + " (command " + applierState.lastSequence() + "). The member keeps " +
            "running, and retains its log until a later snapshot succeeds: fix the state machine", cause);
    }
}
