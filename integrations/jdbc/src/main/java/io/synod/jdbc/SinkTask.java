// SPDX-License-Identifier: Apache-2.0
package io.synod.jdbc;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;

import io.synod.PositionException;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.support.ListenerLoop;

/**
 * The work of a sink's thread: each poll reads the available records, and lets each {@link PartitionWriter} write its
 * share. The task keeps polling while the database is failing. A topic's consumer thus stays in its group, and can be
 * assigned the partitions of a stalled instance.
 */
final class SinkTask<R> implements Source.Receiver<R>, ListenerLoop.Task
{
    static final Logger LOGGER = System.getLogger("io.synod");

    private static final Duration IDLE_WAIT = Duration.ofMillis(50);
    private static final Duration REFRESH_INTERVAL = Duration.ofSeconds(1);
    private static final long MAX_BYTES = 16 << 20;
    /** The maximum number of records per poll. It is small, because the byte limit is checked only between polls. */
    private static final int POLL_LIMIT = 64;

    private final SinkSettings<R> settings;
    private final Source<R> source;
    private final OffsetTable offsets;
    private final Progress progress;
    /** The writers by partition, in the order in which they run. */
    private final Map<Integer, PartitionWriter<R>> writers = new LinkedHashMap<>();
    private final Backoff backoff = new Backoff();
    private final Backoff untilRefresh = new Backoff();
    /** The number of partitions whose rows have been created. */
    private int rows;
    /** The largest number of records that any partition has received in the current {@link #read}. */
    private int maxPending;
    /**
     * Whether the last failure was a timeout. The handler may have been waiting for rows that a stalled instance has
     * locked. If so, that instance's session must be terminated before the next attempt.
     */
    private boolean hasTimedOut;
    /** Whether the cluster was replaced, and the source has not been reopened yet. */
    private boolean isReplaced;

    SinkTask(final SinkSettings<R> settings, final Source<R> source, final OffsetTable offsets, final Progress progress)
    {
        this.settings = settings;
        this.source = source;
        this.offsets = offsets;
        this.progress = progress;
    }

    void open() throws SQLException, InterruptedException
    {
        rows = offsets.create(source);
        addRows();
        source.open(this);
    }

    /**
     * Creates the offset rows for partitions that were added to the topic. Such a partition starts at its first record,
     * regardless of the sink's start position.
     */
    private void addRows() throws SQLException
    {
        while (rows < source.partitions())
        {
            offsets.add(rows, Positions.before(source.log(rows), 1));
            rows++;
        }
    }

    @Override
    public boolean isClosing()
    {
        return progress.isClosing;
    }

    /** Ignores the limit, because the batch size decides how much is read. */
    @Override
    public int poll(final int limit) throws SQLException, InterruptedException
    {
        try
        {
            if (isReplaced)
            {
                reopen();
            }
            if (backoff.isOver())
            {
                write();
            }
            read();
        }
        catch (final SinkException ex)
        {
            throw ex;
        }
        catch (final SynodException ex)
        {
            onLogFailure(ex);
        }
        return maxPending;
    }

    private void onLogFailure(final SynodException cause)
    {
        if (cause.reason() == Reason.NO_SUCH_LOG)
        {
            throw new SynodException(Reason.NO_SUCH_LOG, settings + " has lost its log: " + cause.getMessage() +
                ". Once the log or topic exists again, open it and start a new sink. That reports the SQL statement " +
                "that moves the offsets to the new log", cause);
        }
        if (cause.reason() != Reason.CLUSTER_REPLACED && !cause.reason().isTransient())
        {
            throw cause;
        }
        isReplaced |= cause.reason() == Reason.CLUSTER_REPLACED;
        if (isReplaced && source.needsLookup() && settings.logs() == null)
        {
            throw new SynodException(Reason.CLUSTER_REPLACED, settings + " has lost its log, because the members now " +
                "belong to a new cluster, perhaps restored from a backup. Open the log or topic again and start a " +
                "new sink, which checks its offsets. With SinkBuilder.reopenFrom, a sink does that itself", cause);
        }
        progress.obstacle = cause;
        LOGGER.log(Level.WARNING, settings + " reads its log again after: " + cause.getMessage());
        LockSupport.parkNanos(IDLE_WAIT.toNanos());
    }

