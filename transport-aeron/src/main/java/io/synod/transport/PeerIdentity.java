// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.protocol.Ballot;
import io.synod.protocol.MemberSet;
import io.synod.protocol.MembershipDescriptor;
import io.synod.protocol.Slot;
import io.synod.quorum.Group;

/**
 * The identity of this member and the incarnations of its peers. They are sent in each frame, and checked in each
 * received one. Follows each change of the membership.
 */
public final class PeerIdentity
{
    /** Length of an array of digests, with one element for each possible member id. */
    public static final int DIGESTS_LENGTH = Ballot.MAX_MEMBER_ID + 1;

    /** Cluster, group and id of this member. */
    final MemberIdentity own;
    private final Group group;

    /** The identity of a member whose membership can change: it follows the group that its replica works with. */
    public PeerIdentity(final MemberIdentity own, final Group group)
    {
        requireMember(group.membership().members(), own.memberId());
        this.own = own;
        this.group = group;
    }

    /**
     * Checks and copies the arguments.
     *
     * @param epoch   number of the membership, from 1.
     * @param members a {@link MemberSet} of all members whose frames are accepted, and this one.
     * @param digests 64-bit digest of each member's incarnation, by member id; {@link #DIGESTS_LENGTH} of them, not 0
     *                for a member.
     */
    public PeerIdentity(final MemberIdentity own, final int epoch, final long members, final long[] digests)
    {
        MemberIdentity.require(epoch >= 1, "epoch", epoch, "must be >= 1");
        requireMember(members, own.memberId());
        MemberIdentity.require(
            digests.length == DIGESTS_LENGTH, "digests.length", digests.length, "must be " + DIGESTS_LENGTH);
        for (int i = 0; i < DIGESTS_LENGTH; i++)
        {
            MemberIdentity.require(
                !MemberSet.contains(members, i) || digests[i] != 0, "digests[" + i + "]", digests[i],
                "must not be 0 for a member of members=" + members);
        }
        this.own = own;
        group = new Group(describe(epoch, members, digests), Slot.NONE);
    }

    private static DirectBuffer describe(final int epoch, final long members, final long[] digests)
    {
        final int majority = MemberSet.size(members) / 2 + 1;
        final int length = MembershipDescriptor.HEADER_LENGTH +
            MemberSet.size(members) * MembershipDescriptor.memberLength(0);
        final UnsafeBuffer description = new UnsafeBuffer(new byte[length]);
        int at = MembershipDescriptor.putHeader(description, 0, epoch, majority, majority, members, MemberSet.EMPTY);
        for (int id = MemberSet.first(members); id != MemberSet.NOBODY; id = MemberSet.next(members, id))
        {
            at += MembershipDescriptor.putMember(description, at, digests[id], "");
        }
        return description;
    }

    static void requireMember(final long members, final int memberId)
    {
        MemberIdentity.require(
            MemberSet.contains(members, memberId), "members", members, "must have the bit of memberId=" + memberId);
    }

    public int memberId()
    {
        return own.memberId();
    }

    public int epoch()
    {
        return group.epoch();
    }

    /** All members, including this one, and those that were just removed. */
    long members()
    {
        return group.known();
    }

    /** Whether a number is the id of a member, this one included. */
    public boolean isMember(final int id)
    {
        return MemberSet.contains(group.known(), id);
    }

    /** The digest of a member's incarnation; not 0. */
    public long digest(final int id)
    {
        return group.digest(id);
    }
}
