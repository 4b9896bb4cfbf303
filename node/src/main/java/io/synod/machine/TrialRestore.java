// SPDX-License-Identifier: Apache-2.0
package io.synod.machine;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

import io.synod.ReplicatedStateMachine;
import io.synod.StateMachineFault;
import io.synod.support.AttachedFiles;

/**
 * Proves that a state machine can restore its snapshots, before the log is truncated up to one. It restores the first
 * snapshot after startup into a spare instance, and compares the digests. A snapshot that fails is discarded, and the
 * next one is tried in the same way. The trial runs on the thread that writes the snapshot.
 */
public final class TrialRestore
{
    /**
     * A snapshot is tried only if the free heap is this many times its length. The trial needs the snapshot's bytes
     * and a second copy of the state, whose objects take more space than the bytes.
     */
    private static final int HEAP_FACTOR = 16;
    private static final int MAX_LENGTH = 1 << 30;
    private static final String NO_HEAP = "the heap has no space for a second copy of the state";
    private static final AnswerSink NO_CLIENTS = (sessionId, requestId, sequence, buffer, offset, length) -> {};

    private final LongSupplier freeHeap;
    private final Consumer<Throwable> reports;
    /** Runs the spare instance; null if no trial is due. */
    private volatile Applier spare;
    private volatile String failure;
    /** A snapshot of the spare instance at startup; null if it could not take one. */
    private byte[] empty;
    /** Whether the spare instance has ever had a large state, which can only be the files of another instance. */
    private boolean isSpareLarge;

    /** {@code machine} is an unused instance of the state machine, or null to make no trial. */
    TrialRestore(final ReplicatedStateMachine machine, final LongSupplier freeHeap, final Consumer<Throwable> reports)
    {
        this.freeHeap = freeHeap;
        this.reports = reports;
        if (machine != null)
        {
            spare = new Applier((slot, entry) -> false, machine, NO_CLIENTS, DigestHistory.small(), SkipList.empty(),
                new AnswerCache(1));
        }
    }

    /** Records the state of the spare instance. Call this before the real instance restores or applies anything. */
    public void start()
    {
        if (spare != null)
        {
            empty = snapshotOfSpare();
        }
    }

    /** Creates a trial that is limited by this JVM's free heap. */
    public static TrialRestore of(final ReplicatedStateMachine machine, final Consumer<Throwable> reports)
    {
        final Runtime runtime = Runtime.getRuntime();
        return new TrialRestore(
            machine, () -> runtime.maxMemory() - runtime.totalMemory() + runtime.freeMemory(), reports);
    }

    /** Returns an object that makes no trial. */
    public static TrialRestore none()
    {
        return new TrialRestore(null, null, null);
    }

    /** Whether the next snapshot must be tried. Any thread may call this. */
    boolean isDue()
    {
        return spare != null;
    }

    /** Why the last trial has failed; null if it has not. Any thread may call this. */
    public String failure()
    {
        return failure;
    }

    /** See {@link MachineCalls#progress}, for the spare instance. Any thread may call this. */
    long progress()
    {
        final Applier applier = spare;
        return applier == null ? -1 : applier.calls().progress();
    }

    /** Returns a stream that writes to {@code out}, and keeps a copy for {@link #run}. */
    Copy copying(final OutputStream out)
    {
        return new Copy(out, Math.min(MAX_LENGTH, freeHeap.getAsLong() / HEAP_FACTOR));
    }

    /**
     * Restores a snapshot into the spare instance. {@code expected} is the state that the snapshot was taken of.
     *
     * @throws IOException if the snapshot must be discarded.
     */
    void run(final Copy snapshot, final StateSample expected) throws IOException
    {
        if (snapshot.bytes == null)
        {
            giveUp(NO_HEAP, expected);
        }
        else if (failure == null && (!Arrays.equals(empty, snapshotOfSpare()) || isSpareLarge))
        {
            // A restore would overwrite the state of the real instance.
            giveUp("the spare instance has changed, so it seems to share state with the real one", expected);
        }
        else
        {
            restore(snapshot.bytes, expected);
        }
    }

    private void restore(final ByteArrayOutputStream snapshot, final StateSample expected) throws IOException
    {
        try
        {
            spare.restore(new ByteArrayInputStream(snapshot.toByteArray()));
            failure = spare.newSample().agreesWith(expected) ? null :
                "the restored state has another digest than the original";
        }
        catch (final OutOfMemoryError ex)
        {
            emptySpare();
            giveUp(NO_HEAP, expected);
            return;
        }
        catch (final Throwable ex)
        {
            final Throwable cause = ex instanceof StateMachineFault ? ex.getCause() : ex;
            failure = cause == null ? "restore did not read all of the snapshot" : "restore threw " + cause;
            emptySpare();
            throw discarded(expected, cause);
        }
        emptySpare();
        if (failure != null)
        {
            throw discarded(expected, null);
        }
        spare = null;
    }

    /** Accepts the snapshot without a trial, unless an earlier one has failed. */
    private void giveUp(final String reason, final StateSample expected) throws IOException
    {
        if (failure != null)
        {
            throw discarded(expected, null);
        }
        spare = null;
        reports.accept(new IllegalStateException(
            "the snapshot at slot " + expected.slot() + " is used without a trial restore: " + reason));
    }

    private byte[] snapshotOfSpare()
    {
        final Copy copy = copying(OutputStream.nullOutputStream());
        spare.stopAfter(0);
        // The files of the spare instance must not end up in the snapshot of the real one.
        final AttachedFiles none = AttachedFiles.use(null, null);
        try (none; MachineState state = spare.takeSnapshot())
        {
            if (state != null)
            {
                state.writeTo(copy);
            }
            isSpareLarge |= copy.bytes == null;
            return state == null || copy.bytes == null ? null : copy.bytes.toByteArray();
        }
        catch (final IOException ex)
        {
            // A member never takes a snapshot before its first entry, so a correct state machine may fail here.
            return null;
        }
    }

    /** Frees the memory of the spare instance, to which the application may still refer. */
    private void emptySpare()
    {
        try
        {
            if (empty != null)
            {
                spare.restore(new ByteArrayInputStream(empty));
            }
        }
        catch (final IOException | StateMachineFault ex)
        {
            // This costs only memory. If restore is broken, the trial has reported that.
            empty = null;
        }
    }

    private IOException discarded(final StateSample expected, final Throwable cause)
    {
        return new SnapshotFailure("a trial restore has failed: " + failure,
            "the snapshot at slot " + expected.slot() + " (command " + expected.sequence() +
            ") is discarded, because a trial restore has failed: " + failure + ". The member keeps running, and " +
            "retains its log: fix snapshot() or restore(), and flush every stream that the snapshot is written to",
            cause);
    }

    /** Passes bytes on, and keeps them in memory unless they exceed a limit. */
    static final class Copy extends OutputStream
    {
        private final OutputStream out;
        private final long limit;
        /** Null once the limit is exceeded. */
        private ByteArrayOutputStream bytes = new ByteArrayOutputStream();

        private Copy(final OutputStream out, final long limit)
        {
            this.out = out;
            this.limit = limit;
        }

        @Override
        public void write(final int value) throws IOException
        {
            write(new byte[] {(byte)value}, 0, 1);
        }

        @Override
        public void write(final byte[] array, final int offset, final int length) throws IOException
        {
            out.write(array, offset, length);
            if (bytes != null && (long)bytes.size() + length <= limit)
            {
                bytes.write(array, offset, length);
            }
            else
            {
                bytes = null;
            }
        }

        @Override
        public void flush() throws IOException
        {
            out.flush();
        }
    }
}
