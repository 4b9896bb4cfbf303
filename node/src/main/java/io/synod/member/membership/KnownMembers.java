// SPDX-License-Identifier: Apache-2.0
package io.synod.member.membership;

import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.protocol.MemberSet;
import io.synod.protocol.MembershipDescriptor;
import io.synod.quorum.Group;
import io.synod.quorum.Quorum;
import io.synod.transport.aeron.MemberAddresses;

/**
 * The membership that a member starts with.
 *
 * @param description encoded as a {@link MembershipDescriptor}.
 * @param fromSlot    the slot of the entry that established it; 0 for the initial membership.
 * @param formation   identifies the cluster to clients.
 */
public record KnownMembers(DirectBuffer description, long fromSlot, long formation)
{
    /** The initial membership: all members vote, with majority quorums. */
    static KnownMembers first(
        final int epoch, final long[] digests, final MemberAddresses addresses, final long formation)
    {
        long voters = MemberSet.EMPTY;
        for (int id = 0; id < digests.length; id++)
        {
            if (digests[id] != 0)
            {
                voters = MemberSet.with(voters, id);
            }
        }
        final Quorum quorum = Quorum.majority(MemberSet.size(voters));
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        int length = MembershipDescriptor.putHeader(
            buffer, 0, epoch, quorum.phase1(), quorum.phase2(), voters, MemberSet.EMPTY);
        for (int id = MemberSet.first(voters); id != MemberSet.NOBODY; id = MemberSet.next(voters, id))
        {
            final String address = addresses.contains(id) ? addresses.address(id).endpoint() : "";
            length += MembershipDescriptor.putMember(buffer, length, digests[id], address);
        }
        return new KnownMembers(new UnsafeBuffer(buffer.byteArray(), 0, length), 0, formation);
    }

    public Group newGroup()
    {
        return new Group(description, fromSlot);
    }
}
