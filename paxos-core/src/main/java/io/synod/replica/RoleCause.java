// SPDX-License-Identifier: Apache-2.0
package io.synod.replica;

/** Why a member started a campaign or stepped down. Used only for diagnostics. */
public enum RoleCause
{
    /** It has done neither yet. */
    NONE,

    /** It campaigns: no leader was alive. */
    LEADER_LOST,

    /** It campaigns at the leader's request, or has stepped down because its successor is campaigning. */
    HANDED_OVER,

    /** It campaigns because {@code Replica.campaign} was called. */
    ORDERED,

    /** It stepped down because its disk stalled. */
    DISK_STALLED,

    /** It stepped down because too few voters are reachable or have space, or because it is no longer a voter. */
    NO_QUORUM,

    /** It stepped down because another member campaigns or leads at a higher ballot. */
    HIGHER_BALLOT,

    /** It stepped down because it cannot read one of its undecided entries. */
    DAMAGED_ENTRY
}
