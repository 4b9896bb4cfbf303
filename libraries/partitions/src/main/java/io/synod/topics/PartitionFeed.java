// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.lang.System.Logger.Level;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Future;

import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

import io.synod.CommandHandler;
import io.synod.ErrorReports;
import io.synod.LogPosition;
import io.synod.LogTruncatedException;
import io.synod.OrderedLog;
import io.synod.PositionException;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.messaging.AtomicAppender;
import io.synod.support.Buffers;
import io.synod.support.Causes;
import io.synod.support.QueueMemory;
import io.synod.topics.compaction.CompactedReader;
import io.synod.topics.compaction.Compaction;
import io.synod.topics.compaction.Scan;
import io.synod.topics.compaction.TombstonesRemovedException;
import io.synod.topics.format.GroupKeys;
import io.synod.topics.format.GroupOffset;
import io.synod.topics.format.LargeRecord;
import io.synod.topics.format.StoredBatch;
import io.synod.topics.reading.Isolation;
import io.synod.topics.reading.PartitionCursor;
import io.synod.topics.reading.PartitionSource;
import io.synod.topics.reading.Progress;
import io.synod.topics.reading.RecordSink;

/**
 * Reads the commands of one assigned partition for its {@link PartitionReader}, starting at the assignment's offset.
 * Commands stay buffered until the offset moves past them.
 */
final class PartitionFeed implements RecordSink
{
    /** No log reaches this sequence, so a seek to it or beyond is meant to pause the partition. */
    private static final long PAUSE = 1L << 56;
    /** A fetch stops once it has buffered this many bytes. It could otherwise load a whole backlog. */
    private static final long MAX_FETCH_BYTES = 4 << 20;
    /** The same limit for all partitions together, because each keeps its records while it is paused or failing. */
    private static final long ALL_FETCHES_BYTES = QueueMemory.bytes();
    /** The memory for the pages of all partitions of a compacted topic, each of which has two. */
    private static final int PAGES_BYTES = (int)Math.min(16 << 20, ALL_FETCHES_BYTES);
    private static final int MIN_PAGE_BYTES = 16 << 10;

    @SuppressWarnings("ArrayRecordComponent")
    record Command(long sequence, long timeNs, byte[] bytes)
    {
    }

    private final Topic topic;
    private final Assignment assignment;
    private final Optional<Start> whenOvertaken;
    private final ErrorReports reports;
    private final Runnable wake;
    private final Queue<Command> commands = new ArrayDeque<>();
    private final boolean isCompacted;
    private PartitionCursor cursor;
    private Progress progress = Progress.WAITING;
    /** The lookup of the partition's end that shows whether the payload of the placeholders exists, or null. */
    private CompletableFuture<Long> cutCheck;
    /**
     * The pending lookup of the partition's end, or null. It is started when retention has deleted the next record and
     * the consumer is configured to skip to the end.
     */
    private CompletableFuture<Long> end;
    /** Whether the current poll only completes a batch, beyond the limit of its fetch. */
    private boolean isCompletingBatch;
    private long fetchedBytes;
    private long maxFetchedBytes;
    private long expandedBytes;
    /** The sequence and time of the last skipped command: a fragment, a marker or an aborted record. */
    private long skippedSequence;
    private long skippedTimeNs;
    /** The oldest retained sequence, if the feed has started there. */
    private long oldestSequence;

    PartitionFeed(
        final Topic topic, final Assignment assignment, final Optional<Start> whenOvertaken,
        final ErrorReports reports, final Runnable wake)
    {
        this.topic = topic;
        this.assignment = assignment;
        this.whenOvertaken = whenOvertaken;
        this.reports = reports;
        this.wake = wake;
        isCompacted = topic.isCompacted();
    }

    /** The buffered commands, oldest first. The caller removes a command when the offset moves past it. */
    Queue<Command> commands()
    {
        return commands;
    }

    /** The bytes that the last fetch has decompressed; 0 once those records are removed. */
    long expandedBytes()
    {
        return commands.isEmpty() ? 0 : expandedBytes;
    }

    /** The subscription to wait for; null if the feed would not read from it now. */
    Subscription awaited()
    {
        return commands.isEmpty() && end == null && cursor != null ? cursor.awaited() : null;
    }

    /** Whether a fetch may buffer commands even if nothing more arrives. */
    boolean isReady()
    {
        return commands.isEmpty() && progress != Progress.WAITING;
    }

    void restart()
    {
        commands.clear();
        end = null;
        subscribe(assignment.offset());
    }

    /** Refills the empty buffer. Throws {@link PartitionException} if the next command cannot be read. */
    void fetch(final int limit)
    {
        isCompletingBatch = false;
        fetchedBytes = 0;
        maxFetchedBytes = Math.min(MAX_FETCH_BYTES, ALL_FETCHES_BYTES / topic.known().logs().size());
        expandedBytes = 0;
        try
        {
            if (end != null)
            {
                skipToEnd();
            }
            else
            {
                read(limit);
            }
        }
        catch (final LogTruncatedException ex)
        {
            onTruncated(ex);
        }
        catch (final TombstonesRemovedException ex)
        {
            onTombstonesRemoved(ex);
        }
        catch (final PositionException ex)
        {
            onInvalid(ex);
        }
    }

