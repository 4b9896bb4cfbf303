// SPDX-License-Identifier: Apache-2.0
package io.synod.retention;

import java.io.IOException;
import java.util.List;

import io.synod.protocol.Slot;
import io.synod.snapshot.SnapshotInfo;

/**
 * Truncates the log of a member whose disk has no space for the next journal file. The log is normally truncated only
 * up to the second newest snapshot, and no further snapshot becomes due while the log cannot grow. So on a full disk
 * the log is truncated up to the newest snapshot, once that snapshot has been read back and verified. If that frees
 * nothing, a new snapshot is taken immediately, replacing the older ones.
 */
final class FullDisk extends RetentionPart
{
    private static final long INTERVAL_NS = 50_000_000L;

    /** The interval between attempts to take a snapshot, which may not fit on the disk either. */
    private static final long RETRY_NS = 1_000_000_000L;

    private final Truncation truncation;
    private final SnapshotTaker taker;
    private long checkedNs = Long.MIN_VALUE / 2;
    private long triedNs = Long.MIN_VALUE / 2;
    private volatile boolean isChecking;
    private volatile SnapshotInfo checked;

    FullDisk(final RetentionManager.Parts parts, final Truncation truncation, final SnapshotTaker taker)
    {
        super(parts);
        this.truncation = truncation;
        this.taker = taker;
    }

    int work(final long nowNs)
    {
        if (!log.isOutOfSpace() || isChecking || nowNs - checkedNs < INTERVAL_NS)
        {
            return 0;
        }
        checkedNs = nowNs;
        if (!truncation.isPossible(replica.decidedThrough()))
        {
            // A snapshot would not help.
            return 0;
        }
        final List<SnapshotInfo> snapshots = store.list();
        return snapshots.isEmpty() ? takeAnother(Slot.NONE, nowNs) : truncateUpTo(snapshots.get(0), nowNs);
    }

    private int truncateUpTo(final SnapshotInfo newest, final long nowNs)
    {
        if (!newest.equals(checked))
        {
            isChecking = true;
            writer.execute(() -> check(newest));
            return 1;
        }
        return truncation.run(newest.head().slot()) ? 1 : takeAnother(newest.head().slot(), nowNs);
    }

    private int takeAnother(final long verifiedSlot, final long nowNs)
    {
        if (nowNs - triedNs < RETRY_NS)
        {
            return 0;
        }
        triedNs = nowNs;
        return taker.startInPlaceOfOlder(verifiedSlot) ? 1 : 0;
    }

    /**
     * Verifies a snapshot. If it is damaged, the store removes it from its list. The next attempt then uses the
     * previous snapshot, or takes a new one.
     */
    private void check(final SnapshotInfo newest)
    {
        try
        {
            store.verify(newest);
            checked = newest;
        }
        catch (final IOException damaged)
        {
            if (!Thread.currentThread().isInterrupted())
            {
                reports.accept(damaged);
            }
        }
        finally
        {
            isChecking = false;
        }
    }
}
