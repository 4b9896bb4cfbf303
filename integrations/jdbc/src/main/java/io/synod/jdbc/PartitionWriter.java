// SPDX-License-Identifier: Apache-2.0
package io.synod.jdbc;

import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.sql.SQLTransientException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

import io.synod.PositionException;
import io.synod.failure.Reason;
import io.synod.jdbc.OffsetTable.Move;
import io.synod.jdbc.Source.Item;

/**
 * Writes the records of one partition into the database, one transaction per batch. The database is the only authority
 * on the offset. Whenever the writer is unsure of the offset, it reads the offset again, and discards its pending
 * records if the offset has moved.
 */
final class PartitionWriter<R>
{
    private static final Duration STANDBY_CHECK = Duration.ofSeconds(1);

    private final int partition;
    private final SinkSettings<R> settings;
    private final Source<R> source;
    private final OffsetTable offsets;
    private final Progress progress;
    /** The records that were read but not written, starting at the offset. */
    private final List<Item<R>> pending = new ArrayList<>();
    private final Backoff backoff = new Backoff();
    private final Fence fence;
    /** The offset as last read or committed; null before the first read. */
    private Offset offset;
    private boolean isOffsetCertain;
    /** Whether another instance has moved the offset. This writer then waits until the offset stops moving. */
    private boolean isStandingBy;
    private boolean isReading;
    /** Whether the source is positioned right after the pending records. */
    private boolean isSourcePositioned;
    /** The log has nothing before this sequence. */
    private long firstSequence;
    /** Up to this sequence, an offset other than the oldest may miss tombstones. It holds until the offset moves. */
    private long staleThrough;
    /** Why the offset is not a valid position in the log, or null. */
    private PositionException invalid;
    /** The maximum batch size. It is halved after a failure, to isolate a bad record, and doubled after a success. */
    private int batchLimit;
    private int failedAttempts;
    /** Why the first pending record will be skipped, or null. */
    private SinkException skipCause;

    PartitionWriter(
        final int partition, final SinkSettings<R> settings, final Source<R> source, final OffsetTable offsets,
        final Progress progress)
    {
        this.partition = partition;
        this.settings = settings;
        this.source = source;
        this.offsets = offsets;
        this.progress = progress;
        batchLimit = settings.batchSize();
        fence = new Fence(partition, settings, offsets);
    }

    int partition()
    {
        return partition;
    }

    Fence fence()
    {
        return fence;
    }

    /** Pauses reading until all pending records are written, which bounds the memory. */
    void pauseOrResume()
    {
        if (!isOffsetCertain || !pending.isEmpty())
        {
            if (isReading)
            {
                source.pause(partition);
            }
            isReading = false;
        }
        else if (!isReading || !isSourcePositioned)
        {
            if (offset.isStart() || settings.isChosenStart(offset))
            {
                source.seek(partition, source.sequenceOf(offset));
            }
            else
            {
                source.seek(partition, offset.position());
            }
            isReading = true;
            isSourcePositioned = true;
        }
    }

    int add(final Item<R> item)
    {
        pending.add(item);
        return pending.size();
    }

    /**
     * Called when retention has deleted the next record. Another instance may have written it already, so the offset is
     * read again. The sink has missed records only if that offset is still before the log's start.
     */
    void onTruncated(final long newFirstSequence)
    {
        firstSequence = newFirstSequence;
        isSourcePositioned = false;
        isOffsetCertain = false;
    }

    /** Like {@link #onTruncated}, if compaction has removed tombstones that the database may need. */
    void onTombstonesRemoved(final long sequence)
    {
        staleThrough = sequence;
        isSourcePositioned = false;
        isOffsetCertain = false;
    }

    /**
     * Called when the offset is not a valid position in the log. The offset in the database may have moved meanwhile,
     * so it is read again. The sink stops only if it has not moved.
     */
    void onInvalid(final PositionException cause)
    {
        invalid = cause;
        isSourcePositioned = false;
        isOffsetCertain = false;
    }

