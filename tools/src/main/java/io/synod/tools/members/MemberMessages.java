// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.members;

import io.synod.node.MemberChangeResult;
import io.synod.protocol.MemberSet;

/** The messages of the {@code member} commands. */
final class MemberMessages
{
    static final String NO_LEADER = "there is no leader, or no member responds; run 'synod doctor' to find the cause";

    private MemberMessages()
    {
    }

    static String survives(final long voters)
    {
        final int count = MemberSet.size(voters);
        final int spare = (count - 1) / 2;
        return "members " + MemberSet.toString(voters) + " vote, so the cluster survives the failure of " +
            (spare == 0 ? "none" : Integer.toString(spare));
    }

    static String of(final MemberChangeResult result, final int memberId)
    {
        return switch (result)
        {
            case NO_APPLICANT ->
                "no process is asking to join as member " + memberId + ": start it with --join and an empty --dir";
            case ADDRESS_TAKEN -> "another member has the address of member " + memberId + ": remove that one first";
            case LEFT_BEHIND ->
                "a voter has been unreachable since the last change, and could not find the other members " +
                    "afterwards: restart, remove or replace it first";
            case NO_CHANGE -> "member " + memberId +
                " does not exist or is already in that state: see 'synod member list'";
            case TOO_MANY_AT_ONCE -> "too many voters would change at once: change one at a time";
            case NOT_A_VOTER -> "member " + memberId + " is not a voter, or is already the leader";
            case NOT_CAUGHT_UP -> "member " + memberId + " has not caught up yet, or is unreachable";
            case NO_QUORUM -> "too many of the resulting voters are unreachable: the cluster would lose its quorum";
            default -> "another change is in progress, or the leader has just changed";
        };
    }
}
