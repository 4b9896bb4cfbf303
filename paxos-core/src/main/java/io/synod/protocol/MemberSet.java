// SPDX-License-Identifier: Apache-2.0
package io.synod.protocol;

import io.synod.annotation.Internal;

/**
 * A set of members, kept in one {@code long}: member {@code i} is in the set if bit {@code i} is 1. A plain number
 * allocates nothing, and goes into messages and records as it is. Two sets are combined by the operators
 * {@code |}, {@code &} and {@code & ~}; these methods do what concerns single members.
 * <pre>
 *   for (int peer = MemberSet.first(peers); peer != MemberSet.NOBODY; peer = MemberSet.next(peers, peer))
 * </pre>
 */
@Internal
public final class MemberSet
{
    /** The set without members. */
    public static final long EMPTY = 0;

    /** In place of a member id: there is no such member. */
    public static final int NOBODY = -1;

    private MemberSet()
    {
    }

    /** The set of one member, whose id is from 0 to {@link Ballot#MAX_MEMBER_ID}. */
    public static long of(final int memberId)
    {
        return 1L << memberId;
    }

    /** The set of members 0 to {@code count - 1}, for a count from 0 to 64. */
    public static long ofFirst(final int count)
    {
        return count == 0 ? EMPTY : -1L >>> Long.SIZE - count;
    }

    public static long with(final long members, final int memberId)
    {
        return members | of(memberId);
    }

    public static long without(final long members, final int memberId)
    {
        return members & ~of(memberId);
    }

    /** Whether a member is in a set; false also for a number that is no member id. */
    public static boolean contains(final long members, final int memberId)
    {
        return memberId >= 0 && memberId <= Ballot.MAX_MEMBER_ID && (members & of(memberId)) != 0;
    }

    public static int size(final long members)
    {
        return Long.bitCount(members);
    }

    /** The member with the lowest id; {@link #NOBODY} if the set is empty. */
    public static int first(final long members)
    {
        return members == EMPTY ? NOBODY : Long.numberOfTrailingZeros(members);
    }

    /**
     * The member with the lowest id above another one; {@link #NOBODY} if there is none. The other id is from 0 to
     * {@link Ballot#MAX_MEMBER_ID} and need not be in the set, which may change between two calls.
     */
    public static int next(final long members, final int memberId)
    {
        return first(members & -2L << memberId);
    }

    /**
     * The next member in turn: as {@link #next}, but the lowest id follows the highest one. Pass {@link #NOBODY} for
     * the first turn; it is returned only if the set is empty.
     */
    public static int nextInTurn(final long members, final int memberId)
    {
        final int next = memberId == NOBODY ? NOBODY : next(members, memberId);
        return next == NOBODY ? first(members) : next;
    }

    /** The ids for people, as in {@code 0, 1, 2}. */
    public static String toString(final long members)
    {
        final StringBuilder ids = new StringBuilder();
        for (int member = first(members); member != NOBODY; member = next(members, member))
        {
            ids.append(ids.length() == 0 ? "" : ", ").append(member);
        }
        return ids.toString();
    }
}
