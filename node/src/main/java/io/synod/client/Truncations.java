// SPDX-License-Identifier: Apache-2.0
package io.synod.client;

import io.synod.protocol.Ballot;
import io.synod.protocol.MemberSet;

/**
 * Where the members' logs begin, as far as they have told a subscriber. Each member truncates its own log, so another
 * one may still have a command that is gone from the first.
 */
final class Truncations
{
    private final Members members;
    private final long memberTimeoutNs;
    private final long[] firstSequences = new long[Ballot.MAX_MEMBER_ID + 1];
    private long told = MemberSet.EMPTY;
    /** Since when only members that have truncated the wanted command serve this client. */
    private long waitingSinceNs;

    Truncations(final Members members, final long memberTimeoutNs)
    {
        this.members = members;
        this.memberTimeoutNs = memberTimeoutNs;
    }

    /** A member says that its log begins with another command than the wanted one. */
    void onTruncated(final int memberId, final long firstSequence, final long nowNs)
    {
        firstSequences[memberId] = firstSequence;
        told = MemberSet.with(told, memberId);
        waitingSinceNs = nowNs;
    }

    /**
     * The members that cannot serve a command: those that have truncated it, and then also those that have not got so
     * far. Else a client could wait for ever for a member that is cut off from the others.
     */
    long membersWithout(final long sequence)
    {
        final long truncated = membersThatTruncated(sequence);
        return truncated == MemberSet.EMPTY ? truncated : truncated | members.behind(sequence);
    }

    private long membersThatTruncated(final long sequence)
    {
        long without = MemberSet.EMPTY;
        for (int id = MemberSet.first(told); id != MemberSet.NOBODY; id = MemberSet.next(told, id))
        {
            if (firstSequences[id] > sequence)
            {
                without = MemberSet.with(without, id);
            }
        }
        return without;
    }

    /**
     * Where the log begins, once it is clear that no member has the wanted command. Call this when none is left to ask.
     *
     * @return the least first sequence of the members that serve this client; 0 as long as another member may connect.
     */
    long firstSequence(final long wantedSequence, final long nowNs)
    {
        final long without = membersWithout(wantedSequence);
        final long truncated = membersThatTruncated(wantedSequence);
        long least = Long.MAX_VALUE;
        for (int id = MemberSet.first(truncated); id != MemberSet.NOBODY; id = MemberSet.next(truncated, id))
        {
            if (members.isServing(id))
            {
                least = Math.min(least, firstSequences[id]);
            }
        }
        if (least == Long.MAX_VALUE)
        {
            waitingSinceNs = nowNs;
            return 0;
        }
        final boolean isSure = MemberSet.size(without) == members.size() || nowNs - waitingSinceNs >= memberTimeoutNs;
        return isSure ? least : 0;
    }
}
