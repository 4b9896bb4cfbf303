// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.records;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.SystemNanoClock;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.SimpleRecord;

import io.synod.CommandHandler;
import io.synod.LogOptions;
import io.synod.LogTruncatedException;
import io.synod.Subscription;
import io.synod.kafka.cluster.Partition;
import io.synod.kafka.protocol.Futures;
import io.synod.kafka.protocol.MemoryBudget;
import io.synod.spi.LocalJournal;
import io.synod.topics.compaction.CompactedReader;
import io.synod.topics.compaction.Compaction;
import io.synod.topics.compaction.Scan;
import io.synod.topics.format.LargeRecord;
import io.synod.topics.format.Placeholders;
import io.synod.topics.format.RecordFormat;
import io.synod.topics.format.StoredBatch;
import io.synod.topics.format.TransactionTag;
import io.synod.topics.transactional.IsolatedSubscription;

/** A subscription to one partition, which successive fetches of a consumer share. Only the fetch thread uses it. */
final class Cursor implements CommandHandler, AutoCloseable
{
    private static final int POLL_LIMIT = 1024;
    /** Bounds a read that passes only aborted records, which would otherwise delay all other fetches. */
    private static final int MAX_POLLS = 256;

    /** Thrown to stop a poll. The subscription delivers the same command again at the next poll. */
    private static final class Full extends RuntimeException
    {
        @SuppressWarnings("StaticAssignmentOfThrowable") // It has no stack trace and no other state.
        static final Full INSTANCE = new Full();

        private Full()
        {
            super(null, null, false, false);
        }
    }

    /** Like {@link Full}, for a large record that must be loaded first. */
    private static final class AtStub extends RuntimeException
    {
        AtStub()
        {
            super(null, null, false, false);
        }
    }

    /** Takes what a cursor reads, at its {@link #currentOffset}. Each method returns false to decline. */
    interface Sink
    {
        boolean add(SimpleRecord record);

        /** Takes the payload of a {@link StoredBatch}, whose last record has the current offset. */
        boolean addBatch(long timeNs, DirectBuffer buffer, int offset, int length);

        /** Takes the marker that ends a transaction. */
        boolean addMarker(long timeNs, boolean isCommit);
    }

    /**
     * What a cursor needs from its gateway.
     *
     * @param journal that of this member's replica.
     * @param memory  the budget for large records and compacted pages.
     * @param options returns the partition's current options.
     */
    record Sources(Optional<LocalJournal> journal, MemoryBudget memory, Supplier<LogOptions> options)
    {
    }

    private final Partition partition;
    private final boolean isReadCommitted;
    private final boolean isCompacted;
    private final long startOffset;
    private final Sources sources;
    private Placeholders placeholders;
    /** Null while the cursor reads {@link #pages}. */
    private IsolatedSubscription subscription;
    /** Not null while the cursor reads the records of a compacted partition that its journal no longer has. */
    private CompactedReader pages;
    /** What the pages have taken from the budget. */
    private long pageBytes;
    /** The token, while there are no pages. */
    private long cleanThrough;
    private boolean hasMissedTombstones;
    /** Not null while the subscription's next command is the stub of a large record. */
    private LargeRead large;
    private CompletableFuture<Long> endSequence;
    private Sink sink;
    private long currentOffset;
    private long usedNs;

    /** {@code cleanThrough} is the consumer's {@linkplain Scan token}, or 0 if the partition is not compacted. */
    Cursor(
        final Partition partition, final long offset, final boolean isReadCommitted, final long cleanThrough,
        final Sources sources)
    {
        this.partition = partition;
        this.isReadCommitted = isReadCommitted;
        this.cleanThrough = cleanThrough;
        this.sources = sources;
        isCompacted = Compaction.isOn(partition.info().options());
        startOffset = offset;
        open(offset + 1, 0);
    }

