// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.compaction;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.ReplicatedStateMachine;
import io.synod.messaging.codec.FieldReader;
import io.synod.support.FieldWriter;
import io.synod.topics.format.LargeRecord;
import io.synod.topics.format.PartitionDecoder;
import io.synod.topics.format.PartitionItem;
import io.synod.topics.format.StoredBatch;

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

    private static final int NO_ENTRY = Integer.MIN_VALUE;

    final Outcomes outcomes = new Outcomes();
    final FragmentRuns runs;

    private final PartitionDecoder decoder = new PartitionDecoder(this::onItem);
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
        if (sequence != nextSequence && decoder.heldCount() == 0)
        {
            // An operator has made the member skip a command. If that was the first, the decoder would see no gap.
            decoder.resumeAfter(sequence - 1);
        }
        nextSequence = sequence + 1;
        decoder.offer(sequence, timeNs, buffer, offset, length);
    }

    private boolean onItem(final PartitionItem item)
    {
        if (item.kind() == PartitionItem.Kind.MARKER)
        {
            outcomes.onMarker(item.tag(), item.isCommit(), item.sequence());
            return true;
        }
        final long transaction =
            item.tag() == null ? SegmentWriter.NO_TRANSACTION : outcomes.onTagged(item.tag(), item.sequence());
        bytes.wrap(item.buffer(), item.offset(), item.length());
        final int kind = switch (item.kind())
        {
            case RECORD -> SegmentWriter.SINGLE;
            case BATCH -> item.count();
            case FRAGMENT -> runs.onFragment(item.sequence(), item.timeNs(), bytes) ? SegmentWriter.FRAGMENT : NO_ENTRY;
            case STUB -> onStub(item.stub());
            case MARKER -> NO_ENTRY;
        };
        if (kind != NO_ENTRY)
        {
            sink.add(item.sequence(), item.timeNs(), kind, transaction, bytes);
        }
        // The journal may unmap the command.
        bytes.wrap(Segment.NO_BYTES);
        return true;
    }

    /** Returns the kind of the stub's entry. */
    private int onStub(final LargeRecord stub)
    {
        if (stub.firstSequence() < originSequence)
        {
            return NO_ENTRY;
        }
        return runs.onStub(stub) ? SegmentWriter.STUB : SegmentWriter.SINGLE;
    }

    long originSequence()
    {
        return originSequence;
    }

    /** The sink has received everything before this sequence. Placeholders wait for the command after them. */
    long endSequence()
    {
        return nextSequence - decoder.heldCount();
    }

    void write(final FieldWriter out)
    {
        out.writeLong(originSequence).writeLong(nextSequence).writeInt(decoder.heldCount())
            .writeLong(decoder.heldTimeNs());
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
        FieldReader.require(originSequence > 0 && originSequence <= nextSequence, "the first sequence is invalid");
        if (nextSequence - count > originSequence)
        {
            decoder.resumeAfter(nextSequence - count - 1);
        }
        if (count > 0)
        {
            decoder.offerEmpty(nextSequence - count, count, timeNs);
        }
        outcomes.read(in);
        runs.read(in);
    }
}
