// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.lang.System.Logger.Level;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Future;
import java.util.function.Function;

import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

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
import io.synod.support.Causes;
import io.synod.topics.compaction.CompactedReader;
import io.synod.topics.compaction.Compaction;
import io.synod.topics.compaction.Scan;
import io.synod.topics.compaction.TombstonesRemovedException;
import io.synod.topics.format.FragmentReader;
import io.synod.topics.format.GroupKeys;
import io.synod.topics.format.GroupOffset;
import io.synod.topics.format.LargeRecord;
import io.synod.topics.format.Placeholders;
import io.synod.topics.format.StoredBatch;
import io.synod.topics.transactional.IsolatedSubscription;

/**
 * Reads the commands of one assigned partition for its {@link PartitionReader}, starting at the assignment's offset.
 * Commands stay buffered until the offset moves past them.
 */
final class PartitionFeed implements CommandHandler
{
    /** No log reaches this sequence, so a seek to it or beyond is meant to pause the partition. */
    private static final long PAUSE = 1L << 56;
    /** A fetch stops once it has read this many bytes. It checks after every {@link #FETCH_STEP} commands. */
    private static final long MAX_FETCH_BYTES = 4 << 20;
    private static final int FETCH_STEP = 16;
    /** The memory for the pages of all partitions of a compacted topic, each of which has two. */
    private static final int PAGES_BYTES = 16 << 20;
    private static final int MIN_PAGE_BYTES = 16 << 10;

    /** For the payload of a {@link StoredBatch}, {@code batchRecords} is how many of its last records are wanted. */
    @SuppressWarnings("ArrayRecordComponent")
    record Command(long sequence, long timeNs, byte[] bytes, int batchRecords)
    {
        Command(final long sequence, final long timeNs, final byte[] bytes)
        {
            this(sequence, timeNs, bytes, 0);
        }
    }