    /** Continues at a sequence. A compacted partition's journal is known to start at {@code journalStart} or later. */
    private void open(final long sequence, final long journalStart)
    {
        final long limit = Math.max(journalStart,
            isCompacted ? sources.journal.map(local -> local.state().firstSequence()).orElse(0L) : 0);
        final long token = cleanThrough();
        final BiFunction<Long, CommandHandler, Subscription> from =
            (start, handler) -> PartitionSubscription.open(partition, sources.journal, start, handler);
        final Function<CommandHandler, Subscription> open = handler -> from.apply(sequence, handler);
        final IsolatedSubscription opened = sequence < limit ? null : isReadCommitted ?
            IsolatedSubscription.committed(open, from, this) : IsolatedSubscription.uncommitted(open, this);
        CloseHelper.closeAll(subscription, pages, large);
        large = null;
        placeholders = new Placeholders();
        cleanThrough = token;
        subscription = opened;
        pages = opened != null ? null : new CompactedReader(partition.log(), new CompactedReader.Settings(
            CompactedReader.MAX_PAGE_BYTES, this::rejectsMissedTombstones, sources.memory::isAvailable,
            SystemNanoClock.INSTANCE, true), sequence, limit, token, this::onCompacted);
    }

    private boolean rejectsMissedTombstones()
    {
        final boolean isStrict = Compaction.isStrictForKafka(sources.options.get());
        hasMissedTombstones |= !isStrict;
        return isStrict;
    }

    /** Whether the cursor has passed removed tombstones that its consumer may need, since the last call. */
    boolean takeMissedTombstones()
    {
        final boolean hasMissed = hasMissedTombstones;
        hasMissedTombstones = false;
        return hasMissed;
    }

    long cleanThrough()
    {
        return pages == null ? cleanThrough : pages.cleanThrough();
    }

    boolean isReadCommitted()
    {
        return isReadCommitted;
    }

    /** Whether the cursor waits for a transaction that is open at this end of the partition. */
    boolean isHeldAt(final long endOffset)
    {
        return pages == null ?
            subscription.isHeldThrough(endOffset + 1) : isReadCommitted && pages.isHeldThrough(endOffset + 1);
    }

    Partition partition()
    {
        return partition;
    }

    /** The subscription to wait for; null while a large record waits for memory. */
    Subscription awaited()
    {
        if (pages != null)
        {
            return pages;
        }
        return large == null ? subscription.awaited() : large.awaited();
    }

    boolean hasMemory()
    {
        return pageBytes > 0 || (large != null && large.hasMemory());
    }

    /** The offset at which the next read starts. It stays before a batch until the sink has taken its payload. */
    long nextOffset()
    {
        if (pages != null)
        {
            return pages.nextSequence() - 1;
        }
        return (placeholders.count() > 0 ? placeholders.first() : subscription.nextSequence()) - 1;
    }

    /**
     * Returns the offset after the last command that this cursor has read, or 0 if it has read none. This can be ahead
     * of the end that the local replica reports.
     */
    long deliveredEnd()
    {
        return nextOffset() > startOffset ? nextOffset() : 0;
    }

    /** The offset of the record that {@link #read} is passing to its sink. */
    long currentOffset()
    {
        return currentOffset;
    }

    /** The latest request for the end of the partition; null if there has been none. */
    CompletableFuture<Long> endSequence()
    {
        return endSequence;
    }

    /** Asks the leader for the end of the partition, and runs an action when it has responded. */
    void askForEnd(final Runnable onResponse)
    {
        endSequence = Futures.attempt(partition.log()::endSequence);
        final Future<?> unused = endSequence.whenComplete((end, ex) -> onResponse.run());
    }

    /**
     * Passes the records that have arrived to the sink {@code to}, until the sink declines one by returning false.
     *
     * @return false if the sink has declined a record, or must not get any more.
     */
    boolean read(final Sink to)
    {
        sink = to;
        try
        {
            if (pages == null)
            {
                readJournal();
            }
            return pages == null || readPages();
        }
        catch (final Full ex)
        {
            return false;
        }
        finally
        {
            sink = null;
            chargePages(pages == null ? 0 : pages.heldBytes());
        }
    }

