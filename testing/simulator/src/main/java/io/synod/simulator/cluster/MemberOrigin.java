// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.cluster;

import org.agrona.DirectBuffer;

import io.synod.memory.Memberships;
import io.synod.protocol.Slot;

/**
 * The identity and initial state of a member. A member that replaces one with a lost disk has the same id, but a new
 * incarnation.
 *
 * @param incarnation 0 for the first member with this id.
 * @param description the encoded membership with which its log begins.
 * @param fromSlot    the slot of the entry that established that membership; {@link Slot#NONE} if there is none.
 * @param backup      the backup that it is restored from; null if it starts empty.
 */
public record MemberOrigin(int memberId, int incarnation, DirectBuffer description, long fromSlot, DirectBuffer backup)
{
    static long digestOf(final int memberId, final int incarnation)
    {
        return Memberships.digestOf(memberId) + 1000L * incarnation;
    }

    public long digest()
    {
        return digestOf(memberId, incarnation);
    }
}
