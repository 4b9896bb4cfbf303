// SPDX-License-Identifier: Apache-2.0
package io.synod.machine;

import io.synod.protocol.MemberSet;

/**
 * A known difference between this member's state and its peers' states.
 *
 * @param peers    the peers that have another state, as a {@link MemberSet}.
 * @param sequence the first command after which one of them is known to differ.
 * @param isBacked whether a majority of the members has this member's state.
 */
public record Divergence(long peers, long sequence, boolean isBacked)
{
    /** Describes the difference, from the point of view of the member that has found it. */
    public String describe()
    {
        return (MemberSet.size(peers) == 1 ? "member " : "members ") + MemberSet.toString(peers) +
            (MemberSet.size(peers) == 1 ? " has" : " have") + " another state after command " + sequence + "; " +
            (isBacked ? "a majority has this member's state" : "no majority is known to agree on one state");
    }
}
