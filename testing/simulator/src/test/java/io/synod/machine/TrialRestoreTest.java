// SPDX-License-Identifier: Apache-2.0
package io.synod.machine;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

import org.junit.jupiter.api.Test;

import io.synod.ReplicatedStateMachine;
import io.synod.simulator.mutant.TestScript;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

public final class TrialRestoreTest
{
    private final List<String> reports = new ArrayList<>();
    private final AtomicLong realState = new AtomicLong();
    private final Applier applier = new Applier((slot, entry) -> false, new Value(realState),
        (session, request, sequence, buffer, offset, length) -> {}, new DigestHistory(), SkipList.empty(),
        new AnswerCache(1));
    private long freeHeap = 1 << 20;
    private boolean restoresNothing;
    private boolean needsTrial = true;
    private Runnable whileWriting = () -> {};

    private class Value implements ReplicatedStateMachine
    {
        private final AtomicLong state;

        Value(final AtomicLong state)
        {
            this.state = state;
        }

        @Override
        public void onCommand(final Command command, final Reply reply)
        {
            state.incrementAndGet();
        }

        @Override
        public long digest()
        {
            return state.get();
        }

        @Override
        public Snapshot snapshot()
        {
            final long copy = state.get();
            return out ->
            {
                whileWriting.run();
                new DataOutputStream(out).writeLong(copy);
            };
        }

        @Override
        public boolean needsTrialRestore()
        {
            return needsTrial;
        }

        @Override
        public void restore(final InputStream in) throws IOException
        {
            final long read = new DataInputStream(in).readLong();
            state.set(restoresNothing ? 0 : read);
        }
    }

    /** Runs these tests against a mutant. */
    public static TestScript.Result run(final long seed) throws IOException, ReflectiveOperationException
    {
        return TestScript.run(TrialRestoreTest.class);
    }

    private TrialRestore trialWith(final AtomicLong spareState)
    {
        final TrialRestore trial =
            new TrialRestore(new Value(spareState), needed -> freeHeap, problem -> reports.add(problem.getMessage()));
        trial.start();
        realState.set(7);
        return trial;
    }

    private void writeSnapshot(final TrialRestore trial) throws IOException
    {
        applier.stopAfter(0);
        try (MachineState state = applier.takeSnapshot(trial))
        {
            state.writeTo(OutputStream.nullOutputStream());
        }
    }

    @Test
    void aTrialEmptiesTheSpareInstance() throws IOException
    {
        final AtomicLong spareState = new AtomicLong();
        final TrialRestore trial = trialWith(spareState);

        writeSnapshot(trial);

        assertEquals(0, spareState.get());
        assertEquals(List.of(), reports);
    }

    @Test
    void aBadSnapshotIsDiscardedAfterAGoodOne() throws IOException
    {
        final TrialRestore trial = trialWith(new AtomicLong());
        writeSnapshot(trial);
        restoresNothing = true;

        assertThrows(SnapshotFailure.class, () -> writeSnapshot(trial));
        assertEquals("the restored state has another digest than the original", trial.failure());
    }

    @Test
    void snapshotsAreDiscardedUntilOneRestoresToTheSameDigest() throws IOException
    {
        final TrialRestore trial = trialWith(new AtomicLong());
        restoresNothing = true;

        final IOException failure = assertThrows(IOException.class, () -> writeSnapshot(trial));
        assertTrue(failure.getMessage().contains("another digest than the original"), failure.getMessage());

        // A snapshot that is too long for a trial is no proof.
        freeHeap = 0;
        assertThrows(IOException.class, () -> writeSnapshot(trial));

        freeHeap = 1 << 20;
        restoresNothing = false;
        writeSnapshot(trial);
        assertNull(trial.failure());
    }

    @Test
    void aSnapshotThatDoesNotFitTheHeapIsDiscardedUntilItDoes() throws IOException
    {
        final TrialRestore trial = trialWith(new AtomicLong());
        freeHeap = 100;
        final SnapshotFailure failure = assertThrows(SnapshotFailure.class, () -> writeSnapshot(trial));
        assertTrue(failure.brief().contains("Raise -Xmx"), failure.brief());

        freeHeap = 1000;
        writeSnapshot(trial);
        assertNull(trial.failure());
        assertEquals(List.of(), reports);
    }

    /** The snapshots of the spare instance have all files inline, so they are too long to be compared. */
    @Test
    void aSpareInstanceThatSharesALargeDirectoryIsNotRestoredInto() throws IOException
    {
        final TrialRestore trial = new TrialRestore(new Value(realState)
        {
            @Override
            public Snapshot snapshot()
            {
                return out -> out.write(new byte[(int)freeHeap]);
            }
        }, needed -> freeHeap, problem -> reports.add(problem.getMessage()));
        trial.start();

        assertThrows(SnapshotFailure.class, () -> writeSnapshot(trial));
        assertTrue(trial.absence().contains("seems to share state with the real one"), trial.absence());
    }

    @Test
    void aSpareInstanceThatSharesTheRealStateIsNotRestoredInto() throws IOException
    {
        needsTrial = false;
        writeSnapshot(trialWith(realState));

        assertEquals(7, realState.get());
        assertTrue(reports.get(0).endsWith("it seems to share state with the real one"), reports.get(0));
    }

    @Test
    void withoutASpareInstanceOnlyASnapshotThatNeedsNoTrialIsWritten() throws IOException
    {
        final TrialRestore trial = TrialRestore.none();
        needsTrial = false;
        writeSnapshot(trial);
        assertNull(trial.absence());

        needsTrial = true;
        whileWriting = () -> reports.add("written");
        final SnapshotFailure failure = assertThrows(SnapshotFailure.class, () -> writeSnapshot(trial));
        assertTrue(failure.getMessage().contains("stateMachineFactory"), failure.getMessage());
        assertTrue(trial.absence().startsWith("the state machine has no spare instance"), trial.absence());
        assertEquals(List.of(), reports);
    }

    /** A service learns that its heap is too small to verify a snapshot only while it writes that snapshot. */
    @Test
    void aSnapshotThatTurnsOutToNeedATrialIsDiscarded()
    {
        needsTrial = false;
        whileWriting = () -> needsTrial = true;

        assertThrows(SnapshotFailure.class, () -> writeSnapshot(TrialRestore.none()));
    }
}
