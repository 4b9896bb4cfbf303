// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

/**
 * Mistakes with memberships that change: {@code docs/internals/protocol-membership.md} 11. For {@link ChangingMembers}.
 * Not here: a vote that another incarnation takes over, which is wrong only while the old one still runs, and an absent
 * voter that is left behind, which takes more changes than a run has ({@code ChangeMembershipTest} for both); and an
 * old membership that replaces a newer one, which the log soon puts right ({@code GroupTest}).
 */
final class MembershipMutants
{
    static final List<Mutant> ALL = List.of(
        Mutant.of("Entries are proposed after an undecided membership", "11 NoStop", "replica/Leader.java",
            "return proposer.membershipSlot() > log.decidedThrough();",
            "return proposer.membershipSlot() < 0;"),
        Mutant.of("A candidate recovers past a membership that it finds", "11 FoundIsDecided", "role/Campaign.java",
            "        certainThrough = recovered.firstMembership(recoveryEnd - 1);\n",
            ""),
        Mutant.of("Quorums of two memberships need not intersect", "11 Meet; I8", "replica/MembershipRules.java",
            "if (!membership.get().meets(next))",
            "if (next.epoch() < 0)"),
        Mutant.of("A removed member stops before the others know", "11 Farewell", "replica/RemovalShutdown.java",
            "        return step.nowNs() - knownSinceNs >= delayNs;\n",
            "        return true;\n")
            .and("if (!isRemoved() || !isKnown())", "if (!isRemoved())"),
        Mutant.of("The votes of learners count after a change", "11, I7", "quorum/AckTable.java",
            "final long voters = membership.voters();",
            "final long voters = membership.get().members();")
            .and("if (membership.isVoter(memberId) && acceptedThrough", "if (acceptedThrough"));

    private MembershipMutants()
    {
    }
}
