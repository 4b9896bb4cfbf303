// SPDX-License-Identifier: Apache-2.0
package io.synod.retention;

import io.synod.protocol.SlotSearch;
import io.synod.transport.client.TruncationBlocker;

/** Truncates the log up to a snapshot, except for the part that is still needed. */
final class Truncation extends RetentionPart
{
    /** Either {@link TruncatableLog#truncate} or its dry run, {@link TruncatableLog#isTruncatable}. */
    private interface Cut
    {
        boolean apply(long throughSlot, long neededPosition);
    }

    final Expiry expiry;
    private final ReleasedCommands released;
    private RetentionConfig config;
    private long maxBytes = RetentionConfig.ALL;
    private final Cut removal;
    private final Cut query;
    private final SlotSearch before = new SlotSearch(this::endsBeforeSearched);
    private long searchedPosition;

    Truncation(final RetentionConfig config, final RetentionManager.Parts parts, final ReleasedCommands released)
    {
        super(parts);
        this.config = config;
        this.released = released;
        removal = log::truncate;
        query = log::isTruncatable;
        expiry = new Expiry(parts);
    }

    void retain(final RetentionConfig newConfig, final long newMaxBytes)
    {
        config = newConfig;
        maxBytes = Math.max(newMaxBytes, SizeCap.least(log.segmentLength()));
    }

    boolean isCapped()
    {
        return maxBytes != RetentionConfig.ALL;
    }

    /** Whether the files with records exceed the size cap. */
    boolean isOverCap()
    {
        return isCapped() && log.firstPosition() < log.tailPosition() - maxBytes;
    }

    /** Whether a minimum size, or the applications' releases, decide how much is kept. */
    boolean isBySizeOrRelease()
    {
        return config.isLimited() ?
            config.bytes() != RetentionConfig.ALL : machine == null && released.throughSequence() > 0;
    }

    /** Whether the log is longer than the regular snapshots let it grow. */
    boolean isAboveUsualSize()
    {
        return log.firstPosition() + log.segmentLength() < log.positionKeeping(config.greatestLength(0));
    }

    /**
     * The last slot, at most the given one, that is not needed by {@code retention.bytes}, a subscription, a backup or
     * the state machine.
     */
    long unneededThrough(final long slot)
    {
        final long needed = positionForBytes();
        final long throughSlot = lastSlotBefore(needed, throughSlot(slot));
        final long held = log.positionKeeping(config.subscriptionBytes());
        return Math.max(replica.snapshots().unneededThrough(throughSlot), lastSlotBefore(held, throughSlot));
    }

    /** The last slot, at most the given one, whose record ends at or before a position. */
    private long lastSlotBefore(final long position, final long slot)
    {
        if (position >= log.tailPosition())
        {
            return slot;
        }
        searchedPosition = position;
        return Math.min(slot, before.last(log.firstSlotKept(), slot));
    }

    private boolean endsBeforeSearched(final long slot)
    {
        final long next = log.positionOf(slot + 1);
        return next != 0 && next <= searchedPosition;
    }

    /** Truncates the log, at most up to the snapshot's slot. Returns false if there was nothing to remove. */
    boolean run(final long snapshotSlot)
    {
        return cut(snapshotSlot, removal);
    }

    /** Whether {@link #run} would remove anything. */
    boolean isPossible(final long snapshotSlot)
    {
        return cut(snapshotSlot, query);
    }

    /** Why nothing could be deleted even with a fresh snapshot. */
    TruncationBlocker blocker()
    {
        final long decided = replica.decidedThrough();
        if (isPossible(decided))
        {
            return TruncationBlocker.NOTHING;
        }
        if (!log.isTruncatable(decided, Long.MAX_VALUE))
        {
            return TruncationBlocker.LAST_FILES;
        }
        final boolean isOnlyCapped = isCapped() && !config.isLimited() && machine == null;
        return !isOnlyCapped && log.isTruncatable(decided, neededPosition()) ?
            TruncationBlocker.READERS : TruncationBlocker.OPTIONS;
    }

    /**
     * Applies the retention rules, as a truncation or as a dry run. Named subscriptions retain the log only up to a
     * size limit. The size cap overrides all other options.
     */
    private boolean cut(final long snapshotSlot, final Cut how)
    {
        // Check the age by entry, not only by file. A file has the timestamp of its last decided entry, but undecided
        // entries may have been added to it much later.
        final long expired =
            config.ageNs() == RetentionConfig.ALL ? snapshotSlot : expiry.expiredThrough(config.ageNs());
        final long throughSlot = throughSlot(Math.min(snapshotSlot, expired));
        final long neededPosition = neededPosition();
        final long retainedPosition = Math.min(neededPosition, log.positionKeeping(config.subscriptionBytes()));
        final boolean isCut = how.apply(replica.snapshots().unneededThrough(throughSlot), neededPosition);
        final boolean isCutToCap = isCapped() &&
            how.apply(safeThrough(snapshotSlot), log.tailPosition() - maxBytes + log.segmentLength());
        return how.apply(throughSlot, retainedPosition) || isCut || isCutToCap;
    }

    private long throughSlot(final long snapshotSlot)
    {
        final long slot = safeThrough(snapshotSlot);
        final boolean isReleased = !config.isLimited() && machine == null;
        return isReleased ? released.throughSlot(slot) : slot;
    }

    /** The last slot that this member can safely delete, regardless of its options. */
    long safeThrough(final long snapshotSlot)
    {
        // A slow state machine may lag behind snapshots that were copied from peers.
        final long applied = machine == null ? Long.MAX_VALUE : machine.appliedThrough();
        // A peer's snapshot may be on disk before the replica has installed it.
        final long taken = Math.min(snapshotSlot, replica.decidedThrough());
        return Math.min(applied, Math.min(taken, mailbox.backupSlot - 1));
    }

    private long neededPosition()
    {
        final long byAge = config.ageNs() == RetentionConfig.ALL ?
            Long.MAX_VALUE : log.positionFrom(expiry.timeNs() - config.ageNs());
        return Math.min(positionForBytes(), byAge);
    }

    private long positionForBytes()
    {
        return config.bytes() == RetentionConfig.ALL ? Long.MAX_VALUE : log.positionKeeping(config.bytes());
    }
}
