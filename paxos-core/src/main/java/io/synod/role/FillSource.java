// SPDX-License-Identifier: Apache-2.0
package io.synod.role;

import io.synod.port.Journal;
import io.synod.port.Outbox;
import io.synod.protocol.Ballot;
import io.synod.protocol.Entry;
import io.synod.protocol.MemberSet;
import io.synod.protocol.Slot;

/**
 * Serves peers' fetches (requests for a range of entries), with one <em>fill</em> message per entry. It keeps one range
 * per peer, and sends only a few entries per call of {@link #work}, so as not to delay this member's own work. A peer's
 * new fetch replaces its previous one.
 */
public final class FillSource
{
    private static final int ENTRIES_PER_STEP = 8;

    private final Journal journal;
    private final Outbox outbox;
    private final int maxSlots;
    private final long[] nextSlots = new long[Ballot.MAX_MEMBER_ID + 1];
    private final long[] slotLimits = new long[Ballot.MAX_MEMBER_ID + 1];
    /**
     * For each peer, the length of the longest entry sent since its last fetch. An entry of up to {@link
     * LinkTimes#SHORT_LENGTH} bytes counts as 1 byte.
     */
    private final int[] sentLengths = new int[Ballot.MAX_MEMBER_ID + 1];
    private final Entry scratch = new Entry();
    private long waiting;
    private long uninformed;

    public FillSource(final Journal journal, final Outbox outbox, final Limits limits)
    {
        this.journal = journal;
        this.outbox = outbox;
        this.maxSlots = limits.fetchSlots() * LinkTimes.MAX_FETCH_FACTOR;
    }

    /**
     * Starts serving {@code [fromSlot, slotLimit)}, up to a maximum number of slots. If the first slot is truncated
     * here, nothing is sent, because the rest is useless to the peer. The peer will try other members, or fetch a
     * snapshot.
     */
    public void onFetch(final int from, final long fromSlot, final long slotLimit)
    {
        sentLengths[from] = 0;
        if (fromSlot < journal.firstSlotKept())
        {
            waiting = MemberSet.without(waiting, from);
            return;
        }
        nextSlots[from] = Math.max(fromSlot, Slot.FIRST);
        slotLimits[from] = Math.min(slotLimit, fromSlot + maxSlots);
        waiting = MemberSet.with(waiting, from);
    }

    /** Stops sending to peers whose link is down. The rest of a range would only delay their next fetch. */
    public void abandonLost(final LinkTimes times, final long nowNs)
    {
        for (int peer = MemberSet.first(waiting); peer != MemberSet.NOBODY; peer = MemberSet.next(waiting, peer))
        {
            if (times.isDown(peer, nowNs))
            {
                waiting = MemberSet.without(waiting, peer);
                sentLengths[peer] = 0;
            }
        }
    }

    public int work(final long decidedThrough)
    {
        int sent = 0;
        for (int peer = MemberSet.first(waiting); peer != MemberSet.NOBODY; peer = MemberSet.next(waiting, peer))
        {
            sent += serve(peer, decidedThrough);
        }
        return sent;
    }

    /**
     * The length of the longest fetched entry that may still be in flight to a peer, which is reported as {@link
     * io.synod.protocol.Heartbeat#sendingLength}.
     */
    public int sendingLength(final int peer, final long peerDecidedThrough)
    {
        return peerDecidedThrough + 1 < slotLimits[peer] ? sentLengths[peer] : 0;
    }

    /**
     * Returns the peers that need a heartbeat now. The heartbeat announces that a long entry is on its way, so that
     * their fetch does not time out.
     */
    public long takeUninformed()
    {
        final long peers = uninformed;
        uninformed = MemberSet.EMPTY;
        return peers;
    }

    private void onSending(final int peer, final int length)
    {
        if (length > LinkTimes.SHORT_LENGTH && length / 2 > sentLengths[peer])
        {
            uninformed = MemberSet.with(uninformed, peer);
        }
        sentLengths[peer] = Math.max(sentLengths[peer], length > LinkTimes.SHORT_LENGTH ? length : 1);
    }

    private int serve(final int peer, final long decidedThrough)
    {
        int sent = 0;
        while (nextSlots[peer] < slotLimits[peer] && nextSlots[peer] <= journal.lastSlot())
        {
            if (sent == ENTRIES_PER_STEP)
            {
                return sent;
            }
            if (journal.read(nextSlots[peer], scratch))
            {
                // Record the length for the heartbeat before sending. The peer must keep waiting even if back pressure
                // delays the entry.
                onSending(peer, scratch.length());
                if (!outbox.sendFill(peer, decidedThrough, scratch))
                {
                    return sent;
                }
                sent++;
            }
            else
            {
                sentLengths[peer] = 0;
            }
            nextSlots[peer]++;
        }
        waiting = MemberSet.without(waiting, peer);
        return sent;
    }
}
