// SPDX-License-Identifier: Apache-2.0
package io.synod.retention;

import io.synod.replica.Replica;

/**
 * Notices when a log keeps files that {@code retention.bytes} does not need, or that the applications have released,
 * and that the regular snapshots will not remove soon. Only appends cause those snapshots, and a burst can end while
 * the first one is still being written.
 */
final class SizeReview extends RetentionPart
{
    /** How long the regular snapshots get to remove the files. */
    private static final long QUIET_NS = 5_000_000_000L;

    private final Truncation truncation;
    private final TruncationSnapshot snapshots;
    private boolean isEnabled;
    private boolean isWaiting;
    /** The start of the wait, and the last decided slot and the newest snapshot's slot at that time. */
    private long sinceNs;
    private long decidedThrough;
    private long snapshotSlot;

    SizeReview(final RetentionManager.Parts parts, final Truncation truncation, final TruncationSnapshot snapshots)
    {
        super(parts);
        this.truncation = truncation;
        this.snapshots = snapshots;
    }

    void enable()
    {
        isEnabled = true;
    }

    boolean isActive()
    {
        return isEnabled && truncation.isBySizeOrRelease();
    }

    /** Whether the log has been idle for a while, or has grown too slowly to shed what a burst has left. */
    boolean isDue(final long nowNs)
    {
        if (isWaiting && nowNs - sinceNs < QUIET_NS)
        {
            return false;
        }
        final boolean isStalled = isWaiting && (decidedThrough == replica.decidedThrough() ||
            snapshotSlot == snapshots.newestSlot() && truncation.isAboveUsualSize());
        isWaiting = isActive() && truncation.isPossible(replica.decidedThrough());
        sinceNs = nowNs;
        decidedThrough = replica.decidedThrough();
        snapshotSlot = snapshots.newestSlot();
        return isStalled && isWaiting;
    }

    /** For how long {@link #isDue} need not be called if nothing arrives. */
    long restNs(final long nowNs)
    {
        return isWaiting ? sinceNs + QUIET_NS - nowNs : Replica.UNTIL_WOKEN;
    }
}
