// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import io.synod.protocol.Proposal;

/** The outcome of a membership change. */
public enum MemberChangeResult
{
    /** The change is decided. */
    DONE(0),

    /** There is no leader, or it did not respond in time. The change may still take effect. */
    NO_LEADER(Proposal.NOT_LEADER),

    /** The leader is busy with another change, or a member that is to be removed still has named logs. */
    BUSY(Proposal.WINDOW_FULL),

    /** The leader's disk is full. */
    DISK_FULL(Proposal.JOURNAL_FULL),

    /** Leadership can be transferred only to another voter. */
    NOT_A_VOTER(Proposal.NOT_A_VOTER),

    /** The member is the leader, and no other voter can take over. */
    LEADER_LEAVES(Proposal.LEADER_LEAVES),

    /** Too many voters would change at the same time. */
    TOO_MANY_AT_ONCE(Proposal.QUORUMS_APART),

    /** The member has not caught up with the log, or is unreachable. */
    NOT_CAUGHT_UP(Proposal.NOT_CAUGHT_UP),

    /** Too many of the resulting voters are down, so the cluster would lose its quorum. */
    NO_QUORUM(Proposal.NO_QUORUM),

    /** No node is asking to join with this id. */
    NO_APPLICANT(Proposal.NO_APPLICANT),

    /** There is no such member. */
    NO_CHANGE(Proposal.NO_CHANGE),

    /** Another member already has the joining node's address. */
    ADDRESS_TAKEN(Proposal.ADDRESS_TAKEN),

    /** A remaining voter has been down since the last change, and would be unable to find the cluster again. */
    LEFT_BEHIND(Proposal.LEFT_BEHIND);

    private final long code;

    MemberChangeResult(final long code)
    {
        this.code = code;
    }

    static MemberChangeResult of(final long code)
    {
        for (final MemberChangeResult result : values())
        {
            if (result.code == code)
            {
                return result;
            }
        }
        return BUSY;
    }

    /** Returns true if retrying cannot change the outcome. */
    boolean isFinal()
    {
        return switch (this)
        {
            case NO_APPLICANT, NO_CHANGE, TOO_MANY_AT_ONCE, NOT_A_VOTER, ADDRESS_TAKEN -> true;
            default -> false;
        };
    }
}