    private final Topic topic;
    private final Assignment assignment;
    private final Optional<Start> whenOvertaken;
    private final ErrorReports reports;
    private final Runnable wake;
    private final Queue<Command> commands = new ArrayDeque<>();
    /**
     * The commands from the stub of a {@link LargeRecord} on, which wait until its fragments are read; or from the
     * payload of a {@link StoredBatch} on, which wait until there is memory for its records.
     */
    private final Queue<Command> waiting = new ArrayDeque<>();
    private final boolean isCompacted;
    private Subscription subscription;
    /** The same as the subscription while the feed reads records that the journal no longer has; otherwise null. */
    private CompactedReader pages;
    private Placeholders placeholders = new Placeholders();
    /** The lookup of the partition's end that shows whether the payload of the placeholders exists, or null. */
    private CompletableFuture<Long> cutCheck;
    /** Not null while commands are waiting for fragments. */
    private FragmentReader fragments;
    /**
     * The pending lookup of the partition's end, or null. It is started when retention has deleted the next record and
     * the consumer is configured to skip to the end.
     */
    private CompletableFuture<Long> end;
    private long fetchedBytes;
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
        if (!commands.isEmpty() || end != null)
        {
            return null;
        }
        return fragments == null ? subscription : fragments.subscription();
    }

    /** Whether a fetch would buffer commands even if nothing more arrives. */
    boolean isReady()
    {
        return commands.isEmpty() && !waiting.isEmpty() && fragments == null && end == null;
    }

    void restart()
    {
        commands.clear();
        end = null;
        subscribe(assignment.offset());
    }

    /** Throws {@link PartitionException} if the next command cannot be read. */
    void fetch(final int limit)
    {
        expandedBytes = 0;
        try
        {
            admitWaiting();
            if (end != null)
            {
                skipToEnd();
            }
            else if (fragments != null)
            {
                readLargeRecord();
            }
            else if (pages != null)
            {
                readPages(limit);
            }
            else if (waiting.isEmpty() && read(limit) == 0)
            {
                onIdle();
            }
            admitWaiting();
            if (commands.isEmpty() && waiting.isEmpty() && skippedSequence > 0 &&
                skippedSequence >= assignment.nextSequence())
            {
                // No record may ever follow the skipped commands, and the lag must not count them.
                assignment.advancePast(skippedSequence, skippedTimeNs);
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

    private int read(final int limit)
    {
        final long from = subscription.nextSequence();
        try
        {
            return poll(limit);
        }
        finally
        {
            if (isCompacted)
            {
                final Scan scan = assignment.scan();
                final long next = subscription.nextSequence();
                assignment.scan(
                    pages == null ? scan.afterJournal(from, next) : scan.after(from, next, pages.cleanThrough()));
            }
        }
    }

    /** Reads commands up to a byte limit. On an embedded member, one poll could otherwise load a whole backlog. */
    private int poll(final int limit)
    {
        fetchedBytes = 0;
        int total = 0;
        int step = FETCH_STEP;
        int count = step;
        while (count == step && (total < limit || hasOnlyPlaceholders()) && fetchedBytes < MAX_FETCH_BYTES)
        {
            step = total < limit ? Math.min(FETCH_STEP, limit - total) : FETCH_STEP;
            count = subscription.poll(step);
            total += count;
        }
        return total;
    }

    private void readPages(final int limit)
    {
        if (read(limit) > 0)
        {
            return;
        }
        if (pages.nextSequence() > Math.max(1, assignment.nextSequence()))
        {
            // No record may ever follow the removed ones, and the lag must not count them.
            assignment.advanceTo(pages.nextSequence());
        }
        if (pages.isDone())
        {
            subscribe(assignment.offset());
            wake.run();
        }
    }

    /** Continues at the offset, because all that is buffered beyond it may lack its other commands. */
    private void openPages(final LogTruncatedException truncation)
    {
        close();
        final GroupOffset offset = assignment.offset();
        final KnownPartitions known = topic.known();
        final int pageBytes = Math.min(CompactedReader.MAX_PAGE_BYTES, PAGES_BYTES / 2 / known.logs().size());
        pages = new CompactedReader(log(), new CompactedReader.Settings(Math.max(MIN_PAGE_BYTES, pageBytes),
            () -> Compaction.isStrict(known.info().options()), () -> true, known.clock(), false), offset.sequence(),
            truncation.firstSequence(), assignment.scan().tokenAt(offset.sequence()), this::onCompacted);
        pages.verify(offset.position());
        subscription = pages;
        wake.run();
    }

    private void onCompacted(
        final long sequence, final long timeNs, final long sessionId, final DirectBuffer buffer, final int offset,
        final int length)
    {
        final byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        commands.add(new Command(sequence, timeNs, bytes));
        fetchedBytes += length;
        expandedBytes += length;
    }

    private boolean hasOnlyPlaceholders()
    {
        return placeholders.count() > 0 && commands.isEmpty() && waiting.isEmpty();
    }

    private void onIdle()
    {
        if (subscription.isClosed())
        {
            throw new SynodException(Reason.CLOSED, "the client or node of " + topic + " was closed");
        }
        if (placeholders.count() == 0 || (cutCheck != null && !cutCheck.isDone()))
        {
            return;
        }
        if (cutCheck == null || cutCheck.isCompletedExceptionally() ||
            cutCheck.join() < placeholders.first() + placeholders.count())
        {
            cutCheck = log().endSequence();
            final Future<?> unused = cutCheck.thenRun(wake);
        }
        else if (placeholders.areCutOffBy(cutCheck.join()))
        {
            addOrphans(placeholders.count());
        }
    }

    @Override
    public void onCommand(
        final long sequence, final long timeNs, final long sessionId, final DirectBuffer buffer, final int offset,
        final int length)
    {
        fetchedBytes += length;
        addOrphans(placeholders.orphansBefore(sequence, timeNs, buffer, offset, length));
        if (StoredBatch.isPlaceholder(length))
        {
            placeholders.add(sequence, timeNs);
            return;
        }
        if (LargeRecord.isFragment(buffer, offset, length) || IsolatedSubscription.isHidden(buffer, offset, length))
        {
            skippedSequence = sequence;
            skippedTimeNs = timeNs;
        }
        else
        {
            final byte[] bytes = new byte[length];
            buffer.getBytes(offset, bytes);
            final int batchRecords =
                placeholders.isCompletedBy(sequence, buffer, offset, length) ? placeholders.count() + 1 : 0;
            final boolean isReady =
                waiting.isEmpty() && batchRecords == 0 && LargeRecord.ofStub(sequence, buffer, offset, length) == null;
            (isReady ? commands : waiting).add(new Command(sequence, timeNs, bytes, batchRecords));
        }
        placeholders.onTaken(sequence);
    }

    /** Passes empty commands on as they are, so that the reader reports them as undecodable. */
    private void addOrphans(final int count)
    {
        for (int index = 0; index < count; index++)
        {
            (waiting.isEmpty() ? commands : waiting)
                .add(new Command(placeholders.removeOrphan(), placeholders.timeNs(), new byte[0]));
        }
    }

    /** Buffers the waiting commands up to the next stub, and subscribes to that stub's fragments. */
    private void admitWaiting()
    {
        while (fragments == null && !waiting.isEmpty() && expandedBytes < MAX_FETCH_BYTES)
        {
            final Command next = waiting.peek();
            final LargeRecord large =
                LargeRecord.ofStub(next.sequence, new UnsafeBuffer(next.bytes), 0, next.bytes.length);
            if (next.batchRecords > 0)
            {
                expand(next);
                waiting.remove();
            }
            else if (large == null)
            {
                commands.add(waiting.remove());
            }
            else if (large.firstSequence() < oldestSequence)
            {
                // Retention had deleted this record before the feed started.
                waiting.remove();
            }
            else
            {
                fragments = new FragmentReader(log(), large, next.sequence);
            }
        }
    }

    private void expand(final Command payload)
    {
        long sequence = payload.sequence - payload.batchRecords;
        for (final byte[] record : StoredBatch.singleCommands(payload.bytes, payload.batchRecords))
        {
            commands.add(new Command(++sequence, payload.timeNs, record));
            expandedBytes += record.length + OrderedLog.ATOMIC_COMMAND_OVERHEAD;
        }
    }

    private void readLargeRecord()
    {
        final Command stub = waiting.peek();
        final byte[] bytes;
        try
        {
            bytes = fragments.poll();
        }
        catch (final LogTruncatedException ex)
        {
            throw new LogTruncatedException(stub.sequence, Math.max(stub.sequence + 1, ex.firstSequence()));
        }
        if (bytes != null)
        {
            fragments.close();
            fragments = null;
            waiting.remove();
            commands.add(new Command(stub.sequence, stub.timeNs, bytes));
        }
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
        admitWaiting();
        if (!commands.isEmpty())
        {
            // The next fetch reports the truncation again, after the buffered commands are delivered.
            return;
        }
        if (isCompacted && pages == null)
        {
            openPages(truncation);
        }
        else if (assignment.nextSequence() == GroupKeys.BEGINNING)
        {
            subscribe(GroupOffset.of(LogPosition.UNKNOWN_LOG, truncation.firstSequence()));
            oldestSequence = truncation.firstSequence();
            wake.run();
        }
        else if (whenOvertaken.isEmpty())
        {
            throw PartitionException.truncated(topic, assignment.partition(),
                placeholders.count() == 0 || !waiting.isEmpty() ? truncation :
                new LogTruncatedException(placeholders.first(), truncation.firstSequence()));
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
                throw Futures.failure("find the end of partition " + assignment.partition() + " of " + topic, ex);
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

    @SuppressWarnings("deprecation") // An application's older OrderedLog would ignore the position of a Start.
    private void subscribe(final GroupOffset offset, final boolean isChecked)
    {
        close();
        final OrderedLog log = log();
        final boolean isTarget = AtomicAppender.isTarget(topic.known().info().options());
        final Function<CommandHandler, Subscription> open = handler -> isChecked ?
            log.subscribe(offset.position(), handler) : log.subscribe(offset.sequence(), handler);
        subscription = isTarget ?
            open.apply(AtomicAppender.unwrap(log, this)) : IsolatedSubscription.committed(open, log::subscribe, this);
        assignment.onSubscribed();
    }

    private OrderedLog log()
    {
        return topic.partitionLog(assignment.partition());
    }

    boolean isOpen()
    {
        return subscription != null;
    }

    void close()
    {
        final List<AutoCloseable> ended = Arrays.asList(subscription, fragments);
        subscription = null;
        pages = null;
        fragments = null;
        waiting.clear();
        placeholders = new Placeholders();
        cutCheck = null;
        skippedSequence = 0;
        oldestSequence = 0;
        CloseHelper.closeAll(ended);
    }
}
