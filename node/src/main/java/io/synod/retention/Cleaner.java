// SPDX-License-Identifier: Apache-2.0
package io.synod.retention;

import io.synod.protocol.Slot;
import io.synod.replica.Replica;

/**
 * Enforces the retention limits in a log that grows too slowly to trigger regular snapshots and truncation. It deletes
 * expired commands, files beyond the size cap, and files that the minimum size or new options do not need.
 * <p>
 * Expired commands are first hidden from readers. Their file is closed if it is still being appended to, and is deleted
 * once all its commands have expired. Between these steps, the replica may sleep for {@link #restNs}.
 */
final class Cleaner extends RetentionPart
{
    /**
     * Batches deletions: a deletion happens this long after the oldest command has expired, and at least this long
     * after the previous deletion.
     */
    static final long DELAY_NS = 5_000_000_000L;

    private static final long CHECK_INTERVAL_NS = 100_000_000L;
    private static final long LONG_AGO_NS = Long.MIN_VALUE / 2;

    private final Truncation truncation;
    private final TruncationSnapshot snapshots;
    private final Expiry expiry;
    private final SizeReview size;
    private long ageNs = RetentionConfig.ALL;

    /** The slot up to which the retention options still have to be applied, or {@link Slot#NONE}. */
    private long reviewSlot = Slot.NONE;

    /** The slot that a snapshot must cover before the next deletion. */
    private long wantedSlot = Slot.NONE;
    /** The last sequence that an application has deleted; 0 for none. */
    private long deletedSequence;
    /** Like {@link #deletedSequence}, for the state machine. */
    private long supersededSequence;
    private boolean isErasing;
    private long erasedPosition;
    private long checkedState;
    private long checkedNs = LONG_AGO_NS;
    private long expiredNs = LONG_AGO_NS;
    private long erasedNs = LONG_AGO_NS;
    private long nowNs;

    Cleaner(final RetentionManager.Parts parts, final Truncation truncation, final TruncationSnapshot snapshots)
    {
        super(parts);
        this.truncation = truncation;
        this.snapshots = snapshots;
        expiry = truncation.expiry;
        size = new SizeReview(parts, truncation, snapshots);
    }

    /** Also applies the minimum size from now on, without waiting for appends. */
    void watchSize()
    {
        size.enable();
    }

    /**
     * Sets the greatest age of commands. If {@code isReviewDue} is set, also deletes whatever the current options do
     * not keep, without waiting for the log to grow.
     */
    void retain(final long newAgeNs, final boolean isReviewDue)
    {
        ageNs = newAgeNs;
        reviewSlot = isReviewDue ? replica.decidedThrough() : reviewSlot;
        wantedSlot = Slot.NONE;
        checkedState = -1;
        expiredNs = LONG_AGO_NS;
    }

    void deleteThrough(final long sequence)
    {
        deletedSequence = sequence;
    }

    boolean isDeleting()
    {
        return deletedSequence > 0 || supersededSequence > 0;
    }

    /** The last slot, at most the given one, that has only commands which an application has deleted. */
    private long deletedThrough(final long slot)
    {
        final long sequence = Math.max(deletedSequence, supersededSequence);
        return isDeleting() ? truncation.safeThrough(Math.min(slot, expiry.lastBefore(sequence + 1))) : Slot.NONE;
    }

    private boolean isActive()
    {
        final boolean hasReason = isExpiring() || truncation.isCapped() || reviewSlot != Slot.NONE || isErasing;
        return (hasReason || isDeleting() || size.isActive()) && !(machine != null && machine.isUnsupported());
    }

    private boolean isExpiring()
    {
        return ageNs != RetentionConfig.ALL;
    }

    int work(final long newNowNs)
    {
        nowNs = newNowNs;
        if (supersededSequence != mailbox.superseded.get())
        {
            supersededSequence = mailbox.superseded.get();
            checkedState = -1;
        }
        if (nowNs - checkedNs < CHECK_INTERVAL_NS || !isActive() || snapshots.isAtWork())
        {
            return 0;
        }
        checkedNs = nowNs;
        checkedState = state();
        if (wantedSlot == Slot.NONE)
        {
            wantedSlot = findWanted();
        }
        final boolean hasWorked = wantedSlot != Slot.NONE &&
            (snapshots.coveredThrough() < wantedSlot ? snapshots.cover(wantedSlot, nowNs) : delete());
        if (isExpiring())
        {
            log.closeFileWithDroppedRecords();
        }
        return erase() || hasWorked ? 1 : 0;
    }

    /** A fingerprint of everything, except time, that can make a deletion possible. */
    private long state()
    {
        final long applied = machine == null ? 0 : machine.appliedThrough();
        final long backupSlot = mailbox.backupSlot == SnapshotMailbox.NO_BACKUP ? 0 : mailbox.backupSlot + 1;
        final long progress = replica.decidedThrough() + applied + log.durablePosition() + log.firstSlotKept();
        return progress * 31 - backupSlot;
    }

