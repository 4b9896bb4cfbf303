// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.records;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.common.protocol.Errors;

import io.synod.LogTruncatedException;
import io.synod.OrderedLog;
import io.synod.Subscription;
import io.synod.kafka.records.TimeIndex.Range;
import io.synod.topics.format.BatchRecords;
import io.synod.topics.format.LargeRecord;
import io.synod.topics.format.StoredBatch;
import io.synod.topics.reading.Isolation;
import io.synod.topics.reading.PartitionCursor;
import io.synod.topics.reading.PartitionSource;
import io.synod.topics.reading.RecordSink;

/**
 * One search by timestamp in a partition. It reads only those ranges of a {@link TimeIndex} that may contain the
 * answer, and indexes the gaps that it reads. So a search that has timed out is not repeated from the start. It blocks.
 */
final class TimeLookup implements RecordSink
{
    /** The result if no record matches. */
    static final Found NOTHING = new Found(-1, -1);

    private static final Duration POLL_TIMEOUT = Duration.ofMillis(100);
    private static final int POLL_LIMIT = 4096;
    /** It is cheaper to pass this many commands than to open another subscription. */
    private static final int MAX_PASSED = 256;

    record Found(long offset, long timestampMs)
    {
        boolean isBetterThan(final Found other)
        {
            return timestampMs > other.timestampMs || (timestampMs == other.timestampMs && offset < other.offset);
        }
    }

    private final SingleRecord record = new SingleRecord();
    private final TimeIndex index;
    private final PartitionSource source;
    private final long endSequence;
    private final BooleanSupplier isOver;
    private long firstKept;
    private long startSequence;
    private PartitionCursor cursor;

    // The range that is being read. A record matches if its timestamp exceeds floorMs.
    private Range range;
    private long floorMs;
    private boolean wantsHighest;
    private Found found;

    // The part of a gap that has been read, and is not in the index yet.
    private long partFrom;
    private long partHighestMs;
    private long partBytes;
    private long maxPartBytes;

    /**
     * Prepares a search of the records from {@code startSequence} to before {@code endSequence}.
     *
     * @param firstKept the first retained command. A large record may have fragments between it and the start.
     * @param isOver    whether the search must give up, with {@code REQUEST_TIMED_OUT}.
     */
    TimeLookup(
        final TimeIndex index, final PartitionSource source, final long firstKept,
        final long startSequence, final long endSequence, final BooleanSupplier isOver)
    {
        this.index = index;
        this.source = source;
        this.firstKept = firstKept;
        this.startSequence = startSequence;
        this.endSequence = endSequence;
        this.isOver = isOver;
    }

    /**
     * Finds the first record whose timestamp is at least the given one, which must not be negative. It reads every gap
     * before that record, however old, because native producers can set any timestamp.
     */
    Found findFirst(final long timestampMs)
    {
        return run(() ->
        {
            for (final Range each : index.cover(startSequence, endSequence))
            {
                if (each.highestMs() >= timestampMs && !read(each, timestampMs - 1).equals(NOTHING))
                {
                    return found;
                }
            }
            return NOTHING;
        });
    }

    /** Finds the first record with the highest timestamp. */
    Found findHighest()
    {
        wantsHighest = true;
        return run(() ->
        {
            // Index the gaps first, which needs no decompression.
            index.cover(startSequence, endSequence).stream().filter(Range::isGap)
                .forEach(gap -> read(gap, Long.MAX_VALUE));
            final List<Range> ranges = index.cover(startSequence, endSequence);
            ranges.sort(Comparator.comparingLong(Range::highestMs).reversed());
            Found best = NOTHING;
            for (final Range each : ranges)
            {
                if (new Found(each.from() - 1, each.highestMs()).isBetterThan(best))
                {
                    final Found inRange = read(each, Math.max(0, best.timestampMs) - 1);
                    best = inRange.isBetterThan(best) ? inRange : best;
                }
            }
            return best;
        });
    }

    private Found run(final Supplier<Found> search)
    {
        while (true)
        {
            try
            {
                index.dropBefore(startSequence);
                return search.get();
            }
            catch (final LogTruncatedException ex)
            {
                startSequence = Math.max(startSequence + 1, ex.firstSequence());
                firstKept = startSequence;
            }
            finally
            {
                closeCursor();
            }
        }
    }

    private Found read(final Range next, final long nextFloorMs)
    {
        range = next;
        floorMs = nextFloorMs;
        found = NOTHING;
        beginPart(range.from());
        if (cursor == null || cursor.nextSequence() > range.from() ||
            cursor.nextSequence() < range.from() - MAX_PASSED)
        {
            closeCursor();
            // As in Kafka, an aborted record can match too.
            cursor = new PartitionCursor(source, range.from(), Isolation.UNCOMMITTED, this);
        }
        while (cursor.nextSequence() < range.limit() && !isFinished())
        {
            if (isOver.getAsBoolean())
            {
                throw Errors.REQUEST_TIMED_OUT.exception();
            }
            final long received = cursor.receivedLimit();
            cursor.poll((int)(received < range.limit() ? Math.min(POLL_LIMIT, range.limit() - received) : POLL_LIMIT));
            cursor.onEnd(endSequence);
            if (cursor.receivedLimit() == received && cursor.nextSequence() < range.limit())
            {
                await();
            }
        }
        endPart(Math.min(cursor.nextSequence(), range.limit()));
        return found;
    }

