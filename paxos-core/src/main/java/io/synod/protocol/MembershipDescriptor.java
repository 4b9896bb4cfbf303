// SPDX-License-Identifier: Apache-2.0
package io.synod.protocol;

import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

import io.synod.annotation.Internal;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * The layout of a {@link EntryKind#MEMBERSHIP} body, little-endian.
 *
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
 * The digest identifies the member's incarnation (data directory). The rank is 0 if the member's own {@code priority}
 * option applies, and otherwise one more than the priority that an operator assigned. The plan is 1 for a learner that
 * will be promoted once it has caught up, and otherwise 0. The address is ASCII. The core ignores the address and the
 * plan.
 */
@Internal
public final class MembershipDescriptor
{
    public static final int HEADER_LENGTH = 24;

    /** The highest priority number. A member with this priority waits longest before it campaigns. */
    public static final int MAX_PRIORITY = 8;

    /** Means that no priority was assigned, so the member's own {@code priority} option applies. */
    public static final int OWN_PRIORITY = -1;

    /** The maximum length of {@code host:port}, in bytes. */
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
     * Writes the header and returns its length. Epochs start at 1. {@code phase1} and {@code phase2} are quorum sizes.
     * {@code voters} and {@code learners} are {@link MemberSet}s.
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

    /** Writes one member's record and returns its length. The address is ASCII and may be empty. */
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

    /** Sets the priority in a member's record: from 0 to {@link #MAX_PRIORITY}, or {@link #OWN_PRIORITY}. */
    public static void setPriority(final MutableDirectBuffer buffer, final int offset, final int priority)
    {
        buffer.putByte(offset + RANK_OFFSET, (byte)(priority + 1));
    }

    /** Marks a learner's record for promotion to voter once the learner has caught up. */
    public static void setNextVoter(final MutableDirectBuffer buffer, final int offset)
    {
        buffer.putByte(offset + PLAN_OFFSET, (byte)1);
    }

    public static int memberLength(final int addressLength)
    {
        return BitUtil.align(ADDRESS_OFFSET + addressLength, 8);
    }

    public static long digest(final DirectBuffer buffer, final int offset)
    {
        return buffer.getLong(offset, LITTLE_ENDIAN);
    }

    /** The priority that an operator assigned to a member, or {@link #OWN_PRIORITY}. */
    public static int priority(final DirectBuffer buffer, final int offset)
    {
        return buffer.getByte(offset + RANK_OFFSET) - 1;
    }

    /** Whether a learner will be promoted once it has caught up; false for voters. */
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

    /** Returns the offset of a member's record, or -1. The buffer must be empty or contain a body at offset 0. */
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

    /** Validates a received body, so that later readers need no checks. */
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
