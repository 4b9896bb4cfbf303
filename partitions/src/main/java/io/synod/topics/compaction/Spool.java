// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.compaction;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.ReplicatedStateMachine;
import io.synod.messaging.codec.FieldReader;
import io.synod.support.FieldWriter;
import io.synod.topics.format.LargeRecord;
import io.synod.topics.format.Placeholders;
import io.synod.topics.format.StoredBatch;
import io.synod.topics.format.TransactionTag;

/**
 * Turns commands into the entries of raw segments, without decompressing them. It takes over everything for which a
 * command depends on its neighbors: placeholders, tags and markers, and the runs of fragments. Its decisions depend
 * only on the log, so they are the same on all replicas.
 */
final class Spool
{
    /** Receives entries; see {@link SegmentWriter}. */
    @FunctionalInterface
    interface Sink
    {
        void add(long sequence, long timeNs, int kind, long transaction, DirectBuffer bytes);
    }

    private static final DirectBuffer EMPTY = new UnsafeBuffer(Segment.NO_BYTES);

    final Outcomes outcomes = new Outcomes();
    final FragmentRuns runs;

    private final Placeholders placeholders = new Placeholders();
    private final UnsafeBuffer bytes = new UnsafeBuffer(Segment.NO_BYTES);
    private final Sink sink;
    /** The sequence of the first command. It is above 1 in a partition that was converted after a truncation. */
    private long originSequence = 1;
    private long nextSequence = 1;

    Spool(final ReplicatedStateMachine.Timers timers, final Sink sink)
    {
        runs = new FragmentRuns(timers);
        this.sink = sink;
    }

    /** Sets the first sequence, before any command. */
    void startAt(final long sequence)
    {
        originSequence = sequence;
        nextSequence = sequence;
    }

    void onCommand(
        final long sequence, final long timeNs, final DirectBuffer buffer, final int offset, final int length)
    {
        Verify.that(sequence >= nextSequence, "each command is applied once, in order", sequence, nextSequence);
        if (nextSequence == 1)
        {
            startAt(sequence);
        }
        for (int count = placeholders.orphansBefore(sequence, timeNs, buffer, offset, length); count > 0; count--)
        {
            final long orphanNs = placeholders.timeNs();
            sink.add(placeholders.removeOrphan(), orphanNs, SegmentWriter.SINGLE, SegmentWriter.NO_TRANSACTION, EMPTY);
        }
        if (sequence != nextSequence)
        {
            // An operator has made the member skip a command.
            placeholders.onTaken(sequence - 1);
        }
        nextSequence = sequence + 1;
        if (StoredBatch.isPlaceholder(length))
        {
            placeholders.add(sequence, timeNs);
            return;
        }
        if (TransactionTag.isMarker(buffer, offset, length))
        {
            outcomes.onMarker(TransactionTag.read(buffer, offset), TransactionTag.isCommit(buffer, offset), sequence);
        }
        else
        {
            add(sequence, timeNs, buffer, offset, length);
        }
        placeholders.onTaken(sequence);
    }

    private void add(
        final long sequence, final long timeNs, final DirectBuffer buffer, final int offset, final int length)
    {
        final int tag = TransactionTag.lengthIn(buffer, offset, length);
        final long transaction =
            tag == 0 ? SegmentWriter.NO_TRANSACTION : outcomes.onTagged(TransactionTag.read(buffer, offset), sequence);
        bytes.wrap(buffer, offset + tag, length - tag);
        final LargeRecord stub = LargeRecord.ofStub(sequence, bytes, 0, length - tag);
        if (LargeRecord.isFragment(buffer, offset, length))
        {
            if (runs.onFragment(sequence, timeNs, bytes))
            {
                sink.add(sequence, timeNs, SegmentWriter.FRAGMENT, transaction, bytes);
            }
        }
        else if (stub == null)
        {
            final boolean isBatch = placeholders.isCompletedBy(sequence, buffer, offset, length);
            sink.add(sequence, timeNs, isBatch ? placeholders.count() + 1 : SegmentWriter.SINGLE, transaction, bytes);
        }
        else if (stub.firstSequence() >= originSequence)
        {
            sink.add(
                sequence, timeNs, runs.onStub(stub) ? SegmentWriter.STUB : SegmentWriter.SINGLE, transaction, bytes);
        }
        // The journal may unmap the command.
        bytes.wrap(Segment.NO_BYTES);
    }

    long originSequence()
    {
        return originSequence;
    }

    /** The sink has received everything before this sequence. Placeholders wait for the command after them. */
    long endSequence()
    {
        return nextSequence - placeholders.count();
    }

    void write(final FieldWriter out)
    {
        out.writeLong(originSequence).writeLong(nextSequence).writeInt(placeholders.count())
            .writeLong(placeholders.timeNs());
        outcomes.write(out);
        runs.write(out);
    }

    void read(final FieldReader in)
    {
        originSequence = in.readLong();
        nextSequence = in.readLong();
        final int count = in.readInt();
        final long timeNs = in.readLong();
        FieldReader.require(count >= 0 && count < StoredBatch.MAX_RECORDS, "there are too many placeholders");
        if (nextSequence - count > originSequence)
        {
            placeholders.onTaken(nextSequence - count - 1);
        }
        for (int left = count; left > 0; left--)
        {
            placeholders.add(nextSequence - left, timeNs);
        }
        outcomes.read(in);
        runs.read(in);
    }
}
