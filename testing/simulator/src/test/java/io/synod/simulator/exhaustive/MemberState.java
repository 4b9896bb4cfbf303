// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.exhaustive;

import java.util.List;

import org.agrona.collections.Int2IntHashMap;

import io.synod.protocol.Role;

/**
 * A state of one member, as the search needs to know it.
 *
 * @param parent         the state before; -1 if this is the first.
 * @param input          that led here from there.
 * @param sentTo         for each receiver the messages this member has sent since the prelude, in rising order.
 * @param facts          number of the facts it has made.
 * @param campaigns      that it has begun.
 * @param crashes        that it has been through.
 * @param recordsToForce how many records are not known to be durable.
 * @param recordsAtStake how many records a crash may take away.
 * @param next           the states that inputs lead to, as far as they are known.
 */
record MemberState(
    int parent,
    int input,
    List<int[]> sentTo,
    int facts,
    int campaigns,
    int crashes,
    Role role,
    int recordsToForce,
    int recordsAtStake,
    Int2IntHashMap next)
{
    boolean hasToForce()
    {
        return recordsToForce > 0;
    }
}