    /**
     * Compares the offset with the result of the periodic read from the database; {@code stored} is null if the row is
     * missing. The two can differ because a database failover may move an offset back.
     */
    void onStored(final Offset stored)
    {
        if (isOffsetCertain && !offset.isAt(stored))
        {
            isOffsetCertain = false;
        }
    }

    boolean hasPending()
    {
        return !pending.isEmpty();
    }

    /**
     * Writes the pending records, or as many as it can now.
     *
     * @return whether the database works: a batch was committed, or the offset was read and nothing is pending.
     * @throws SQLException if the database fails for a reason other than the records.
     */
    boolean write() throws SQLException
    {
        boolean isUsable = false;
        if (!isOffsetCertain && backoff.isOver())
        {
            load();
            isUsable = pending.isEmpty();
        }
        while (isOffsetCertain && !pending.isEmpty() && backoff.isOver() && !progress.isClosing)
        {
            isUsable |= writeBatch();
        }
        return isUsable;
    }

    private void load() throws SQLException
    {
        final Offset stored = offsets.read(partition);
        if (stored.isAt(offset))
        {
            isStandingBy = false;
        }
        else
        {
            pending.clear();
            isSourcePositioned = false;
            moveTo(stored);
        }
        if (isStandingBy)
        {
            backoff.begin(STANDBY_CHECK);
            return;
        }
        if (invalid != null)
        {
            final Move move = new Move(partition, stored, Positions.of(source.log(partition), invalid.resumeAt()));
            throw InvalidOffsets.explain(settings, source, offsets, move, invalid);
        }
        isOffsetCertain = true;
        final long next = source.sequenceOf(stored);
        if (pending.isEmpty() && next != Offset.OLDEST && next < firstSequence)
        {
            throw failure(Reason.TRUNCATED, next, "retention has deleted all records before " +
                firstSequence + ". To accept the loss, run: " + sqlToMove(stored, firstSequence), null);
        }
        if (pending.isEmpty() && stored.nextSequence() > 1 && stored.nextSequence() <= staleThrough)
        {
            throw failure(Reason.TRUNCATED, stored.nextSequence(), "compaction has removed tombstones, so the " +
                "database may keep deleted keys. Delete what the sink has written from this partition, and run: " +
                sqlToMove(stored, Offset.OLDEST), null);
        }
    }

    private void moveTo(final Offset newOffset)
    {
        offset = newOffset;
        failedAttempts = 0;
        skipCause = null;
        invalid = null;
        staleThrough = 0;
        backoff.reset();
        fence.onUnlocked();
        source.onOffset(partition, offset.nextSequence());
        progress.onOffset(partition, offset);
    }

    /** Returns whether the batch was committed. */
    private boolean writeBatch() throws SQLException
    {
        if (skipCause == null && pending.get(0).undecodable() != null)
        {
            giveUp(Reason.UNDECODABLE, "it cannot be decoded", pending.get(0).undecodable().getCause());
        }
        final List<Item<R>> items = skipCause != null ? List.of() :
            pending.stream().limit(batchLimit).takeWhile(item -> item.undecodable() == null).toList();
        final List<R> records = items.stream().map(Item::record).filter(Objects::nonNull).toList();
        final int count = Math.max(1, items.size());
        final Item<R> last = pending.get(count - 1);
        final Offset next = new Offset(source.log(partition).logId(), last.sequence() + 1, last.timeNs());
        isOffsetCertain = false;
        final long startNs = System.nanoTime();
        if (!begin(next))
        {
            return false;
        }
        try
        {
            callHandler(records);
            offsets.commit(partition, next);
        }
        catch (final Exception ex)
        {
            onFailure(count, next, ex);
            return false;
        }
        if (skipCause != null)
        {
            SinkTask.LOGGER.log(Level.WARNING, settings + " has skipped " + source.nameOf(partition, last.sequence()),
                skipCause.getCause());
        }
        progress.consecutiveSkips = records.isEmpty() ? progress.consecutiveSkips + (skipCause == null ? 0 : 1) : 0;
        isOffsetCertain = true;
        pending.subList(0, count).clear();
        batchLimit = (int)Math.min(settings.batchSize(), 2L * batchLimit);
        fence.onCommitted(System.nanoTime() - startNs);
        moveTo(next);
        return true;
    }

