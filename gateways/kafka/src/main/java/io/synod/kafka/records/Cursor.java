// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.records;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Supplier;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.SystemNanoClock;
import org.apache.kafka.common.protocol.Errors;

import io.synod.CommandHandler;
import io.synod.LogOptions;
import io.synod.LogTruncatedException;
import io.synod.Subscription;
import io.synod.kafka.cluster.Partition;
import io.synod.kafka.protocol.MemoryBudget;
import io.synod.spi.LocalJournal;
import io.synod.support.Futures;
import io.synod.topics.compaction.CompactedReader;
import io.synod.topics.compaction.Compaction;
import io.synod.topics.compaction.LocalPages;
import io.synod.topics.compaction.Scan;
import io.synod.topics.format.StoredBatch;
import io.synod.topics.reading.Isolation;
import io.synod.topics.reading.PartitionCursor;
import io.synod.topics.reading.PartitionSource;
import io.synod.topics.reading.Progress;
import io.synod.topics.reading.RecordSink;

/** A position in one partition, which successive fetches of a consumer share. Only the fetch thread uses it. */
final class Cursor implements PartitionSource, RecordSink, AutoCloseable
{
    /** Each poll must find its first command in an entry, which may have thousands. */
    private static final int POLL_LIMIT = 32 << 10;
    /** Bounds a read that passes only aborted records, which would otherwise delay all other fetches. */
    private static final int MAX_POLLS = 8;

    /** Takes what a cursor reads, at its {@link #currentOffset}. Each method returns false to decline. */
    interface Sink
    {
        boolean add(SingleRecord record);

        /** Takes the payload of a {@link StoredBatch}, whose last record has the current offset. */
        boolean addBatch(long timeNs, DirectBuffer buffer, int offset, int length);

        /** Takes the marker that ends a transaction. */
        boolean addMarker(long timeNs, boolean isCommit);

        /** As {@link RecordSink#onLargeDeleted}. */
        default void onLargeDeleted(final LogTruncatedException truncation)
        {
            throw truncation;
        }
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
    private final PartitionCursor reader;
    private final SingleRecord record = new SingleRecord();
    /** What the reader has taken from the budget. */
    private long chargedBytes;
    private long cleanThrough;
    private boolean hasMissedTombstones;
    private CompletableFuture<Long> endSequence;
    private Sink sink;
    private long currentOffset;
    private int servedBytes;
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
        final Isolation isolation = isReadCommitted ? Isolation.COMMITTED : Isolation.UNCOMMITTED;
        reader = new PartitionCursor(this, offset + 1, isolation, this);
    }

    @Override
    public Subscription subscribe(final long sequence, final CommandHandler handler)
    {
        return PartitionSubscription.open(partition, sources.journal, sequence, handler);
    }

    @Override
    public boolean hasMemory()
    {
        return sources.memory.isAvailable();
    }

    @Override
    public boolean isCompacted()
    {
        return isCompacted;
    }

    @Override
    public long journalStart()
    {
        return sources.journal.map(local -> local.state().firstSequence()).orElse(0L);
    }

    @Override
    public CompactedReader openPages(final long sequence, final long limitSequence, final CommandHandler handler)
    {
        final CompactedReader.Settings settings = new CompactedReader.Settings(CompactedReader.MAX_PAGE_BYTES,
            this::rejectsMissedTombstones, this::hasMemory, SystemNanoClock.INSTANCE, true);
        return new CompactedReader(partition.log(), settings, sequence, limitSequence, cleanThrough, handler)
            .prefer(LocalPages.of(sources.journal));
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
        return cleanThrough;
    }

    boolean isReadCommitted()
    {
        return isReadCommitted;
    }

    /** Whether the cursor waits for a transaction that is open at this end of the partition. */
    boolean isHeldAt(final long endOffset)
    {
        return reader.isHeldThrough(endOffset + 1);
    }

    Partition partition()
    {
        return partition;
    }

    /** The subscription to wait for; null while a large record waits for memory. */
    Subscription awaited()
    {
        return reader.awaited();
    }

    boolean holdsMemory()
    {
        return chargedBytes > 0;
    }

    /** The offset at which the next read starts. It stays before a batch until the sink has taken its payload. */
    long nextOffset()
    {
        return reader.nextSequence() - 1;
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
            Progress progress = Progress.MORE;
            for (int polls = 0; polls < MAX_POLLS && progress == Progress.MORE; polls++)
            {
                progress = poll();
            }
            if (progress == Progress.WAITING && reader.isClosed())
            {
                throw Errors.NOT_LEADER_OR_FOLLOWER.exception("the member is stopping");
            }
            return progress != Progress.DECLINED;
        }
        finally
        {
            sink = null;
            record.clear();
        }
    }

    private Progress poll()
    {
        final long from = reader.nextSequence();
        final boolean wasInPages = reader.isInPages();
        try
        {
            final Progress progress = reader.poll(POLL_LIMIT);
            // The journal may continue inside a stored batch. Some clients drop its first records only if they precede
            // the offset of the fetch, so the batch must begin a response.
            return wasInPages && !reader.isInPages() ? Progress.DECLINED : progress;
        }
        finally
        {
            cleanThrough = reader.tokenAfter(from, cleanThrough);
            charge(reader.heldBytes());
        }
    }

    private void charge(final long bytes)
    {
        if (bytes != chargedBytes)
        {
            sources.memory.release(chargedBytes - bytes);
            chargedBytes = bytes;
        }
    }

    /** Throws if the partition has had this end, and the cursor waits there for a payload, which cannot come. */
    void checkEnd(final long endOffset)
    {
        reader.onEnd(endOffset + 1);
    }

    @Override
    public boolean onRecord(
        final long sequence, final long timeNs, final DirectBuffer buffer, final int offset, final int length)
    {
        record.wrap(sequence, timeNs, buffer, offset, length);
        currentOffset = sequence - 1;
        return sink.add(record);
    }

    @Override
    public boolean onBatch(
        final long sequence, final long timeNs, final int count, final DirectBuffer buffer, final int offset,
        final int length)
    {
        currentOffset = sequence - 1;
        return sink.addBatch(timeNs, buffer, offset, length);
    }

    @Override
    public boolean onMarker(final long sequence, final long timeNs, final boolean isCommit)
    {
        currentOffset = sequence - 1;
        return sink.addMarker(timeNs, isCommit);
    }

    @Override
    public void onLargeDeleted(final LogTruncatedException truncation)
    {
        sink.onLargeDeleted(truncation);
    }

    /** The length of the records in the last response. */
    int servedBytes()
    {
        return servedBytes;
    }

    void servedBytes(final int bytes)
    {
        servedBytes = bytes;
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
        charge(0);
        reader.close();
    }
}
