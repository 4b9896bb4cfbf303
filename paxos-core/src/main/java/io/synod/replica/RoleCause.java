// SPDX-License-Identifier: Apache-2.0
package io.synod.replica;

import io.synod.annotation.Internal;

/** Why a member began to campaign, or ceased to lead. For people: nothing depends on it. */
@Internal
public enum RoleCause
{
    /** It has done neither yet. */
    NONE,

    /** It campaigns: no leader was alive. */
    LEADER_LOST,

    /** It campaigns because the leader has asked it to, or leads no longer because a peer has followed that wish. */
    HANDED_OVER,

    /** It campaigns because its host has told it to. */
    ORDERED,

    /** It leads no longer: its disk has made no progress. */
    DISK_STALLED,

    /** It leads no longer: it reaches too few voters, or has lost its vote. */
    NO_QUORUM,

    /** It leads no longer: another member campaigns or leads at a higher ballot. */
    HIGHER_BALLOT
}