    private void read(final int limit)
    {
        passSkipped();
        poll(limit);
        if (commands.isEmpty() && progress == Progress.MORE && cursor.isInBatch())
        {
            isCompletingBatch = true;
            poll(StoredBatch.MAX_RECORDS);
        }
        if (commands.isEmpty() && progress == Progress.WAITING)
        {
            onIdle();
        }
    }

    private void poll(final int limit)
    {
        final long from = cursor.nextSequence();
        // After a failure, there is nothing to continue with.
        progress = Progress.WAITING;
        try
        {
            progress = cursor.poll(limit);
        }
        finally
        {
            if (isCompacted && cursor.nextSequence() > from)
            {
                final Scan scan = assignment.scan();
                assignment.scan(scan.after(from, cursor.nextSequence(), cursor.tokenAfter(from, scan.tokenAt(from))));
            }
        }
        passSkipped();
    }

    /** Moves the offset past skipped and removed commands. No record may ever follow, and they are no lag. */
    private void passSkipped()
    {
        if (commands.isEmpty() && skippedSequence >= Math.max(1, assignment.nextSequence()))
        {
            assignment.advancePast(skippedSequence, skippedTimeNs);
        }
        if (commands.isEmpty() && cursor.isInPages() && cursor.nextSequence() > Math.max(1, assignment.nextSequence()))
        {
            assignment.advanceTo(cursor.nextSequence());
        }
    }

    private void onIdle()
    {
        if (cursor.isClosed())
        {
            throw new SynodException(Reason.CLOSED, "the client or node of " + topic + " was closed");
        }
        if (!cursor.isInBatch() || (cutCheck != null && !cutCheck.isDone()))
        {
            return;
        }
        if (cutCheck == null || cutCheck.isCompletedExceptionally() || cutCheck.join() < cursor.receivedLimit())
        {
            cutCheck = log().endSequence();
            final Future<?> unused = cutCheck.thenRun(wake);
        }
        else
        {
            cursor.onEnd(cutCheck.join());
            progress = commands.isEmpty() ? Progress.WAITING : Progress.MORE;
        }
    }

    @Override
    public boolean onRecord(
        final long sequence, final long timeNs, final DirectBuffer buffer, final int offset, final int length)
    {
        if (isFull())
        {
            return false;
        }
        commands.add(new Command(sequence, timeNs, Buffers.copy(buffer, offset, length)));
        fetchedBytes += length;
        expandedBytes += cursor.isInPages() ? length : 0;
        return true;
    }

    @Override
    public boolean onBatch(
        final long sequence, final long timeNs, final int count, final DirectBuffer buffer, final int offset,
        final int length)
    {
        if (isFull())
        {
            return false;
        }
        long next = sequence - count + 1;
        for (final byte[] record : StoredBatch.singleCommands(Buffers.copy(buffer, offset, length), count))
        {
            commands.add(new Command(next++, timeNs, record));
            fetchedBytes += record.length + OrderedLog.ATOMIC_COMMAND_OVERHEAD;
            expandedBytes += record.length + OrderedLog.ATOMIC_COMMAND_OVERHEAD;
        }
        return true;
    }

    private boolean isFull()
    {
        return (isCompletingBatch && !commands.isEmpty()) || fetchedBytes >= maxFetchedBytes;
    }

    @Override
    public void onSkipped(final long sequence, final long timeNs)
    {
        skippedSequence = sequence;
        skippedTimeNs = timeNs;
    }

    /** A record is not missed if retention had deleted its first fragment before the feed started. */
    @Override
    public boolean wantsLarge(final long sequence, final long timeNs, final LargeRecord stub)
    {
        return stub.firstSequence() >= oldestSequence;
    }

    private void onInvalid(final PositionException invalid)
    {
        final GroupOffset offset = assignment.offset();
        if (!offset.mayBeAhead() || offset.isForeignTo(log().logId()))
        {
            throw PartitionException.invalidOffset(topic, assignment, invalid);
        }
        reports.log(Level.WARNING, "a consumer of " + topic + " waits for record " + offset.sequence() + " of " +
            "partition " + assignment.partition() + ", which is beyond its end, and will skip the records before it",
            null);
        subscribe(offset, false);
    }

    private void onTruncated(final LogTruncatedException truncation)
    {
        if (!commands.isEmpty())
        {
            // The next fetch reports the truncation again, after the buffered commands are delivered.
            return;
        }
        if (assignment.nextSequence() == GroupKeys.BEGINNING)
        {
            subscribe(GroupOffset.of(LogPosition.UNKNOWN_LOG, truncation.firstSequence()));
            oldestSequence = truncation.firstSequence();
            reports.onStartTruncated("a consumer of partition " + assignment.partition() + " of " + topic, truncation);
            wake.run();
        }
        else if (whenOvertaken.isEmpty())
        {
            throw PartitionException.truncated(topic, assignment.partition(), truncation);
        }
        else if (whenOvertaken.get().kind() == Start.Kind.NOW)
        {
            askForEnd();
        }
        else
        {
            skipTo(truncation.firstSequence());
            oldestSequence = truncation.firstSequence();
        }
    }