    private long findWanted()
    {
        if (size.isDue(nowNs))
        {
            reviewSlot = replica.decidedThrough();
        }
        final long oversized = truncation.isOverCap() ? replica.decidedThrough() : reviewSlot;
        if (oversized != Slot.NONE && truncation.isPossible(oversized))
        {
            final long newest = snapshots.newestSlot();
            return newest < oversized && truncation.isPossible(newest) ? newest : oversized;
        }
        if (machine == null || machine.appliedThrough() >= reviewSlot)
        {
            reviewSlot = Slot.NONE;
        }
        final long deleted = deletedThrough(replica.decidedThrough());
        if (isDeleting() && deleted > expiry.emptyThrough())
        {
            return deleted;
        }
        if (isExpiring() && untilExpiryNs() == 0)
        {
            final long expired = truncation.unneededThrough(expiry.expiredThrough(ageNs));
            if (expired > expiry.emptyThrough())
            {
                return expired;
            }
        }
        return isExpiring() && log.hasDroppedRecords() ? slotOfEmptyFiles() : Slot.NONE;
    }

    /** A slot whose truncation removes a file but no command, if possible one that needs no new snapshot. */
    private long slotOfEmptyFiles()
    {
        final long empty = truncation.unneededThrough(expiry.emptyThrough());
        final long covered = Math.min(empty, snapshots.coveredThrough());
        if (log.isTruncatable(covered, Long.MAX_VALUE))
        {
            return covered;
        }
        return log.isTruncatable(empty, Long.MAX_VALUE) ? empty : Slot.NONE;
    }

    /** The time until expired commands are deleted; {@link Replica#UNTIL_WOKEN} if the log has no commands. */
    private long untilExpiryNs()
    {
        final long oldestNs = expiry.oldestAgeNs();
        if (oldestNs < 0)
        {
            return Replica.UNTIL_WOKEN;
        }
        final long leftNs = Math.min(ageNs - oldestNs, Long.MAX_VALUE / 2) + DELAY_NS;
        return Math.max(0, Math.max(leftNs, expiredNs + DELAY_NS - nowNs));
    }

    private boolean delete()
    {
        final long covered = snapshots.coveredThrough();
        wantedSlot = Slot.NONE;
        isErasing |= truncation.run(covered);
        final long deleted = deletedThrough(covered);
        if (isDeleting() && deleted > expiry.emptyThrough())
        {
            log.dropThrough(deleted);
            log.truncate(deleted, Long.MAX_VALUE);
            isErasing = true;
        }
        if (isExpiring() && untilExpiryNs() == 0)
        {
            // Search as findWanted does. Records can be out of slot order, so another range may give another result.
            final long expired = Math.min(covered, truncation.unneededThrough(expiry.expiredThrough(ageNs)));
            if (expired > expiry.emptyThrough())
            {
                log.dropThrough(expired);
                expiredNs = nowNs;
            }
        }
        if (isExpiring())
        {
            log.truncate(truncation.unneededThrough(Math.min(covered, expiry.emptyThrough())), Long.MAX_VALUE);
        }
        // More deletions may be possible now.
        checkedState = -1;
        return true;
    }

    /**
     * Erases the records that remain in truncated files. Expiry causes this at most once per {@link #DELAY_NS}, so that
     * a busy log can reuse most of those files before they are erased.
     */
    private boolean erase()
    {
        if (untilErasureNs() > 0)
        {
            return false;
        }
        log.eraseTruncated();
        erasedPosition = log.firstPosition();
        erasedNs = nowNs;
        isErasing = false;
        return true;
    }

    private long untilErasureNs()
    {
        if (!isErasing && (!isExpiring() || erasedPosition == log.firstPosition()))
        {
            return Replica.UNTIL_WOKEN;
        }
        return isErasing ? 0 : Math.max(0, erasedNs + DELAY_NS - nowNs);
    }

    /** For how long {@link #work} need not be called if nothing arrives. */
    long restNs()
    {
        if (!isActive())
        {
            return Replica.UNTIL_WOKEN;
        }
        if (wantedSlot != Slot.NONE)
        {
            final boolean needsSnapshot = snapshots.newestSlot() < wantedSlot;
            return Math.max(CHECK_INTERVAL_NS, needsSnapshot ? snapshots.waitNs(nowNs) : 0);
        }
        if (checkedState != state())
        {
            return CHECK_INTERVAL_NS;
        }
        final long untilDeletionNs =
            Math.min(size.restNs(nowNs), isExpiring() ? restUntilExpiryNs() : Replica.UNTIL_WOKEN);
        return Math.max(CHECK_INTERVAL_NS, Math.min(untilErasureNs(), untilDeletionNs));
    }

    /**
     * Returns how long the replica may sleep until commands expire. There is no deadline for commands that have expired
     * but are still needed, because the event that ends that need wakes the replica.
     */
    private long restUntilExpiryNs()
    {
        final long untilNs = untilExpiryNs();
        final boolean isRetained =
            untilNs == 0 && truncation.unneededThrough(expiry.expiredThrough(ageNs)) <= expiry.emptyThrough();
        return isRetained ? Replica.UNTIL_WOKEN : untilNs;
    }
}
