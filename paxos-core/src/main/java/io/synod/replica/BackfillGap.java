// SPDX-License-Identifier: Apache-2.0
package io.synod.replica;

/**
 * Entries that a member has given up, although a peer may retain them.
 *
 * @param throughSlot the last slot that the member's log lacks.
 * @param unreachable the peers that may retain some of the entries, but were unreachable; a set of member ids.
 * @param isDamaged   whether a peer retains the last slot, but has not sent it.
 */
public record BackfillGap(long throughSlot, long unreachable, boolean isDamaged)
{
}
