// SPDX-License-Identifier: Apache-2.0
package io.synod.session;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.protocol.Ballot;
import io.synod.protocol.Slot;

/**
 * The consensus core's part of a snapshot: the state that the log has produced up to a slot. With it, a member can
 * continue after that slot without the earlier entries. It is the same on every member, except for the ballot.
 *
 * @param slot         the last slot that it covers; {@link Slot#NONE} for the empty log.
 * @param ballot       the highest ballot at which the entries up to the slot were accepted.
 * @param nextSequence the sequence of the first command after the slot.
 * @param sessions     the open sessions and their last requests, for {@link SessionTable#load}.
 * @param positions    the positions of named subscriptions, for {@link SavedPositions#load}.
 * @param membership   the {@link io.synod.protocol.MembershipDescriptor} that applies after the slot; empty for the
 *                     initial membership.
 */
public record LogState(
    long slot,
    long ballot,
    long nextSequence,
    long timeNs,
    DirectBuffer sessions,
    DirectBuffer positions,
    DirectBuffer membership)
{
    /** The state before the first slot. */
    public static final LogState EMPTY = new LogState(
        Slot.NONE, Ballot.NONE, 1, 0, new UnsafeBuffer(0, 0), new UnsafeBuffer(0, 0), new UnsafeBuffer(0, 0));
}
