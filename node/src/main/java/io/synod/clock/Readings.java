// SPDX-License-Identifier: Apache-2.0
package io.synod.clock;

import io.synod.protocol.MemberSet;

/** The voters' clocks at one moment, as offsets from this node's monotonic clock, and what they prove together. */
final class Readings
{
    /** Ascending. */
    private final long[] offsetsNs = new long[Long.SIZE];
    private final int[] members = new int[Long.SIZE];
    private int count;
    private int voters;
    private boolean isAnyAwaited;
    private long errorNs;
    private long peersAgreedOffsetNs;

    void take(final ClockExchange exchange, final int memberId, final long ownOffsetNs, final long nowNs)
    {
        final long all = exchange.voters();
        voters = MemberSet.size(all);
        count = 0;
        isAnyAwaited = false;
        errorNs = 0;
        peersAgreedOffsetNs = PeerClock.NONE;
        for (int id = MemberSet.first(all); id != MemberSet.NOBODY; id = MemberSet.next(all, id))
        {
            final PeerClock peer = exchange.clockOf(id);
            if (id == memberId)
            {
                add(id, ownOffsetNs);
            }
            else if (peer.isKnown(nowNs))
            {
                add(id, peer.offsetNs());
                errorNs = Math.max(errorNs, peer.errorNs());
                peersAgreedOffsetNs = Math.max(peersAgreedOffsetNs, peer.agreedOffsetNs());
            }
            else
            {
                isAnyAwaited |= exchange.isAwaited(id, nowNs);
            }
        }
    }

    private void add(final int memberId, final long offsetNs)
    {
        int at = count++;
        for (; at > 0 && offsetsNs[at - 1] > offsetNs; at--)
        {
            offsetsNs[at] = offsetsNs[at - 1];
            members[at] = members[at - 1];
        }
        offsetsNs[at] = offsetNs;
        members[at] = memberId;
    }

    boolean isEmpty()
    {
        return count == 0;
    }

    boolean hasMajority()
    {
        return count > voters / 2;
    }

    /** Whether no further reading can arrive. */
    boolean isComplete()
    {
        return count == voters;
    }

    boolean isAnyAwaited()
    {
        return isAnyAwaited;
    }

    /**
     * If fewer than half of the voters' clocks are wrong, a right one is between this offset and {@link #latestNs}, or
     * these two are between right ones. With all of an odd number of clocks, both are the median. Without a majority,
     * they are just the extremes.
     */
    long earliestNs()
    {
        return offsetsNs[margin()];
    }

    long latestNs()
    {
        return offsetsNs[count - 1 - margin()];
    }

    /** How many clocks at each end can be ignored. */
    private int margin()
    {
        final int mayBeWrong = (voters - 1) / 2;
        return hasMajority() ? Math.min(mayBeWrong, count - 1 - mayBeWrong) : 0;
    }

    /** The clock from {@link #earliestNs} to {@link #latestNs} that is nearest to an offset. */
    long offsetNearestTo(final long offsetNs)
    {
        int at = margin();
        while (at < count - 1 - margin() && offsetsNs[at + 1] - offsetNs < offsetNs - offsetsNs[at])
        {
            at++;
        }
        return offsetsNs[at];
    }

    /** The index of the clock that is farthest from an offset. */
    private int farthestFrom(final long offsetNs)
    {
        return offsetNs - offsetsNs[0] > offsetsNs[count - 1] - offsetNs ? 0 : count - 1;
    }

    int memberFarthestFrom(final long offsetNs)
    {
        return members[farthestFrom(offsetNs)];
    }

    long offsetFarthestFrom(final long offsetNs)
    {
        return offsetsNs[farthestFrom(offsetNs)];
    }

    /** The error of the least precise reading. */
    long errorNs()
    {
        return errorNs;
    }

    /** The majority's time as a peer knows it, or {@link PeerClock#NONE}. */
    long peersAgreedOffsetNs()
    {
        return peersAgreedOffsetNs;
    }
}
