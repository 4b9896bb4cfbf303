// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.compaction;

import java.io.Closeable;
import java.io.IOException;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.topics.format.LargeRecord;
import io.synod.topics.format.StoredBatch;

/**
 * Reads single records from raw and resolved segments alike: it expands batches, assembles large records, and looks
 * transactions up. It also stops at what is no record, so that its caller can bound the work. Its fields describe the
 * current position.
 */
final class RecordCursor implements Closeable
{
    enum Kind
    {
        /** A committed record, or a command that is not readable. */
        RECORD,
        FRAGMENT,
        ABORTED,
        /** Belongs to an open transaction. */
        OPEN
    }

    /** Lies in a heap array. Valid until the next call of {@link #next}. */
    final UnsafeBuffer bytes = new UnsafeBuffer(Segment.NO_BYTES);
    Kind kind;
    long sequence;
    long timeNs;
    /** How many bytes the cursor has read and decompressed. */
    long work;

    private final SegmentFiles files;
    private final List<Segment> segments;
    private final Outcomes outcomes;
    private final long fromSequence;
    private final SegmentReader entries;
    private Iterator<byte[]> batch = Collections.emptyIterator();

    /** {@code throughSequence} must not lie inside a batch. The segments before the range may have fragments. */
    RecordCursor(
        final SegmentFiles files, final List<Segment> segments, final Outcomes outcomes, final long fromSequence,
        final long throughSequence)
    {
        this.files = files;
        this.segments = segments;
        this.outcomes = outcomes;
        this.fromSequence = fromSequence;
        entries = new SegmentReader(files, segments, fromSequence, throughSequence);
    }

    boolean next() throws IOException
    {
        if (batch.hasNext())
        {
            sequence++;
            bytes.wrap(batch.next());
        }
        else if (entries.next())
        {
            resolve();
        }
        else
        {
            return false;
        }
        work += SegmentWriter.HEADER_LENGTH + bytes.capacity();
        return true;
    }

    /** The last sequence that the current position stands for. A batch that is not expanded has several. */
    long lastSequence()
    {
        return kind == Kind.RECORD ? sequence : entries.sequence;
    }

    private void resolve() throws IOException
    {
        sequence = Math.max(fromSequence, entries.sequence - Math.max(0, entries.kind - 1));
        timeNs = entries.timeNs;
        bytes.wrap(entries.bytes);
        kind = kindOfEntry();
        if (kind == Kind.RECORD && entries.kind > 0)
        {
            final byte[] payload = new byte[bytes.capacity()];
            bytes.getBytes(0, payload);
            batch = StoredBatch.singleCommands(payload, (int)(entries.sequence - sequence + 1)).iterator();
            bytes.wrap(batch.next());
        }
        else if (kind == Kind.RECORD && entries.kind == SegmentWriter.STUB)
        {
            assemble(LargeRecord.ofStub(sequence, bytes, 0, bytes.capacity()));
        }
    }

    private Kind kindOfEntry()
    {
        if (entries.transaction == SegmentWriter.NO_TRANSACTION)
        {
            return entries.kind == SegmentWriter.FRAGMENT ? Kind.FRAGMENT : Kind.RECORD;
        }
        if (outcomes.isOpen(entries.transaction))
        {
            return Kind.OPEN;
        }
        return outcomes.isAborted(entries.transaction) ? Kind.ABORTED : Kind.RECORD;
    }

    /** Leaves the stub as it is if the log never had its fragments, like a reader of the journal. */
    private void assemble(final LargeRecord record) throws IOException
    {
        byte[] command = null;
        int filled = 0;
        try (SegmentReader run = new SegmentReader(files, segments, record.firstSequence(), sequence - 1))
        {
            while (filled < record.length() && run.next())
            {
                final int length = run.bytes.capacity();
                work += SegmentWriter.HEADER_LENGTH + length;
                if (run.kind == SegmentWriter.FRAGMENT &&
                    record.continuesWith(filled, run.sequence, run.bytes, 0, length))
                {
                    command = command == null ? new byte[record.length()] : command;
                    run.bytes.getBytes(LargeRecord.HEADER_LENGTH, command, filled, length - LargeRecord.HEADER_LENGTH);
                    filled += length - LargeRecord.HEADER_LENGTH;
                }
            }
        }
        if (filled == record.length())
        {
            bytes.wrap(command);
        }
    }

    @Override
    public void close() throws IOException
    {
        entries.close();
    }
}