    private boolean begin(final Offset next) throws SQLException
    {
        final OffsetTable.Claim claim = offsets.begin(partition, offset, next);
        if (claim == OffsetTable.Claim.LOCKED)
        {
            progress.obstacle = new SQLTransientException("another session has locked the offset of " + settings);
            fence.onLocked(offset);
        }
        else
        {
            fence.onUnlocked();
        }
        isStandingBy = claim == OffsetTable.Claim.MOVED;
        return claim == OffsetTable.Claim.WON;
    }

    private void callHandler(final List<R> records) throws Exception
    {
        try
        {
            if (skipCause != null)
            {
                final Optional<R> record = Optional.ofNullable(pending.get(0).record());
                settings.skipHandler().onSkip(offsets.forHandler(), record, skipCause);
            }
            else if (!records.isEmpty())
            {
                settings.handler().write(offsets.forHandler(), records);
            }
        }
        finally
        {
            // Clear the interrupt flag. Drivers and pools refuse to work on an interrupted thread.
            Thread.interrupted();
        }
    }

    private void onFailure(final int count, final Offset next, final Exception cause) throws SQLException
    {
        batchLimit = Math.max(1, count / 2);
        final boolean isRolledBack = offsets.tryRollback();
        if (isRolledBack && offsets.wasCommitted(partition, next))
        {
            final long sequence = pending.get(0).sequence();
            throw failure(Reason.REJECTED, sequence, "a statement of the handler committed the offset, and then the " +
                "handler failed (" + cause + "). Remove that statement, delete what the handler has written for " +
                "records " + sequence + " to " + (next.nextSequence() - 1) + ", and run: " +
                offsets.sqlToMove(List.of(new Move(partition, next, offset))), cause);
        }
        if (!isRolledBack || SqlFailures.isTransient(cause))
        {
            throw new SQLTransientException(cause.toString(), cause);
        }
        isOffsetCertain = true;
        if (skipCause != null)
        {
            throw failure(Reason.REJECTED, skipCause.sequence(), "the skip handler failed: " + cause, cause);
        }
        if (count == 1 && ++failedAttempts < settings.attempts())
        {
            backoff.begin();
        }
        else if (count == 1)
        {
            giveUp(Reason.REJECTED, "its handler failed " + failedAttempts + " times", cause);
        }
    }

    private void giveUp(final Reason reason, final String why, final Throwable cause)
    {
        final long sequence = pending.get(0).sequence();
        final String problem = why + " (" + cause + ")";
        if (SqlFailures.isImplicitCommit(cause))
        {
            throw failure(reason, sequence, problem + ". A handler must not run DDL, or any other statement that " +
                "commits the transaction. Run it before the sink starts, or on another connection", cause);
        }
        if (SqlFailures.affectsAllRecords(cause))
        {
            throw failure(reason, sequence, problem + ". Fix the statement, the schema or the privileges", cause);
        }
        if (settings.skipHandler() == null)
        {
            throw failure(reason, sequence, problem + ". Fix the cause and start the sink again. To skip the record, " +
                "use skipFailedRecords, or run: " + sqlToMove(offset, sequence + 1), cause);
        }
        if (progress.consecutiveSkips >= settings.maxConsecutiveSkips())
        {
            throw failure(reason, sequence, problem + ". The sink has skipped the last " + progress.consecutiveSkips +
                " records, so the cause is probably in the handler, the codec or the schema. Fix it and start the " +
                "sink again, or raise maxConsecutiveSkips", cause);
        }
        skipCause = failure(reason, sequence, problem, cause);
    }

    private SinkException failure(final Reason reason, final long sequence, final String why, final Throwable cause)
    {
        return new SinkException(reason, settings + " cannot write " + source.nameOf(partition, sequence) + ": " + why,
            partition, sequence, cause);
    }

    private String sqlToMove(final Offset from, final long nextSequence)
    {
        return offsets.sqlToMove(
            List.of(new Move(partition, from, Positions.before(source.log(partition), nextSequence))));
    }
}
