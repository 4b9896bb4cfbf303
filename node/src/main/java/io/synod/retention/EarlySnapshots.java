// SPDX-License-Identifier: Apache-2.0
package io.synod.retention;

import io.synod.protocol.MemberSet;
import io.synod.protocol.Role;
import io.synod.replica.Replica;

/**
 * Takes a snapshot of a service soon after each startup and activation, so that a state that cannot be stored is
 * reported at once, and not when the log has grown by a whole interval. The state of a young log shows little, so
 * another snapshot follows whenever the number of commands has grown tenfold. After an activation, a second one
 * displaces the last snapshot that needs the old code.
 */
final class EarlySnapshots extends RetentionPart
{
    /** Lets a member catch up first, and a new state take shape. */
    private static final long DELAY_NS = 5_000_000_000L;
    private static final long RETRY_NS = 200_000_000L;
    private static final int GROWTH = 10;

    private final SnapshotTaker taker;
    private final TruncationSnapshot cover;
    private final StoredVersions stored;
    private boolean isSecondTaken;
    private boolean isLastTaken;
    /** The active versions and the number of commands when the last early snapshot started. */
    private long versions;
    private long commands;
    private boolean isScheduled;
    private long startNs;
    private long nowNs;

    EarlySnapshots(final RetentionManager.Parts parts, final SnapshotTaker taker, final TruncationSnapshot cover)
    {
        super(parts);
        this.taker = taker;
        this.cover = cover;
        stored = new StoredVersions(parts);
    }

    int work(final long newNowNs)
    {
        nowNs = newNowNs;
        stored.work();
        if (!isScheduled && isDue())
        {
            isScheduled = true;
            startNs = cover.reserveTurn(nowNs) + DELAY_NS;
        }
        if (!isScheduled || nowNs - startNs < 0)
        {
            return 0;
        }

        final long activeVersions = machine.services().activeVersions();
        if (!machine.isUnsupported() && (cover.isAtWork() || !taker.start()))
        {
            startNs = nowNs + RETRY_NS;
            return 0;
        }
        isScheduled = false;
        isSecondTaken = versions == activeVersions;
        versions = activeVersions;
        commands = replica.decidedSequence();
        return 1;
    }

    private boolean isDue()
    {
        final long activeVersions = machine == null ? 0 : machine.services().activeVersions();
        if (activeVersions == 0 || replica.decidedSequence() == 0)
        {
            return false;
        }
        final boolean hasGrown = replica.decidedSequence() / GROWTH >= commands && !machine.services().isAnyLarge();
        final boolean isSecondDue = !isSecondTaken && !cover.isAtWork() && stored.isOutdated();
        return (activeVersions != versions || hasGrown || isSecondDue) &&
            replica.decidedThrough() > cover.newestSlot();
    }

    /**
     * Takes a last snapshot of a small service that has no other member, so that changed code has nothing to replay.
     * Call this until it returns false, before the member stops.
     */
    boolean checkIsTakingLast()
    {
        if (machine == null || machine.services().activeVersions() == 0 || machine.services().isAnyLarge() ||
            MemberSet.size(replica.view().membership().members()) > 1)
        {
            return false;
        }
        if (!isLastTaken && !taker.isAtWork())
        {
            isLastTaken = true;
            return replica.role() == Role.LEADER && replica.decidedSequence() > 0 &&
                replica.decidedThrough() > cover.newestSlot() && taker.start();
        }
        return taker.isAtWork();
    }

    /** For how long {@link #work} need not be called if nothing arrives. */
    long restNs()
    {
        if (isScheduled)
        {
            return Math.max(0, startNs - nowNs);
        }
        return isDue() ? 0 : Replica.UNTIL_WOKEN;
    }
}
