// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.records;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;

import io.synod.LogTruncatedException;
import io.synod.Subscription;
import io.synod.kafka.cluster.History;
import io.synod.kafka.cluster.Partition;
import io.synod.spi.LocalReplica;
import io.synod.topics.compaction.Compaction;
import io.synod.topics.compaction.Scan;
import io.synod.topics.compaction.TombstonesRemovedException;
import io.synod.topics.format.BatchCodec;
import io.synod.topics.format.StoredBatch;

/** The part of a {@link Fetch} for one partition: collects its records, or an error. */
final class PartitionFetch
{
    private static final int FIRST_VERSION_WITH_ZSTD = 10;
    /** Later records may be longer than those from which the size of a response is estimated. */
    private static final double SIZE_MARGIN = 1.125;
    /** Bounds what a wrong estimate wastes, which the budget for responses does not count. */
    private static final int MAX_GROWTH = 16;

    private final String topic;
    private final FetchPartition request;
    private final short version;
    private final boolean isReadCommitted;
    private final CompletableFuture<Partition> found;
    private final Scans.Client client;
    private Partition partition;
    /** What the consumer has read before this fetch; null unless the partition is compacted. */
    private Scan scan;
    private History history = History.NONE;
    private Cursor cursor;
    /** The offset at which the records must end, because another leader epoch begins there. */
    private long epochEnd = Long.MAX_VALUE;
    private FetchedRecords records;
    private int bytes;
    /** How many bytes the records may have after the current read. */
    private int limit;
    private boolean isFull;
    private Errors error = Errors.NONE;

    /** {@code topic} is the topic's Kafka name. */
    PartitionFetch(
        final String topic, final FetchPartition request, final short version, final boolean isReadCommitted,
        final Scans.Client client, final CompletableFuture<Partition> found)
    {
        this.client = client;
        this.version = version;
        this.isReadCommitted = isReadCommitted;
        this.topic = topic;
        this.request = request;
        this.found = found;
    }

    String topic()
    {
        return topic;
    }

    CompletableFuture<Partition> found()
    {
        return found;
    }

    /** Takes a cursor at the requested offset. */
    void begin(final Fetch.Context context)
    {
        try
        {
            partition = found.join();
            if (!context.leaders().isServedHere(partition.info()))
            {
                throw Errors.NOT_LEADER_OR_FOLLOWER.exception();
            }
            history = context.topics().histories().of(partition.info()).check(request.currentLeaderEpoch());
            if (request.fetchOffset() < history.startOffset() || request.fetchOffset() == Long.MAX_VALUE)
            {
                throw Errors.OFFSET_OUT_OF_RANGE.exception();
            }
            final long sequence = request.fetchOffset() + 1;
            scan = Compaction.isOn(partition.info().options()) ? client.scanAt(partition.info().id(), sequence) : null;
            cursor = context.cursors()
                .take(partition, request.fetchOffset(), isReadCommitted, scan == null ? 0 : scan.tokenAt(sequence));
            // Ask the leader for the partition's end once per cursor. Later fetches take the end from the local
            // replica, if there is one, to avoid waking an idle log.
            if (cursor.endSequence() == null || (knowsEnd() && localReplica(context).isEmpty()))
            {
                cursor.askForEnd(context.wake());
            }
        }
        catch (final RuntimeException ex)
        {
            fail(context, ex);
        }
    }

    /**
     * Adds the records that have arrived.
     *
     * @param remaining    how many bytes the response can still take.
     * @param isFirst whether the response is empty, so that one record or batch is accepted whatever its size.
     * @return the number of bytes added.
     */
    int read(final Fetch.Context context, final int remaining, final boolean isFirst)
    {
        final int before = bytes;
        limit = (int)Math.min(request.partitionMaxBytes(), (long)before + remaining);
        try
        {
            if (isWaiting())
            {
                isFull = !cursor.read(new Collector(context, isFirst));
                cursor.checkEnd(decidedEnd(context));
            }
            if (cursor != null && knowsEnd() && highWatermark(context) < request.fetchOffset())
            {
                throw Errors.OFFSET_OUT_OF_RANGE.exception();
            }
        }
        catch (final RuntimeException ex)
        {
            fail(context, ex);
        }
        return bytes - before;
    }

    /** Adds to the response until that has {@code limit} bytes. It serves one call of {@link #read}. */
    private final class Collector implements Cursor.Sink
    {
        private final Fetch.Context context;
        private final boolean isFirst;

