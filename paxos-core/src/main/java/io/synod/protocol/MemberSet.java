// SPDX-License-Identifier: Apache-2.0
package io.synod.protocol;

import io.synod.annotation.Internal;

/**
 * A set of members as a bit mask in one {@code long}: bit {@code i} is set if member {@code i} is in the set. It needs
 * no allocation, and is written to messages and records unchanged. Combine sets with {@code |}, {@code &} and
 * {@code & ~}. To iterate:
 *
 * <pre>
 *   for (int peer = MemberSet.first(peers); peer != MemberSet.NOBODY; peer = MemberSet.next(peers, peer))
 * </pre>
 */
@Internal
public final class MemberSet
{
    public static final long EMPTY = 0;

    /** The member id that means "no such member". */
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

    /** Whether a member is in a set. Returns false for an id that is out of range. */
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
     * Returns the lowest member id above {@code memberId}, or {@link #NOBODY}. {@code memberId} must be from 0 to
     * {@link Ballot#MAX_MEMBER_ID}. It need not be in the set, so the set may change during an iteration.
     */
    public static int next(final long members, final int memberId)
    {
        return first(members & -2L << memberId);
    }

    /**
     * Round-robin variant of {@link #next}: wraps around to the lowest id. Pass {@link #NOBODY} to start. Returns
     * {@code NOBODY} only if the set is empty.
     */
    public static int nextInTurn(final long members, final int memberId)
    {
        final int next = memberId == NOBODY ? NOBODY : next(members, memberId);
        return next == NOBODY ? first(members) : next;
    }

    /** Names a set of members, as in {@code member 2} or {@code members 0, 1}. */
    public static String describe(final long members)
    {
        return (size(members) == 1 ? "member " : "members ") + toString(members);
    }

    /** Formats the ids, as in {@code 0, 1, 2}. */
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