    private void onTombstonesRemoved(final TombstonesRemovedException removal)
    {
        if (!commands.isEmpty())
        {
            return;
        }
        if (whenOvertaken.isEmpty())
        {
            throw PartitionException.tombstonesRemoved(topic, assignment.partition(), removal);
        }
        if (whenOvertaken.get().kind() == Start.Kind.NOW)
        {
            askForEnd();
            return;
        }
        reports.onOvertaken(1);
        reports.log(Level.WARNING, "a consumer of " + topic + " continues in partition " + assignment.partition() +
            ", although " + removal.getMessage(), null);
        assignment.countUnprocessed(0, 0, 1);
        assignment.scan(Scan.startingAt(assignment.nextSequence()));
        restart();
        wake.run();
    }

    private void askForEnd()
    {
        end = log().endSequence();
        final Future<?> unused = end.whenComplete((sequence, ex) -> wake.run());
    }

    private void skipToEnd()
    {
        final CompletableFuture<Long> lookup = end;
        if (!lookup.isDone())
        {
            return;
        }
        end = null;
        try
        {
            skipTo(lookup.join());
        }
        catch (final CompletionException ex)
        {
            if (!Causes.reasonOf(ex).isTransient())
            {
                throw Failures.of("find the end of partition " + assignment.partition() + " of " + topic, ex);
            }
        }
    }

    private void skipTo(final long sequence)
    {
        final long wanted = assignment.nextSequence();
        reports.onOvertaken(sequence - wanted);
        reports.log(Level.WARNING, "retention has overtaken a consumer of " + topic + ", which skips records " +
            wanted + " to " + (sequence - 1) + " of partition " + assignment.partition(), null);
        assignment.countUnprocessed(0, 0, sequence - wanted);
        assignment.advanceTo(sequence);
        restart();
        wake.run();
    }

    private void subscribe(final GroupOffset offset)
    {
        subscribe(offset, !offset.mayBeAhead() || offset.sequence() < PAUSE);
    }

    private void subscribe(final GroupOffset offset, final boolean isChecked)
    {
        close();
        cursor = new PartitionCursor(new Source(offset, isChecked), offset.sequence(), Isolation.COMMITTED, this);
        assignment.onSubscribed();
    }

    private OrderedLog log()
    {
        return topic.partitionLog(assignment.partition());
    }

    boolean isOpen()
    {
        return cursor != null;
    }

    void close()
    {
        final PartitionCursor ended = cursor;
        cursor = null;
        progress = Progress.WAITING;
        cutCheck = null;
        skippedSequence = 0;
        oldestSequence = 0;
        CloseHelper.close(ended);
    }

    /** Opens the journal and the pages at the offset, which shows whether a restore has replaced earlier records. */
    private final class Source implements PartitionSource
    {
        private final OrderedLog log = log();
        private final GroupOffset start;
        private final boolean isStartChecked;

        Source(final GroupOffset start, final boolean isStartChecked)
        {
            this.start = start;
            this.isStartChecked = isStartChecked;
        }

        @Override
        public Subscription subscribe(final long sequence, final CommandHandler handler)
        {
            return reports.watch(log.subscribe(Start.sequence(sequence), unwrapped(handler)));
        }

        @Override
        public Subscription resume(final long sequence, final CommandHandler handler)
        {
            if (sequence != start.sequence())
            {
                return reports.watch(
                    log.subscribe(Start.position(assignment.offset().position()), unwrapped(handler)));
            }
            return isStartChecked ?
                reports.watch(log.subscribe(Start.position(start.position()), unwrapped(handler))) :
                subscribe(sequence, handler);
        }

        private CommandHandler unwrapped(final CommandHandler handler)
        {
            final boolean isTarget = AtomicAppender.isTarget(topic.known().info().options());
            return isTarget ? AtomicAppender.unwrap(log, handler) : handler;
        }

        @Override
        public boolean isCompacted()
        {
            return isCompacted;
        }

        @Override
        public CompactedReader openPages(final long sequence, final long limitSequence, final CommandHandler handler)
        {
            final GroupOffset offset = assignment.offset();
            final KnownPartitions known = topic.known();
            final int pageBytes = Math.max(
                MIN_PAGE_BYTES, Math.min(CompactedReader.MAX_PAGE_BYTES, PAGES_BYTES / 2 / known.logs().size()));
            final CompactedReader.Settings settings = new CompactedReader.Settings(
                pageBytes, () -> Compaction.isStrict(known.info().options()), this::hasMemory, known.clock(), false);
            final CompactedReader pages = new CompactedReader(
                log, settings, offset.sequence(), limitSequence, assignment.scan().tokenAt(offset.sequence()), handler);
            pages.verify(offset.position());
            return pages;
        }
    }
}
