// SPDX-License-Identifier: Apache-2.0
package io.synod.protocol;

import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

import io.synod.annotation.Internal;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * The layout of a {@link EntryKind#MEMBERSHIP} body, little-endian.
 * <pre>
 *    0       4       6       8               16              24
 *   +-------+-------+-------+---------------+---------------+- - - - - - - - - - - - -+
 *   | epoch | phase1| phase2| voters        | learners      | members, by rising id   |
 *   +-------+-------+-------+---------------+---------------+- - - - - - - - - - - - -+
 *
 *   each member:
 *   +---------------+-------+-------+-------+- - - - - -+- - - - - - -+
 *   | digest        | length| rank  | plan  | address   | 0 to 7 zeros|
 *   +---------------+-------+-------+-------+- - - - - -+- - - - - - -+
 *                   8       10      11      12
 * </pre>
 * The digest is that of the member's incarnation. The rank is 0 if the member's own option {@code priority} counts,
 * else one more than the priority that an operator has given it. The plan is 1 for a learner that is to vote when it
 * has caught up, else 0. The address is for the host, in ASCII; the core does not look at it, nor at the plan.
 */
@Internal
public final class MembershipDescriptor
{
    /** Length of what stands before the members. */
    public static final int HEADER_LENGTH = 24;

    /** The greatest priority: such a member waits longest before it campaigns. */
    public static final int MAX_PRIORITY = 8;

    /** Stands for the priority that the member's own option says. */
    public static final int OWN_PRIORITY = -1;

    /** The most bytes of an address: a host name, a colon and a port. */
    public static final int MAX_ADDRESS_LENGTH = 260;

    private static final int PHASE_1_OFFSET = 4;
    private static final int PHASE_2_OFFSET = 6;
    private static final int VOTERS_OFFSET = 8;
    private static final int LEARNERS_OFFSET = 16;
    private static final int LENGTH_OFFSET = 8;
    private static final int RANK_OFFSET = 10;
    private static final int PLAN_OFFSET = 11;
    private static final int ADDRESS_OFFSET = 12;

    private MembershipDescriptor()
    {
    }

    public static int epoch(final DirectBuffer buffer, final int offset)
    {
        return buffer.getInt(offset, LITTLE_ENDIAN);
    }

    public static int phase1(final DirectBuffer buffer, final int offset)
    {
        return buffer.getShort(offset + PHASE_1_OFFSET, LITTLE_ENDIAN);
    }

    public static int phase2(final DirectBuffer buffer, final int offset)
    {
        return buffer.getShort(offset + PHASE_2_OFFSET, LITTLE_ENDIAN);
    }

    public static long voters(final DirectBuffer buffer, final int offset)
    {
        return buffer.getLong(offset + VOTERS_OFFSET, LITTLE_ENDIAN);
    }

    public static long learners(final DirectBuffer buffer, final int offset)
    {
        return buffer.getLong(offset + LEARNERS_OFFSET, LITTLE_ENDIAN);
    }

    /**
     * Writes what stands before the members, and returns its length. The epoch counts from 1, the phases are sizes of
     * quorums, and voters and learners are each a {@link MemberSet}.
     */
    public static int putHeader(
        final MutableDirectBuffer buffer,
        final int offset,
        final int epoch,
        final int phase1,
        final int phase2,
        final long voters,
        final long learners)
    {
        buffer.putInt(offset, epoch, LITTLE_ENDIAN);
        buffer.putShort(offset + PHASE_1_OFFSET, (short)phase1, LITTLE_ENDIAN);
        buffer.putShort(offset + PHASE_2_OFFSET, (short)phase2, LITTLE_ENDIAN);
        buffer.putLong(offset + VOTERS_OFFSET, voters, LITTLE_ENDIAN);
        buffer.putLong(offset + LEARNERS_OFFSET, learners, LITTLE_ENDIAN);
        return HEADER_LENGTH;
    }

    /** Writes a member where the one before it ends, and returns its length. The address is ASCII and may be empty. */
    public static int putMember(
        final MutableDirectBuffer buffer, final int offset, final long digest, final String address)
    {
        final int length = memberLength(address.length());
        buffer.setMemory(offset, length, (byte)0);
        buffer.putLong(offset, digest, LITTLE_ENDIAN);
        buffer.putShort(offset + LENGTH_OFFSET, (short)address.length(), LITTLE_ENDIAN);
        buffer.putStringWithoutLengthAscii(offset + ADDRESS_OFFSET, address);
        return length;
    }

    /** Gives a member that was written a priority from 0 to {@link #MAX_PRIORITY}, or {@link #OWN_PRIORITY}. */
    public static void setPriority(final MutableDirectBuffer buffer, final int offset, final int priority)
    {
        buffer.putByte(offset + RANK_OFFSET, (byte)(priority + 1));
    }

    /** Says that a member that was written, a learner, is to vote when it has caught up. */
    public static void setNextVoter(final MutableDirectBuffer buffer, final int offset)
    {
        buffer.putByte(offset + PLAN_OFFSET, (byte)1);
    }

    /** Length of a member whose address has this many bytes. */
    public static int memberLength(final int addressLength)
    {
        return BitUtil.align(ADDRESS_OFFSET + addressLength, 8);
    }

    public static long digest(final DirectBuffer buffer, final int offset)
    {
        return buffer.getLong(offset, LITTLE_ENDIAN);
    }

    /** The priority that an operator has given a member; {@link #OWN_PRIORITY} if none did. */
    public static int priority(final DirectBuffer buffer, final int offset)
    {
        return buffer.getByte(offset + RANK_OFFSET) - 1;
    }

    /** Whether a learner is to vote when it has caught up; false for voters. */
    public static boolean isNextVoter(final DirectBuffer buffer, final int offset)
    {
        return buffer.getByte(offset + PLAN_OFFSET) != 0;
    }

    /** The address of a member, which may be empty. */
    public static String address(final DirectBuffer buffer, final int offset)
    {
        return buffer.getStringWithoutLengthAscii(offset + ADDRESS_OFFSET, addressLength(buffer, offset));
    }

    /** The offset of the next member, or the end of the body. */
    public static int nextMember(final DirectBuffer buffer, final int offset)
    {
        return offset + memberLength(addressLength(buffer, offset));
    }

    private static int addressLength(final DirectBuffer buffer, final int offset)
    {
        return buffer.getShort(offset + LENGTH_OFFSET, LITTLE_ENDIAN);
    }

    /**
     * The offset of a member, or -1 if it is none. The buffer holds such a body from its first byte on, or is empty.
     */
    public static int find(final DirectBuffer buffer, final int memberId)
    {
        final long all = buffer.capacity() == 0 ? MemberSet.EMPTY : voters(buffer, 0) | learners(buffer, 0);
        if (!MemberSet.contains(all, memberId))
        {
            return -1;
        }
        int at = HEADER_LENGTH;
        for (int id = MemberSet.first(all); id != memberId; id = MemberSet.next(all, id))
        {
            at = nextMember(buffer, at);
        }
        return at;
    }

    /** Whether bytes from a message are such a body, so that readers can rely on them. */
    public static boolean isWellFormed(final DirectBuffer buffer, final int offset, final int length)
    {
        if (length < HEADER_LENGTH || epoch(buffer, offset) < 1)
        {
            return false;
        }
        final long voters = voters(buffer, offset);
        final long learners = learners(buffer, offset);
        final int count = MemberSet.size(voters);
        final int phase1 = phase1(buffer, offset);
        final int phase2 = phase2(buffer, offset);
        final boolean areQuorums =
            phase1 >= 1 && phase2 >= 1 && phase1 <= count && phase2 <= count && phase1 + phase2 > count;
        return areQuorums && (voters & learners) == 0 &&
            areMembers(buffer, offset + HEADER_LENGTH, offset + length, MemberSet.size(voters | learners));
    }

    private static boolean areMembers(final DirectBuffer buffer, final int from, final int limit, final int count)
    {
        int at = from;
        for (int i = 0; i < count; i++)
        {
            if (limit - at < ADDRESS_OFFSET || digest(buffer, at) == 0)
            {
                return false;
            }
            final int addressLength = addressLength(buffer, at);
            if (addressLength < 0 || addressLength > MAX_ADDRESS_LENGTH || memberLength(addressLength) > limit - at ||
                priority(buffer, at) < OWN_PRIORITY || priority(buffer, at) > MAX_PRIORITY)
            {
                return false;
            }
            at += memberLength(addressLength);
        }
        return at == limit;
    }
}
