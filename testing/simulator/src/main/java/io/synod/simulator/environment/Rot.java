// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.environment;

import org.agrona.collections.LongArrayList;
import org.agrona.collections.LongHashSet;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.journal.RecordDescriptor;
import io.synod.journal.memory.BlockStorage;
import io.synod.memory.MemoryJournal;
import io.synod.memory.MemoryRecord;
import io.synod.simulator.plan.SimRandom;

/**
 * Simulates bit rot by corrupting journal records on a disk. It damages only records that the journal can prove to have
 * been durable, because damage to others would look like a torn write.
 */
public record Rot(BlockStorage storage, int segmentLength, SimRandom random)
{
    private static final int RECENT_RECORDS = 8;
    private static final int MARK_COPY_LENGTH = 512;

    /** A longer body may have been verified within the last milliseconds, and is then not verified again. */
    private static final int MAX_DECAYING_LENGTH = 1024;

    /** What happens to a record while its member runs. */
    public enum Harm
    {
        BODY, HEADER_BYTE, LENGTH, WHOLE_RECORD
    }

    /**
     * Returns the durable position that is stored in the header of the last durable record. Recovery treats damage
     * after that position as a torn write.
     */
    public long durableMark(final LongArrayList ends, final MemoryJournal memory, final int durableRecords)
    {
        if (durableRecords == 0)
        {
            return 0;
        }
        final long start = startOf(ends, memory, durableRecords - 1);
        return RecordDescriptor.durablePosition(storage.bytes(nameOf(start)), offsetOf(start));
    }

    /** Whether the header-only record that ends at this position has been synced to disk. */
    boolean isForced(final long end)
    {
        final long start = end - RecordDescriptor.HEADER_LENGTH;
        return storage.isForced(nameOf(start), offsetOf(start), RecordDescriptor.HEADER_LENGTH);
    }

    /** Zeroes a segment from this record to its end. */
    void loseFrom(final LongArrayList ends, final MemoryJournal memory, final int record)
    {
        final long position = startOf(ends, memory, record);
        final UnsafeBuffer bytes = storage.bytes(nameOf(position));
        for (int offset = offsetOf(position); offset < segmentLength; offset++)
        {
            storage.flip(nameOf(position), offset, bytes.getByte(offset));
        }
    }

    /**
     * Corrupts a record that ends at or before {@code durableMark}. Returns its position if its header is destroyed,
     * and otherwise 0. The member must then refuse to start, unless later records replace the header.
     */
    public long strike(
        final LongArrayList ends, final MemoryJournal memory, final long durableMark, final boolean isHeader)
    {
        int records = 0;
        while (records < ends.size() && ends.getLong(records) <= durableMark)
        {
            records++;
        }
        int oldest = 0;
        while (oldest < records && !isThere(startOf(ends, memory, oldest)))
        {
            oldest++;
        }
        if (records == oldest)
        {
            return 0;
        }
        // Prefer recent records: peers may not have them yet, so damage matters most there.
        final int first = random.chance(0.5) ? Math.max(oldest, records - RECENT_RECORDS) : oldest;
        final int record = random.between(first, records - 1);
        final long start = startOf(ends, memory, record);
        final int bodyLength = bodyLengthOf(memory.records().get(record));
        if (isHeader)
        {
            final long otherStart = startOf(ends, memory, random.between(0, records - 1));
            return loseHeader(start, (int)(ends.getLong(record) - start), otherStart) ? start : 0;
        }
        if (bodyLength > 0)
        {
            flip(start + RecordDescriptor.HEADER_LENGTH + random.between(0, bodyLength - 1));
        }
        return 0;
    }

