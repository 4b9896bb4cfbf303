// SPDX-License-Identifier: Apache-2.0
package io.synod.jdbc;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.synod.LogPosition;
import io.synod.OrderedLog;
import io.synod.PositionException;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.jdbc.OffsetTable.Move;

/**
 * Builds the error that stops a sink when a stored offset does not belong to its log. Restoring a backup or recreating
 * a topic affects many partitions. So this class checks all partitions, and the error contains one SQL statement that
 * repairs all their offsets.
 */
final class InvalidOffsets
{
    private InvalidOffsets()
    {
    }

    static SinkException explain(
        final SinkSettings<?> settings, final Source<?> source, final OffsetTable offsets, final Move found,
        final PositionException cause) throws SQLException
    {
        final List<Move> moves = new ArrayList<>(List.of(found));
        final long startNs = System.nanoTime();
        for (final Map.Entry<Integer, Offset> row : new TreeMap<>(offsets.readAll()).entrySet())
        {
            final int partition = row.getKey();
            final boolean hasTime = System.nanoTime() - startNs < 6 * Positions.TIMEOUT.toNanos();
            if (hasTime && partition != found.partition() && partition < source.partitions() &&
                !settings.isChosenStart(row.getValue()))
            {
                addIfInvalid(moves, source.log(partition), partition, row.getValue());
            }
        }
        final boolean mayRepeat = moves.stream().anyMatch(move -> move.from().lastTimeNs() == LogPosition.UNKNOWN_TIME);
        final long sequence = found.from().nextSequence();
        return new SinkException(Reason.CLUSTER_REPLACED, settings + " cannot write " +
            source.nameOf(found.partition(), sequence) + ": its offset " + cause.problem() + ". " +
            (moves.size() > 1 ? moves.size() + " partitions are affected. " : "") +
            "The database may have rows for records that the log no longer has. " +
            (mayRepeat ? "An offset without a time goes back to the first record, which may repeat records. " : "") +
            "To continue without skipping a record, start the sink again after you run: " + offsets.sqlToMove(moves),
            found.partition(), sequence, cause);
    }

    /**
     * If the offset is invalid, adds the move that repairs it to {@code moves}. A partition that cannot be checked now
     * is left out; the sink reports it when it reads that partition.
     */
    private static void addIfInvalid(
        final List<Move> moves, final OrderedLog log, final int partition, final Offset offset)
    {
        try
        {
            try
            {
                Positions.check(log, offset, Positions.TIMEOUT.toNanos());
            }
            catch (final PositionException ex)
            {
                moves.add(new Move(partition, offset, Positions.of(log, ex.resumeAt())));
            }
        }
        catch (final SynodException | InterruptedException ex)
        {
            SinkTask.LOGGER.log(System.Logger.Level.WARNING, "cannot check the offset of " + log + ": " + ex);
        }
    }
}
