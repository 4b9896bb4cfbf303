// SPDX-License-Identifier: Apache-2.0
package io.synod.client;

import io.synod.protocol.Ballot;
import io.synod.protocol.MemberSet;

/**
 * Tracks where each member's log starts, as reported to a subscriber. Members truncate independently, so a command that
 * is gone from one member may still exist on another.
 */
final class Truncations
{
    private final Members members;
    private final long memberTimeoutNs;
    private final long[] firstSequences = new long[Ballot.MAX_MEMBER_ID + 1];
    private long reporters = MemberSet.EMPTY;
    /** Since when all members that serve this client have lacked the wanted command. */
    private long waitingSinceNs;

    Truncations(final Members members, final long memberTimeoutNs)
    {
        this.members = members;
        this.memberTimeoutNs = memberTimeoutNs;
    }

    /** Called when a member reports that its log starts after the wanted command. */
    void onTruncated(final int memberId, final long firstSequence, final long nowNs)
    {
        firstSequences[memberId] = firstSequence;
        reporters = MemberSet.with(reporters, memberId);
        waitingSinceNs = nowNs;
    }

    /**
     * The members that cannot serve a command because they have truncated it. If there are any, the result also
     * includes the members that have not decided the command yet. Such a member may be partitioned, and the client must
     * not wait forever for it to catch up.
     */
    long membersWithout(final long sequence)
    {
        final long truncated = membersThatTruncated(sequence);
        return truncated == MemberSet.EMPTY ? truncated : truncated | members.behind(sequence);
    }

    private long membersThatTruncated(final long sequence)
    {
        long without = MemberSet.EMPTY;
        for (int id = MemberSet.first(reporters); id != MemberSet.NOBODY; id = MemberSet.next(reporters, id))
        {
            if (firstSequences[id] > sequence)
            {
                without = MemberSet.with(without, id);
            }
        }
        return without;
    }

    /**
     * Returns where the log begins, once it is clear that no member has the wanted command. Call this when there is no
     * member left to ask.
     *
     * @return the lowest first sequence among the serving members; 0 while waiting for other members to connect.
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
