// SPDX-License-Identifier: Apache-2.0
package io.synod.jdbc;

import java.lang.System.Logger.Level;
import java.sql.SQLException;

/**
 * Lets this instance of a sink take over a partition from another instance that has stalled in a transaction. The
 * stalled transaction keeps the partition's offset row locked, so this class terminates its database session.
 */
final class Fence
{
    private final int partition;
    private final SinkSettings<?> settings;
    private final OffsetTable offsets;
    /**
     * How long a lock may be held before its session is terminated. The time doubles with each termination. Otherwise,
     * two instances whose batches take longer than the stall timeout would terminate each other's sessions forever.
     */
    private long lockTimeoutNs;
    private boolean isLocked;
    private long lockedSinceNs;

    Fence(final int partition, final SinkSettings<?> settings, final OffsetTable offsets)
    {
        this.partition = partition;
        this.settings = settings;
        this.offsets = offsets;
        lockTimeoutNs = settings.stallTimeoutNs();
    }

    boolean probe() throws SQLException
    {
        final Offset offset = offsets.read(partition);
        if (offsets.isLocked(partition, offset))
        {
            onLocked(offset);
            return true;
        }
        onUnlocked();
        return false;
    }

    /** Called when an attempt to move this offset has timed out after {@link OffsetTable#LOCK_WAIT}. */
    void onLocked(final Offset offset)
    {
        if (!isLocked)
        {
            isLocked = true;
            lockedSinceNs = System.nanoTime() - OffsetTable.LOCK_WAIT.toNanos();
        }
        if (System.nanoTime() - lockedSinceNs < lockTimeoutNs)
        {
            return;
        }
        isLocked = false;
        final String session = "the database session that keeps its offset of partition " + partition + " locked";
        try
        {
            if (offsets.endLockHolder(partition, offset))
            {
                lockTimeoutNs *= 2;
                SinkTask.LOGGER.log(Level.WARNING, settings + " has ended " + session);
            }
            else
            {
                SinkTask.LOGGER.log(Level.WARNING, settings + " waits for " + session);
            }
        }
        catch (final SQLException ex)
        {
            offsets.disconnect();
            SinkTask.LOGGER.log(Level.WARNING, settings + " cannot end " + session + ": " + ex);
        }
    }

    void onUnlocked()
    {
        isLocked = false;
    }

    void onCommitted(final long tookNs)
    {
        if (tookNs < settings.stallTimeoutNs())
        {
            lockTimeoutNs = settings.stallTimeoutNs();
        }
    }
}