    /** Starts over in a restored cluster. The new writers check their offsets, as they do at startup. */
    private void reopen() throws InterruptedException
    {
        source.close();
        writers.clear();
        if (source.needsLookup())
        {
            source.reopen(settings.logs());
        }
        source.open(this);
        isReplaced = false;
    }

    private void read() throws InterruptedException
    {
        writers.values().forEach(PartitionWriter::pauseOrResume);
        maxPending = 0;
        final long startBytes = source.bytesRead();
        Duration wait = IDLE_WAIT;
        while (maxPending < settings.batchSize() && source.bytesRead() - startBytes < MAX_BYTES &&
            !progress.isClosing &&
            source.poll(Math.min(POLL_LIMIT, settings.batchSize() - maxPending), wait) > 0)
        {
            wait = Duration.ZERO;
        }
    }

    /** Reads all offsets again. This detects that the database has lost writes, even if no new records arrive. */
    private void refresh() throws SQLException
    {
        final Map<Integer, Offset> stored = offsets.readAll();
        for (int partition = 0; partition < source.partitions(); partition++)
        {
            progress.onOffset(partition, stored.get(partition));
        }
        writers.values().forEach(writer -> writer.onStored(stored.get(writer.partition())));
        untilRefresh.begin(REFRESH_INTERVAL);
        if (writers.values().stream().noneMatch(PartitionWriter::hasPending))
        {
            onUsable();
        }
    }

    private void onUsable()
    {
        backoff.reset();
        progress.obstacle = null;
    }

    private void write() throws SQLException
    {
        try
        {
            addRows();
            if (untilRefresh.isOver())
            {
                refresh();
            }
        }
        catch (final SQLException ex)
        {
            retryLater(ex);
            return;
        }
        for (final PartitionWriter<R> writer : List.copyOf(writers.values()))
        {
            try
            {
                if (hasTimedOut && isAnyOffsetLocked())
                {
                    return;
                }
                hasTimedOut = false;
                if (writer.write())
                {
                    onUsable();
                }
            }
            catch (final SQLException ex)
            {
                retryLater(ex);
                hasTimedOut = SqlFailures.isTimeout(ex);
                // Move this writer to the end, so that a partition that keeps failing does not starve the others.
                writers.remove(writer.partition());
                writers.put(writer.partition(), writer);
                return;
            }
        }
    }

    private boolean isAnyOffsetLocked() throws SQLException
    {
        boolean isAnyLocked = false;
        for (final PartitionWriter<R> writer : writers.values())
        {
            isAnyLocked |= !progress.isClosing && writer.fence().probe();
        }
        return isAnyLocked;
    }

    private void retryLater(final SQLException cause) throws SQLException
    {
        if (!offsets.isTransient(cause))
        {
            throw cause;
        }
        // Reconnecting also moves away from a server that has become a read-only replica.
        offsets.disconnect();
        untilRefresh.begin(Duration.ZERO);
        progress.obstacle = cause;
        LOGGER.log(Level.WARNING, settings + " tries again in " + backoff.begin().toMillis() + " ms: " + cause);
    }

    @Override
    public void onAssigned(final int partition)
    {
        writers.put(partition, new PartitionWriter<>(partition, settings, source, offsets, progress));
    }

    @Override
    public void onRevoked(final int partition)
    {
        writers.remove(partition);
    }

    @Override
    public void onItem(final int partition, final Source.Item<R> item)
    {
        maxPending = Math.max(maxPending, writers.get(partition).add(item));
    }

    @Override
    public void onTruncated(final int partition, final long firstSequence)
    {
        writers.get(partition).onTruncated(firstSequence);
    }

    @Override
    public void onTombstonesRemoved(final int partition, final long sequence)
    {
        writers.get(partition).onTombstonesRemoved(sequence);
    }

    @Override
    public void onInvalid(final int partition, final PositionException cause)
    {
        writers.get(partition).onInvalid(cause);
    }

    @Override
    public void onError(final Throwable failure)
    {
        if (failure != null)
        {
            LOGGER.log(Level.ERROR, settings + " has stopped", failure);
        }
    }

    @Override
    public void onStopped()
    {
        progress.onStopped();
    }

    @Override
    public void release()
    {
        offsets.disconnect();
        source.close();
    }
}
