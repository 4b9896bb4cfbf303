// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator;

import org.agrona.DirectBuffer;

import io.synod.memory.Memberships;
import io.synod.protocol.Slot;
import io.synod.quorum.Group;
import io.synod.quorum.Membership;
import io.synod.transport.MemberIdentity;
import io.synod.transport.PeerIdentity;

/**
 * Who the member of a machine is. One that has lost its disk is another one with the same id.
 *
 * @param incarnation 0 for the first one.
 * @param description of the membership that its log begins with.
 * @param fromSlot    the slot whose entry made that membership; {@link Slot#NONE} if none did.
 * @param backup      what its log begins with; null if it begins empty.
 */
record SimBirth(int memberId, int incarnation, DirectBuffer description, long fromSlot, DirectBuffer backup)
{
    private static final long CLUSTER_ID = 7;

    static SimBirth first(final int memberId, final Membership membership)
    {
        return new SimBirth(memberId, 0, Memberships.describe(membership, Memberships.digests()), Slot.NONE, null);
    }

    /** Takes the place of a node that has no replica of the log. It never starts. */
    static SimBirth absent(final int memberId)
    {
        return new SimBirth(memberId, 0, null, Slot.NONE, null);
    }

    boolean isAbsent()
    {
        return description == null;
    }

    static long digestOf(final int memberId, final int incarnation)
    {
        return Memberships.digestOf(memberId) + 1000L * incarnation;
    }

    long digest()
    {
        return digestOf(memberId, incarnation);
    }

    Group newGroup()
    {
        return new Group(description, fromSlot);
    }

    PeerIdentity identityIn(final Group group)
    {
        return new PeerIdentity(new MemberIdentity(CLUSTER_ID, 0, memberId), group);
    }
}