    private void readJournal()
    {
        try
        {
            int count = POLL_LIMIT;
            for (int polls = 0; polls < MAX_POLLS && count == POLL_LIMIT && isLoaded(); polls++)
            {
                count = pollToStub();
            }
            if (count == 0 && subscription.isClosed())
            {
                throw Errors.NOT_LEADER_OR_FOLLOWER.exception("the member is stopping");
            }
        }
        catch (final LogTruncatedException ex)
        {
            if (!isCompacted)
            {
                throw ex;
            }
            open(nextOffset() + 1, ex.firstSequence());
        }
    }

    private boolean readPages()
    {
        pages.poll(Integer.MAX_VALUE);
        if (!pages.isDone())
        {
            return true;
        }
        open(pages.nextSequence(), 0);
        // The journal may continue inside a stored batch. Some clients drop its first records only if they precede
        // the offset of the fetch, so the batch must begin a response.
        return false;
    }

    private void onCompacted(
        final long sequence, final long timeNs, final long sessionId, final DirectBuffer buffer, final int offset,
        final int length)
    {
        currentOffset = sequence - 1;
        pass(RecordMapping.toRecord(sequence, timeNs, buffer, offset, length));
    }

    private void chargePages(final long bytes)
    {
        if (bytes != pageBytes)
        {
            sources.memory.release(pageBytes - bytes);
            pageBytes = bytes;
        }
    }

    private boolean isLoaded()
    {
        return large == null || large.poll(partition, isCompacted);
    }

    private int pollToStub()
    {
        try
        {
            return subscription.poll(POLL_LIMIT);
        }
        catch (final AtStub ex)
        {
            return POLL_LIMIT;
        }
    }

    @Override
    public void onCommand(
        final long sequence, final long timeNs, final long sessionId, final DirectBuffer buffer, final int offset,
        final int length)
    {
        currentOffset = sequence - 1;
        cleanThrough = Math.min(cleanThrough, sequence);
        if (placeholders.orphansBefore(sequence, timeNs, buffer, offset, length) > 0)
        {
            throw orphan();
        }
        if (StoredBatch.isPlaceholder(length))
        {
            placeholders.add(sequence, timeNs);
            return;
        }
        if (IsolatedSubscription.isHidden(buffer, offset, length))
        {
            if (TransactionTag.isMarker(buffer, offset, length) &&
                !sink.addMarker(timeNs, TransactionTag.isCommit(buffer, offset)))
            {
                throw Full.INSTANCE;
            }
        }
        else if (!placeholders.isCompletedBy(sequence, buffer, offset, length))
        {
            onSingle(sequence, timeNs, buffer, offset, length);
        }
        else if (!sink.addBatch(timeNs, buffer, offset, length))
        {
            throw Full.INSTANCE;
        }
        placeholders.onTaken(sequence);
    }

    /** Throws if the partition has had this end, and the cursor waits there for a payload, which cannot come. */
    void checkEnd(final long endOffset)
    {
        if (placeholders.areCutOffBy(endOffset + 1))
        {
            throw orphan();
        }
    }

    private RuntimeException orphan()
    {
        return RecordMapping.unreadable(placeholders.first(), RecordFormat.EMPTY_COMMAND);
    }

    private void onSingle(
        final long sequence, final long timeNs, final DirectBuffer buffer, final int offset, final int length)
    {
        final LargeRecord stub = LargeRecord.ofStub(sequence, buffer, offset, length);
        if (stub != null && large == null)
        {
            large = new LargeRead(stub, sequence, timeNs, sources.memory);
            throw new AtStub();
        }
        if (stub != null)
        {
            large.record().ifPresent(this::pass);
            large.close();
            large = null;
        }
        else if (!LargeRecord.isFragment(buffer, offset, length))
        {
            pass(RecordMapping.toRecord(sequence, timeNs, buffer, offset, length));
        }
    }

    private void pass(final SimpleRecord record)
    {
        if (!sink.add(record))
        {
            throw Full.INSTANCE;
        }
    }

    long usedNs()
    {
        return usedNs;
    }

    void usedNs(final long nowNs)
    {
        usedNs = nowNs;
    }

    @Override
    public void close()
    {
        if (endSequence != null)
        {
            endSequence.cancel(false);
        }
        chargePages(0);
        CloseHelper.closeAll(subscription, pages, large);
    }
}
