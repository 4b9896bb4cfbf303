// SPDX-License-Identifier: Apache-2.0
package io.synod.jdbc;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import io.synod.Codec;
import io.synod.LogPosition;
import io.synod.NamedLogs;
import io.synod.OrderedLog;
import io.synod.PositionException;
import io.synod.Start;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.support.Causes;

/**
 * The partitions that a sink reads, from a log or a topic. A newly assigned partition is paused. One thread makes all
 * calls, except where a method allows any thread.
 */
abstract class Source<R>
{
    /** A record, or the reason why it cannot be decoded. With neither, it only moves the offset past its sequence. */
    record Item<R>(long sequence, long timeNs, R record, SynodException undecodable)
    {
    }

    /** Receives a source's events. Its methods are called during {@link #open}, {@link #poll} and {@link #close}. */
    interface Receiver<R>
    {
        void onAssigned(int partition);

        void onRevoked(int partition);

        void onItem(int partition, Item<R> item);

        void onTruncated(int partition, long firstSequence);

        /** Compaction has removed tombstones that a reader at this sequence may need. */
        void onTombstonesRemoved(int partition, long sequence);

        void onInvalid(int partition, PositionException cause);
    }

    private long bytesRead;

    /** Returns the number of partitions, which may grow but never shrinks. */
    abstract int partitions();

    /** Throws {@link IllegalArgumentException} if there is no such partition. Any thread may call this. */
    void requirePartition(final int partition)
    {
        if (partition < 0 || partition >= partitions())
        {
            throw new IllegalArgumentException(
                "there is no partition " + partition + ": use 0 to " + (partitions() - 1));
        }
    }

    /** Any thread may call this. */
    abstract OrderedLog log(int partition);

    /** Returns the patterns of a log's filter, which may be none. It is empty for a topic, which has no filters. */
    Optional<List<String>> filter()
    {
        return Optional.empty();
    }

    boolean isCompacted()
    {
        return false;
    }

    /** Returns the offset of a new sink. Retention that passes it later stops the sink, whatever the start was. */
    final Offset firstOffset(final int partition, final Start start) throws InterruptedException
    {
        final OrderedLog log = log(partition);
        final Offset offset = Positions.of(log, start);
        final boolean acceptsLoss =
            start.kind() == Start.Kind.OLDEST || start.kind() == Start.Kind.TIME && isCompacted();
        if (!acceptsLoss || !offset.isStart() || !Positions.hasReached(log, 2, Positions.TIMEOUT.toNanos()))
        {
            return offset;
        }
        return new Offset(
            log.logId(), isCompacted() ? Offset.OLDEST : Positions.oldestIn(log), LogPosition.UNKNOWN_TIME);
    }

    /** Returns the sequence at which to read from an offset, or {@link Offset#OLDEST}. */
    final long sequenceOf(final Offset offset)
    {
        return isCompacted() ? offset.nextSequence() : Math.max(1, offset.nextSequence());
    }

    abstract void open(Receiver<R> receiver) throws InterruptedException;

    /** Whether the logs must be looked up again after a restore. That is true for all logs except the main log. */
    final boolean needsLookup()
    {
        return log(0).logId() != 0;
    }

    /** Looks the logs up again after a restore, while the source is closed. */
    abstract void reopen(NamedLogs logs) throws InterruptedException;

    /** Returns 0 if there was nothing to deliver. */
    abstract int poll(int limit, Duration timeout) throws InterruptedException;

    /** Resumes a partition at a sequence, or at {@link Offset#OLDEST}. */
    abstract void seek(int partition, long sequence);

    /** Resumes a partition at a position. If that is invalid, a poll only calls {@link Receiver#onInvalid}. */
    abstract void seek(int partition, LogPosition position);

    abstract void pause(int partition);

    /** Called when the database has all records before {@code nextSequence}. */
    void onOffset(final int partition, final long nextSequence)
    {
        // Only a topic's source reports offsets to the cluster.
    }

    abstract void close();

    static <T> T await(final CompletableFuture<T> lookup) throws InterruptedException
    {
        try
        {
            return lookup.get(Positions.TIMEOUT.toNanos(), TimeUnit.NANOSECONDS);
        }
        catch (final TimeoutException ex)
        {
            throw new SynodException(Reason.TIMED_OUT, "the catalog of the new cluster does not respond", ex);
        }
        catch (final ExecutionException ex)
        {
            throw new SynodException(Causes.reasonOf(ex), ex.getCause().getMessage(), ex.getCause());
        }
        finally
        {
            lookup.cancel(false);
        }
    }

    final String nameOf(final int partition, final long sequence)
    {
        return "record " + sequence + (partitions() == 1 ? "" : " of partition " + partition);
    }

    final long bytesRead()
    {
        return bytesRead;
    }

    final <T> Codec<T> counting(final Codec<T> codec)
    {
        return Codec.of(codec::encode, bytes ->
        {
            bytesRead += bytes.length;
            return codec.decode(bytes);
        });
    }
}