        Collector(final Fetch.Context context, final boolean isFirst)
        {
            this.context = context;
            this.isFirst = isFirst;
        }

        @Override
        public boolean add(final SingleRecord record)
        {
            if (!admits(FetchedRecords.lengthOf(records, record)))
            {
                return false;
            }
            records.add(cursor.currentOffset(), record);
            bytes = records.bytes();
            return true;
        }

        @Override
        public boolean addBatch(final long timeNs, final DirectBuffer buffer, final int offset, final int length)
        {
            if (version < FIRST_VERSION_WITH_ZSTD && StoredBatch.codec(buffer, offset) == BatchCodec.ZSTD)
            {
                if (exceedsLimit(StoredBatch.kafkaLength(length)))
                {
                    return false;
                }
                final byte[] plain = uncompressed(buffer, offset, length);
                return addBatch(timeNs, new UnsafeBuffer(plain), 0, plain.length);
            }
            if (!admits(StoredBatch.kafkaLength(length)))
            {
                return false;
            }
            final int count = StoredBatch.count(buffer, offset);
            records.addBatch(cursor.currentOffset() + 1 - count, timeNs, buffer, offset, length);
            bytes = records.bytes();
            return true;
        }

        @Override
        public boolean addMarker(final long timeNs, final boolean isCommit)
        {
            if (!admits(FetchedRecords.MARKER_LENGTH))
            {
                return false;
            }
            records.addMarker(cursor.currentOffset(), timeNs, isCommit);
            bytes = records.bytes();
            return true;
        }

        @Override
        public void onLargeDeleted(final LogTruncatedException truncation)
        {
            context.topics().starts()
                .onLargeDeleted(partition.info(), history.epochs().current(), truncation.wantedSequence());
            throw truncation;
        }

        /** Estimates how long the records will become, so that their buffer seldom grows. */
        private int capacityFor(final int needed)
        {
            final double perOffset = (double)needed / (cursor.currentOffset() + 1 - request.fetchOffset());
            final double later = SIZE_MARGIN * perOffset * (decidedEnd(context) - cursor.currentOffset() - 1);
            final long plausible = Math.max((long)MAX_GROWTH * needed, (long)(SIZE_MARGIN * cursor.servedBytes()));
            final long expected = Math.max(2L * bytes, Math.min(plausible, (long)(needed + later)));
            // Netty pools buffers of up to 1 MiB, which is the clients' default limit. So add no margin to that.
            return (int)Math.max(needed, Math.min(expected, limit));
        }

        private byte[] uncompressed(final DirectBuffer buffer, final int offset, final int length)
        {
            try
            {
                return StoredBatch.uncompressed(buffer, offset, length);
            }
            catch (final IllegalArgumentException ex)
            {
                throw SingleRecord.unreadable(cursor.currentOffset() + 1, ex.getMessage());
            }
        }

        private boolean exceedsLimit(final int length)
        {
            return (long)bytes + length > limit && !(isFirst && bytes == 0);
        }

        private boolean admits(final int length)
        {
            if (exceedsLimit(length) || cursor.currentOffset() >= epochEnd)
            {
                return false;
            }
            if (records == null)
            {
                final int epoch = history.epochs().epochAt(cursor.currentOffset());
                epochEnd = history.epochs().endOf(epoch);
                records = new FetchedRecords(epoch, this::capacityFor);
            }
            return true;
        }
    }

    /** Handles a failure. Any records already read are sent without an error; the next fetch reports the failure. */
    private void fail(final Fetch.Context context, final RuntimeException failure)
    {
        final Errors code = context.topics().onFailure(partition, failure);
        if (records == null)
        {
            // Replace these two transient codes, because consumers treat them as fatal in a fetch.
            error = code == Errors.REQUEST_TIMED_OUT || code == Errors.LEADER_NOT_AVAILABLE ?
                Errors.NOT_LEADER_OR_FOLLOWER : code;
            if (code == Errors.CORRUPT_MESSAGE)
            {
                context.onCorrupt().accept(partition.info().name() + ": " + failure.getMessage());
            }
            if (failure instanceof TombstonesRemovedException removal)
            {
                client.onRejected(partition.info(), removal);
            }
            discard(context);
        }
        isFull = true;
    }

    /** Whether more records are wanted. */
    private boolean isWaiting()
    {
        return cursor != null && !isFull;
    }