    /**
     * Damages a record of a running member that ends in {@code (after, limit]}, without touching a header twice.
     * Returns false if nothing was changed.
     */
    public boolean decay(
        final LongArrayList ends,
        final MemoryJournal memory,
        final long after,
        final long limit,
        final Harm harm,
        final LongHashSet struckHeaders)
    {
        int records = 0;
        while (records < ends.size() && ends.getLong(records) <= limit)
        {
            records++;
        }
        int oldest = 0;
        while (oldest < records && ends.getLong(oldest) <= after)
        {
            oldest++;
        }
        if (records == oldest)
        {
            return false;
        }
        final int first = random.chance(0.6) ? Math.max(oldest, records - RECENT_RECORDS) : oldest;
        final int record = random.between(first, records - 1);
        final long start = startOf(ends, memory, record);
        final int bodyLength = bodyLengthOf(memory.records().get(record));
        if (!isThere(start) || bodyLength > MAX_DECAYING_LENGTH ||
            (harm == Harm.BODY ? bodyLength == 0 : !struckHeaders.add(start)))
        {
            return false;
        }
        switch (harm)
        {
            case BODY -> flip(start + RecordDescriptor.HEADER_LENGTH + random.between(0, bodyLength - 1));
            case HEADER_BYTE -> scramble(start + random.between(0, RecordDescriptor.HEADER_LENGTH - 1), 1);
            case LENGTH -> scramble(start, Integer.BYTES);
            default -> scramble(start, RecordDescriptor.HEADER_LENGTH + bodyLength);
        }
        return true;
    }

    private void scramble(final long position, final int length)
    {
        for (int i = 0; i < length; i++)
        {
            storage.flip(nameOf(position), offsetOf(position) + i, random.between(1, 0xFF));
        }
    }

    /** Destroys a header by a bit flip, a lost write or a misdirected write. Returns false if nothing was changed. */
    private boolean loseHeader(final long start, final int length, final long otherStart)
    {
        final UnsafeBuffer bytes = storage.bytes(nameOf(start));
        final int kind = random.between(0, 3) % 3;
        if (kind == 0)
        {
            flip(start + random.between(0, RecordDescriptor.HEADER_LENGTH - 1));
            return true;
        }
        final boolean isElsewhere = nameOf(otherStart).equals(nameOf(start)) &&
            offsetOf(otherStart) + length <= segmentLength;
        final int other = isElsewhere ? offsetOf(otherStart) : random.between(0, (segmentLength - length) / 8) * 8;
        if (kind == 2 && other == offsetOf(start))
        {
            return false;
        }
        for (int i = 0; i < length; i++)
        {
            final int wanted = kind == 1 ? 0 : bytes.getByte(other + i);
            final int bits = bytes.getByte(offsetOf(start) + i) ^ wanted;
            storage.flip(nameOf(start), offsetOf(start) + i, bits);
        }
        return true;
    }

    private void flip(final long position)
    {
        storage.flip(nameOf(position), offsetOf(position), 1 << random.between(0, 7));
    }

    private static long startOf(final LongArrayList ends, final MemoryJournal memory, final int record)
    {
        return ends.getLong(record) - RecordDescriptor.alignedLength(
            RecordDescriptor.HEADER_LENGTH + bodyLengthOf(memory.records().get(record)));
    }

    private static int bodyLengthOf(final MemoryRecord record)
    {
        final boolean hasBody =
            record.type() == MemoryRecord.Type.ACCEPT || record.type() == MemoryRecord.Type.DECIDED_ENTRY;
        return hasBody ? record.body().capacity() : 0;
    }

    /**
     * Whether a position has not been truncated, according to the mark file, which records where the journal begins.
     * The existence of a segment file proves nothing, because a truncated file may be kept for reuse.
     */
    private boolean isThere(final long position)
    {
        final UnsafeBuffer mark = storage.bytes("mark");
        for (int copy = 0; copy < mark.capacity(); copy += MARK_COPY_LENGTH)
        {
            if (position < mark.getLong(copy + 48))
            {
                return false;
            }
        }
        return true;
    }

    private String nameOf(final long position)
    {
        return String.format("%016x.segment", position - position % segmentLength);
    }

    private int offsetOf(final long position)
    {
        return (int)(position % segmentLength);
    }
}
