// SPDX-License-Identifier: Apache-2.0
package io.synod.retention;

import io.synod.protocol.Slot;
import io.synod.protocol.SlotSearch;
import io.synod.replica.Replica;

/**
 * Removes the commands from the disk that a state machine wants erased. The {@link Cleaner} only hides those that share
 * a file with later ones. So this closes that file, and truncates all of it once a snapshot covers it.
 */
final class Erasure extends RetentionPart
{
    private static final long CHECK_INTERVAL_NS = 100_000_000L;
    private static final long NOT_HIDDEN = -1;

    private final Truncation truncation;
    private final TruncationSnapshot snapshots;
    private final SlotSearch inFirstFile = new SlotSearch(slot -> !log.isTruncatable(slot, Long.MAX_VALUE));
    /** The sequences of the last finished request, and of the current one. */
    private long erased;
    private long wanted;
    /** The end of the journal when the wanted commands were hidden. No later file has any of them. */
    private long hiddenBefore = NOT_HIDDEN;
    private long renewedSlot = Slot.NONE;
    private long checkedNs = Long.MIN_VALUE / 2;

    Erasure(final RetentionManager.Parts parts, final Truncation truncation, final TruncationSnapshot snapshots)
    {
        super(parts);
        this.truncation = truncation;
        this.snapshots = snapshots;
    }

    int work(final long nowNs)
    {
        if (mailbox.erased.get() == erased || nowNs - checkedNs < CHECK_INTERVAL_NS || snapshots.isAtWork())
        {
            return 0;
        }
        checkedNs = nowNs;
        wanted = wanted == erased ? mailbox.erased.get() : wanted;
        if (hiddenBefore == NOT_HIDDEN)
        {
            if (truncation.expiry.lastBefore(wanted + 1) > truncation.expiry.emptyThrough())
            {
                return 0;
            }
            hiddenBefore = log.tailPosition();
        }
        if (log.hasDroppedRecords() && log.firstPosition() < hiddenBefore)
        {
            log.closeFileWithDroppedRecords();
            removeFirstFile(nowNs);
        }
        else
        {
            log.eraseTruncated();
            erased = wanted;
            hiddenBefore = NOT_HIDDEN;
        }
        return 1;
    }

    private void removeFirstFile(final long nowNs)
    {
        final long safe = truncation.safeThrough(replica.decidedThrough());
        if (!log.isTruncatable(safe, Long.MAX_VALUE))
        {
            // The file is not closed yet, or the state machine or a backup still reads it.
            return;
        }
        final long slot = inFirstFile.last(Math.min(safe, log.firstSlotKept() - 1), safe) + 1;
        if (snapshots.coveredThrough() >= slot)
        {
            log.truncate(slot, Long.MAX_VALUE);
        }
        else if (snapshots.newestSlot() < slot && renewedSlot != slot)
        {
            // Unlike a snapshot for a truncation, a renewal does not wait longer for a larger state.
            renewedSlot = slot;
            mailbox.renewals.incrementAndGet();
        }
        else
        {
            snapshots.cover(slot, nowNs);
        }
    }

    /** For how long {@link #work} need not be called if nothing arrives. */
    long restNs()
    {
        return mailbox.erased.get() == erased ? Replica.UNTIL_WOKEN : CHECK_INTERVAL_NS;
    }
}
