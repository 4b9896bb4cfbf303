// SPDX-License-Identifier: Apache-2.0
package io.synod.machine;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;

import io.synod.ReplicatedStateMachine;
import io.synod.StateMachineFault;
import io.synod.support.AttachedFiles;
import io.synod.transport.client.AlarmKind;

/**
 * Proves that a state machine can restore its snapshots, before the log is truncated up to one. It restores each
 * snapshot into a spare instance, and compares the digests. A snapshot that fails is discarded, and so is one that
 * needs a trial and cannot get it. The trial runs on the thread that writes the snapshot.
 */
public final class TrialRestore
{
    /**
     * A snapshot is tried only if the free heap is this many times its length. The trial needs the snapshot's bytes
     * and a second copy of the state, whose objects take more space than the bytes.
     */
    private static final int HEAP_FACTOR = 5;
    /** The snapshots of the spare instance are compared only up to this length. */
    private static final int MAX_SPARE_LENGTH = 1 << 30;
    private static final String NO_HEAP = "the heap has no space for a second copy of the state. Raise -Xmx, or " +
        "do without the trial: return false from needsTrialRestore, and use neither stateMachineFactory nor " +
        "allowsTrial";
    private static final AnswerSink NO_CLIENTS = (sessionId, requestId, sequence, buffer, offset, length) -> {};

    /** Takes the bytes that are needed, and returns those that are free. */
    private final LongUnaryOperator freeHeap;
    private final Consumer<Throwable> reports;
    /** Runs the spare instance; null if there are no trials. */
    private volatile Applier spare;
    private volatile String failure;
    /** Null until a snapshot has been discarded for lack of a spare instance. */
    private volatile String absence;
    private String absenceCause = "the state machine has no spare instance";
    /** A snapshot of the spare instance at startup; null if it could not take one. */
    private byte[] empty;
    /** Whether the spare instance has ever had a large state, which can only be the files of another instance. */
    private boolean isSpareLarge;
    private boolean isSpareUsed;
    private boolean isWaived;

    /** {@code machine} is an unused instance of the state machine, or null to make no trial. */
    TrialRestore(
        final ReplicatedStateMachine machine, final LongUnaryOperator freeHeap, final Consumer<Throwable> reports)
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
        return new TrialRestore(machine, TrialRestore::freeHeapFor, reports);
    }

    /** Garbage must not make a snapshot fail, so it is collected if the heap seems too full. */
    private static long freeHeapFor(final long neededBytes)
    {
        final Runtime runtime = Runtime.getRuntime();
        final LongSupplier free = () -> runtime.maxMemory() - runtime.totalMemory() + runtime.freeMemory();
        if (free.getAsLong() < neededBytes)
        {
            runtime.gc();
        }
        return free.getAsLong();
    }

    /** Returns an object that makes no trial. */
    public static TrialRestore none()
    {
        return new TrialRestore(null, null, null);
    }

    /** Returns an object that lets every snapshot pass untried, for a simulation, which has nothing to lose. */
    public static TrialRestore waived()
    {
        final TrialRestore waived = none();
        waived.isWaived = true;
        return waived;
    }

    /** Whether snapshots must be tried. Any thread may call this. */
    boolean isDue()
    {
        return spare != null;
    }

    /** Why the last trial has failed; null if it has not. Any thread may call this. */
    public String failure()
    {
        return failure;
    }

    /** Why this member uses none of its state machine's snapshots; null if it does. Any thread may call this. */
    public String absence()
    {
        return absence;
    }

    /** Throws if a snapshot of this state machine must not be used without a trial. */
    void requireNeedless(final ReplicatedStateMachine machine) throws IOException
    {
        if (!isWaived && machine.needsTrialRestore())
        {
            // The alarm of a named log shows only this text.
            absence = absenceCause + "; trial restores need stateMachineFactory or MachineKind.allowsTrial";
            throw new SnapshotFailure(absence, "this member takes no snapshots, and retains its entire log, because " +
                absenceCause + ". To have snapshots, " + AlarmKind.SNAPSHOT_UNTRIED.remedy(), null);
        }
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
        return new Copy(out, freeHeap);
    }

    /**
     * Restores a snapshot of a machine into the spare instance. {@code expected} is the state that it was taken of.
     *
     * @throws IOException if the snapshot must be discarded.
     */
    void run(final ReplicatedStateMachine machine, final Copy snapshot, final StateSample expected) throws IOException
    {
        if (snapshot.pieces == null)
        {
            throw withoutHeap(expected);
        }
        if (!isSpareUsed && (!Arrays.equals(empty, snapshotOfSpare()) || isSpareLarge))
        {
            // A restore would overwrite the state of the real instance.
            spare = null;
            absenceCause = "the spare instance seems to share state with the real one";
            requireNeedless(machine);
            reports.accept(new IllegalStateException("the snapshot at slot " + expected.slot() + " is used without a " +
                "trial restore: the spare instance has changed, so it seems to share state with the real one"));
        }
        else
        {
            restore(snapshot, expected);
        }
    }

    private void restore(final Copy snapshot, final StateSample expected) throws IOException
    {
        isSpareUsed = true;
        try
        {
            spare.restore(snapshot.read());
            failure = spare.newSample().agreesWith(expected) ? null :
                "the restored state has another digest than the original";
        }
        catch (final OutOfMemoryError ex)
        {
            emptySpare();
            throw withoutHeap(expected);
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
    }

    private static IOException withoutHeap(final StateSample expected)
    {
        return new SnapshotFailure(NO_HEAP, "the snapshot at slot " + expected.slot() + " is discarded, and the log " +
            "is retained, because a trial restore is impossible: " + NO_HEAP, null);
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
            isSpareLarge |= copy.pieces == null || copy.length > MAX_SPARE_LENGTH;
            return state == null || isSpareLarge ? null : copy.read().readAllBytes();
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

    /** Passes bytes on, and keeps them in memory as long as the heap has space for a trial. */
    static final class Copy extends OutputStream
    {
        private final OutputStream out;
        private final LongUnaryOperator freeHeap;
        /** Null once the heap has no space. */
        private List<InputStream> pieces = new ArrayList<>();
        private long length;
        /** The length at which the heap is checked again. */
        private long limit;

        private Copy(final OutputStream out, final LongUnaryOperator freeHeap)
        {
            this.out = out;
            this.freeHeap = freeHeap;
        }

        private InputStream read()
        {
            return new SequenceInputStream(Collections.enumeration(pieces));
        }

        @Override
        public void write(final int value) throws IOException
        {
            write(new byte[] {(byte)value}, 0, 1);
        }

        @Override
        public void write(final byte[] array, final int offset, final int count) throws IOException
        {
            out.write(array, offset, count);
            length += count;
            if (pieces != null && length > limit)
            {
                limit = freeHeap.applyAsLong(HEAP_FACTOR * length) / HEAP_FACTOR;
                pieces = length > limit ? null : pieces;
            }
            if (pieces != null)
            {
                pieces.add(new ByteArrayInputStream(Arrays.copyOfRange(array, offset, offset + count)));
            }
        }

        @Override
        public void flush() throws IOException
        {
            out.flush();
        }
    }
}
