// SPDX-License-Identifier: Apache-2.0
package io.synod.replica;

import io.synod.protocol.MemberSet;
import io.synod.session.LogState;

/**
 * Copies the entries that peers retain below a received snapshot, before the log continues after that snapshot. Without
 * them, a new or lagging member would lack commands that the retention keeps, and they would be lost once each member
 * had been replaced ({@code docs/internals/protocol-truncation.md}).
 *
 * <pre>
 *   slots   ... truncated by all peers | fetched, but not learned | snapshot's slot | learned as usual ...
 * </pre>
 */
final class Backfill extends ReplicaPart
{
    /** For how many leader timeouts any unreachable peer is waited for. */
    private static final int ABSENT_TIMEOUTS = 10;
    /** After this many leader timeouts, an entry that a peer retains but does not send is taken to be damaged. */
    private static final int DAMAGED_TIMEOUTS = 200;

    private final Removals removals;
    private long awaitedSlot;
    private boolean wasRetained;
    private long sinceNs;
    /** When a voter that needs no backfill, and so can lead, was last reachable. */
    private long completeNs;
    private long awaitedPeers = MemberSet.EMPTY;
    private BackfillGap gap;

    Backfill(final ReplicaPart replica)
    {
        super(replica);
        removals = new Removals(replica);
    }

    /** Takes the next step, and returns whether the log now continues after the snapshot. */
    boolean work(final LogState snapshot)
    {
        awaitedPeers = MemberSet.EMPTY;
        log.resumeBackfill();
        if (log.filledThrough() >= snapshot.slot())
        {
            log.endBackfill(snapshot);
            return true;
        }
        if ((links.ahead(snapshot.slot() - 1, step.nowNs()) & membership.voters()) != MemberSet.EMPTY)
        {
            completeNs = step.nowNs();
        }
        final long first = firstAvailable();
        if (first <= log.filledThrough() + 1)
        {
            return false;
        }
        final long lastSkipped = Math.min(first - 1, snapshot.slot());
        final long unreachable = links.retaining(absent(), lastSkipped);
        awaitedPeers = worthAwaiting(unreachable) & ~removals.find(snapshot);
        if (awaitedPeers != MemberSet.EMPTY)
        {
            return false;
        }
        final boolean isInstalling = first > snapshot.slot();
        final boolean isSkipped = isInstalling ? log.install(snapshot) : log.skipThrough(snapshot, lastSkipped);
        if (isSkipped && (wasRetained || unreachable != MemberSet.EMPTY))
        {
            gap = new BackfillGap(lastSkipped, unreachable, wasRetained);
        }
        return isSkipped && isInstalling;
    }

    /** The unreachable peers without which the last {@link #work} would have skipped entries. */
    long awaitedPeers()
    {
        return awaitedPeers;
    }

    BackfillGap pollGap()
    {
        final BackfillGap last = gap;
        gap = null;
        return last;
    }

    private long absent()
    {
        return membership.get().members() & ~links.good(step.nowNs());
    }

    /**
     * Selects the peers to wait for until they return or are removed. These have reported an earlier first slot than
     * the others. After a restart, the entries that are already copied show that some peer did.
     */
    private long worthAwaiting(final long unreachable)
    {
        // A peer that is down keeps what the retention has meanwhile made the others delete.
        final boolean isUnneeded = links.truncatedBefore() > log.filledThrough() + 1;
        // Without a leader, nobody could remove the peer.
        final boolean isLeaderless = step.nowNs() - completeNs >= ABSENT_TIMEOUTS * config.timing().leaderTimeoutNs();
        if (isUnneeded || isLeaderless)
        {
            return MemberSet.EMPTY;
        }
        final boolean hasCopied = log.isBackfilling() && log.filledThrough() >= journal.firstSlotKept();
        // The peer's removal may wait for a learner. Restarting the learner must then end its wait.
        return hasCopied && membership.isVoter(memberId) ? unreachable : links.withKnownLog(unreachable);
    }

    /** Returns the next slot while it may still arrive, and otherwise the slot with which to continue. */
    private long firstAvailable()
    {
        final long nowNs = step.nowNs();
        final long next = log.filledThrough() + 1;
        final long sources = links.ahead(next - 1, nowNs);
        final long first = links.firstSlotKeptBy(sources);
        final boolean isRetained = first <= next;
        // Without a quorum, this member has no use for the snapshot yet.
        final boolean isIsolated =
            sources == MemberSet.EMPTY && MemberSet.size(links.goodVoters(nowNs)) < membership.quorum().phase1();
        if (next != awaitedSlot || isRetained != wasRetained || isIsolated || isRetained && space.isLacking())
        {
            awaitedSlot = next;
            wasRetained = isRetained;
            sinceNs = nowNs;
        }
        final long timeouts = (nowNs - sinceNs) / config.timing().leaderTimeoutNs();
        if (isRetained)
        {
            return timeouts >= DAMAGED_TIMEOUTS ? next + 1 : next;
        }
        final boolean hasAskedAll = sources != MemberSet.EMPTY && absent() == MemberSet.EMPTY;
        return hasAskedAll || timeouts >= ABSENT_TIMEOUTS ? first : next;
    }
}
