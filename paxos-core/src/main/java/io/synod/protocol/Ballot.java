// SPDX-License-Identifier: Apache-2.0
package io.synod.protocol;

import io.synod.annotation.Internal;

/**
 * The number that orders leaders, like a Raft term: {@code round << 8 | memberId}, compared as a plain {@code long}.
 * Lamport, "Paxos Made Simple" 2.2, calls it the proposal number. The member id makes each ballot unique to one member.
 */
@Internal
public final class Ballot
{
    /** No ballot: lower than every real one. */
    public static final long NONE = 0;

    /** The greatest round for which a ballot is still a positive {@code long}. */
    public static final long MAX_ROUND = Long.MAX_VALUE >> 8;

    /** Greatest member id, because a {@link MemberSet} has 64 bits. */
    public static final int MAX_MEMBER_ID = 63;

    private Ballot()
    {
    }

    /** Combines a round (1 to {@link #MAX_ROUND}) and a member id (0 to {@link #MAX_MEMBER_ID}) into a ballot. */
    public static long pack(final long round, final int memberId)
    {
        return round << 8 | memberId;
    }

    public static long round(final long ballot)
    {
        return ballot >> 8;
    }

    /** Returns the only member that may propose at a ballot. The ballot must not be {@link #NONE}. */
    public static int memberId(final long ballot)
    {
        return (int)(ballot & 0xFF);
    }

    /** Returns a member's ballot in the round after {@code seen}, which may be {@link #NONE}. */
    public static long nextAbove(final long seen, final int memberId)
    {
        return pack(round(seen) + 1, memberId);
    }

    /** Whether a number from a message or a file is a valid ballot, with its round and member id in range. */
    public static boolean isValid(final long ballot)
    {
        return ballot > NONE && round(ballot) > 0 && (ballot & 0xFF) <= MAX_MEMBER_ID;
    }

    /** The readable form of a ballot: {@code "round.member"}, or {@code "none"}. */
    public static String toString(final long ballot)
    {
        return ballot == NONE ? "none" : round(ballot) + "." + memberId(ballot);
    }
}
