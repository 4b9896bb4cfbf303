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
    /** For how many leader timeouts a peer that may retain more is waited for. */
    private static final int ABSENT_TIMEOUTS = 10;
    /** After this many leader timeouts, an entry that a peer retains but does not send is taken to be damaged. */
    private static final int DAMAGED_TIMEOUTS = 200;

    private long awaitedSlot;
    private boolean wasRetained;
    private long sinceNs;

    Backfill(final ReplicaPart replica)
    {
        super(replica);
    }

    /** Takes the next step, and returns whether the log now continues after the snapshot. */
    boolean work(final LogState snapshot)
    {
        log.resumeBackfill();
        if (log.filledThrough() >= snapshot.slot())
        {
            log.endBackfill(snapshot);
            return true;
        }
        final long first = firstAvailable();
        if (first > snapshot.slot())
        {
            return log.install(snapshot);
        }
        if (first > log.filledThrough() + 1)
        {
            log.skipThrough(snapshot, first - 1);
        }
        return false;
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
        final boolean hasAskedAll =
            sources != MemberSet.EMPTY && (membership.get().members() & ~links.good(nowNs)) == MemberSet.EMPTY;
        return hasAskedAll || timeouts >= ABSENT_TIMEOUTS ? first : next;
    }
}
