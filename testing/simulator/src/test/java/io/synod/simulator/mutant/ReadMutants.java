// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

/**
 * Mistakes with reads: {@code docs/internals/protocol-reads.md} 12. For {@link ReadingSeeds}. Not here: a member
 * confirms that has promised another leader, which is wrong only with quorums of unequal size, if it does not hear the
 * new one ({@code ReadRoundsTest}).
 */
final class ReadMutants
{
    /** Also for {@link io.synod.simulation.MachineLeaseSeeds}. */
    static final Mutant EARLY_LEADER =
        Mutant.of("A new leader decides while the old one may read", "12, I18", "role/ReadLease.java",
            "        if (others == MemberSet.EMPTY)\n        {\n            delayNs = 0;\n        }\n",
            "        delayNs = 0;\n");

    static final List<Mutant> ALL = List.of(
        Mutant.of("A leader reads without asking a quorum", "12, I18", "role/ReadRounds.java",
            "membership.get().countVoters(voters) >= membership.quorum().phase2()",
            "voters != 0"),
        Mutant.of("A response from before the read confirms it", "12, I18", "role/ReadRounds.java",
            "wanted = current + 1;",
            "wanted = Math.max(current, 1);"),
        Mutant.of("A new leader reads before it knows what was decided", "12, I18", "replica/ReplicaReads.java",
            "return leader.pipeline.hasDecidedOwn() ? rounds.start() : Proposal.WINDOW_FULL;",
            "return rounds.start();"),
        EARLY_LEADER);

    /** For {@link io.synod.scripts.SuspendedLeaderTest}. */
    static final List<Mutant> SUSPENSIONS = List.of(
        Mutant.of("A lease starts at the response, not the request", "12, I18", "role/ReadRounds.java",
            "        count(ballot);\n        final boolean isCovered",
            "        askedNs = answered < asked ? nowNs : askedNs;\n" +
                "        askedWallNs = answered < asked ? lease.wallNs() : askedWallNs;\n" +
                "        count(ballot);\n        final boolean isCovered"),
        Mutant.of("A lease outlasts a suspension", "12, I18", "role/ReadLease.java", " && wallNs < untilWallNs", ""),
        Mutant.of("A lease starts at the response on the wall clock", "12, I18", "role/ReadLease.java",
            "untilWallNs = askedWallNs + ", "untilWallNs = wallNs + "),
        Mutant.of("A lease runs on the wall clock alone", "12, I18", "role/ReadLease.java", "nowNs < untilNs && ", ""));

    private ReadMutants()
    {
    }
}