    /** The subscription to wait for; null if there is none. */
    Subscription awaited()
    {
        return isWaiting() ? cursor.awaited() : null;
    }

    boolean hasFailed()
    {
        return error != Errors.NONE;
    }

    /**
     * Whether the response should be sent because it can take no more. If it has only a gap up to the partition's end,
     * which the consumer has got before, it waits instead: KafkaJS does not advance on a gap, and would loop.
     */
    boolean isFull(final Fetch.Context context)
    {
        final boolean repeatsGap = records == null && scan != null && cursor != null &&
            scan.nextSequence() > request.fetchOffset() + 1 && decidedEnd(context) <= cursor.nextOffset();
        return isFull && !repeatsGap;
    }

    /**
     * Whether the request for the partition's end has completed. A fetch response sent before then could have too low a
     * high watermark, and consumers that read only up to that mark would miss records.
     */
    boolean knowsEnd()
    {
        return cursor == null || cursor.endSequence().isDone();
    }

    /** Whether the partition has records that the cursor has not received yet. */
    boolean isBehind(final Fetch.Context context)
    {
        return isWaiting() && hasEnd() && stableEnd(context) > cursor.nextOffset();
    }

    private boolean hasEnd()
    {
        return cursor != null && cursor.endSequence().isDone() && !cursor.endSequence().isCompletedExceptionally();
    }

    private Optional<LocalReplica> localReplica(final Fetch.Context context)
    {
        return context.leaders().localReplica(partition.info());
    }

    /** An offset at which the partition has ended recently, and which is therefore not inside a batch; or 0. */
    private long decidedEnd(final Fetch.Context context)
    {
        return Math.max(hasEnd() ? cursor.endSequence().join() - 1 : 0,
            localReplica(context).map(LocalReplica::decidedSequence).orElse(0L));
    }

    private long highWatermark(final Fetch.Context context)
    {
        return Math.max(Math.max(cursor.deliveredEnd(), cursor.endSequence().join() - 1),
            Math.max(partition.acknowledgedEnd().get(), decidedEnd(context)));
    }

    /** The last stable offset, as far as this cursor knows. It learns of an open transaction when it reaches it. */
    private long stableEnd(final Fetch.Context context)
    {
        final long end = highWatermark(context);
        return cursor.isHeldAt(end) ? cursor.nextOffset() : end;
    }

    /** Gives the cursor back, and returns this partition's part of the response. */
    PartitionData finish(final Fetch.Context context, final long nowNs)
    {
        final PartitionData data = new PartitionData().setPartitionIndex(request.partition()).setHighWatermark(-1)
            .setRecords(MemoryRecords.EMPTY)
            .setAbortedTransactions(isReadCommitted || partition == null ? List.of() : null);
        if (!hasEnd())
        {
            discard(context);
            return data.setErrorCode((hasFailed() ? error : Errors.NOT_LEADER_OR_FOLLOWER).code());
        }
        final long end = highWatermark(context);
        data.setHighWatermark(end).setLastStableOffset(stableEnd(context)).setRecords(records())
            .setLogStartOffset(Math.max(history.startOffset(), context.leaders().localStart(partition.info()) - 1));
        if (cursor.takeMissedTombstones())
        {
            client.onMissedTombstones(partition.info(), request.fetchOffset());
        }
        if (scan != null && cursor.nextOffset() > request.fetchOffset())
        {
            final long from = request.fetchOffset() + 1;
            client.onServed(
                partition.info().id(), from, scan.after(from, cursor.nextOffset() + 1, cursor.cleanThrough()));
        }
        cursor.servedBytes(bytes);
        context.cursors().giveBack(cursor, nowNs);
        cursor = null;
        return data;
    }

    /**
     * Builds the batches. Their offsets include commands that readers skip, such as aborted records, and those
     * that compaction has removed. Consumers see these as gaps.
     */
    private BaseRecords records()
    {
        final long lastOffset = cursor.nextOffset() - 1;
        if (records != null)
        {
            return records.build(Math.min(lastOffset, epochEnd - 1));
        }
        if (lastOffset < request.fetchOffset())
        {
            return MemoryRecords.EMPTY;
        }
        return FetchedRecords.gap(request.fetchOffset(), lastOffset);
    }

    void discard(final Fetch.Context context)
    {
        if (records != null)
        {
            records.release();
        }
        if (cursor != null)
        {
            context.cursors().discard(cursor);
            cursor = null;
        }
    }
}