    private boolean isFinished()
    {
        return !wantsHighest && !found.equals(NOTHING);
    }

    private void await()
    {
        if (cursor.isClosed() || Thread.currentThread().isInterrupted())
        {
            throw Errors.NOT_LEADER_OR_FOLLOWER.exception("the member is stopping");
        }
        Subscription.awaitAny(List.of(cursor.awaited()), POLL_TIMEOUT);
    }

    private void closeCursor()
    {
        CloseHelper.close(cursor);
        cursor = null;
    }

    @Override
    public boolean onRecord(
        final long sequence, final long timeNs, final DirectBuffer buffer, final int offset, final int length)
    {
        if (isFinished())
        {
            return false;
        }
        if (length > 0 && overlapsRange(sequence, 1))
        {
            final long timestampMs = timestampOf(sequence, timeNs, buffer, offset, length);
            match(sequence, timestampMs);
            addToPart(sequence, 1, timestampMs, length);
        }
        return true;
    }

    /** A command that is not a record counts with its time of storage, and fails only a search that it matches. */
    private long timestampOf(
        final long sequence, final long timeNs, final DirectBuffer buffer, final int offset, final int length)
    {
        try
        {
            return record.wrap(sequence, timeNs, buffer, offset, length).timestampMs();
        }
        catch (final CorruptRecordException ex)
        {
            final long storedMs = TimeUnit.NANOSECONDS.toMillis(timeNs);
            if (storedMs > floorMs)
            {
                throw ex;
            }
            return storedMs;
        }
    }

    @Override
    public boolean onBatch(
        final long sequence, final long timeNs, final int count, final DirectBuffer buffer, final int offset,
        final int length)
    {
        if (isFinished())
        {
            return false;
        }
        if (overlapsRange(sequence, count))
        {
            final long highestMs = StoredBatch.highestTimestampMs(buffer, offset, timeNs);
            if (highestMs > floorMs)
            {
                searchBatch(sequence, timeNs, buffer, offset, length);
            }
            addToPart(sequence, count, highestMs, length);
        }
        return true;
    }

    /** The stub has the timestamp, so no record is loaded. A record is deleted with its first fragment. */
    @Override
    public boolean wantsLarge(final long sequence, final long timeNs, final LargeRecord stub)
    {
        if (overlapsRange(sequence, 1) && stub.firstSequence() >= firstKept)
        {
            final long timestampMs = SingleRecord.timestampOf(stub, timeNs);
            match(sequence, timestampMs);
            addToPart(sequence, 1, timestampMs, stub.length());
        }
        return false;
    }

    /** A poll may begin before the range. It may pass its end too, because a compacted partition has gaps. */
    private boolean overlapsRange(final long lastSequence, final int count)
    {
        return lastSequence >= range.from() && lastSequence - count + 1 < range.limit();
    }

    private void addToPart(final long lastSequence, final int count, final long highestMs, final int length)
    {
        partHighestMs = Math.max(partHighestMs, highestMs);
        partBytes += length + (long)count * OrderedLog.ATOMIC_COMMAND_OVERHEAD;
        if (partBytes >= maxPartBytes)
        {
            endPart(Math.min(lastSequence + 1, range.limit()));
        }
    }

    private void searchBatch(
        final long sequence, final long timeNs, final DirectBuffer buffer, final int offset, final int length)
    {
        final long first = sequence - StoredBatch.count(buffer, offset) + 1;
        try
        {
            final BatchRecords records = StoredBatch.records(buffer, offset, length, timeNs);
            while (!isFinished() && records.next())
            {
                match(first + records.index(), records.timestampMs());
            }
        }
        catch (final IllegalArgumentException ex)
        {
            throw SingleRecord.unreadable(sequence, ex.getMessage());
        }
    }

    private void match(final long sequence, final long timestampMs)
    {
        if (timestampMs > floorMs && sequence >= startSequence && sequence < range.limit() && !isFinished())
        {
            found = new Found(sequence - 1, timestampMs);
            floorMs = timestampMs;
        }
    }

    private void beginPart(final long from)
    {
        partFrom = from;
        partHighestMs = NOTHING.timestampMs;
        partBytes = 0;
        maxPartBytes = index.rangeBytes();
    }

    private void endPart(final long limit)
    {
        if (range.isGap() && partFrom < limit)
        {
            // The commands that an atomic appender's reader hides have no bytes.
            index.add(new Range(partFrom, limit, partHighestMs, Math.max(1, partBytes)));
        }
        beginPart(limit);
    }
}
