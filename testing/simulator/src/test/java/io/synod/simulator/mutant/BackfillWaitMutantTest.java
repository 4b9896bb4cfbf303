// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

import io.synod.scripts.BackfillTest;

/** Mistakes in how long a backfill waits for a peer that is down. */
@Tag("mutants-log")
@Tag("once")
@Tag("slow")
class BackfillWaitMutantTest
{
    private static final String BACKFILL = "replica/Backfill.java";
    private static final String RETAINED = "protocol-truncation.md, backfill";

    private static final List<Mutant> MUTANTS = List.of(
        Mutant.of("The peer that retains more is waited for only briefly", RETAINED, BACKFILL,
            "hasCopied && membership.isVoter(memberId) ? unreachable : links.withKnownLog(unreachable)",
            "hasCopied ? unreachable : MemberSet.EMPTY"),
        Mutant.of("A restart ends the wait for that peer", RETAINED, BACKFILL,
            "hasCopied && membership.isVoter(memberId) ? unreachable : ", ""),
        Mutant.of("A removed peer is still waited for", RETAINED, BACKFILL, " & ~removals.find(snapshot)", ""),
        Mutant.of("A peer is waited for although the retention has moved on", RETAINED, BACKFILL,
            "isUnneeded || isLeaderless", "isLeaderless"),
        Mutant.of("A peer is waited for although nobody can lead", RETAINED, BACKFILL,
            "isUnneeded || isLeaderless", "isUnneeded"));

    @TestFactory
    List<DynamicTest> killsEveryMutant()
    {
        return MutantSuite.of(getClass(), MutantGroup.of(BackfillTest.class, MUTANTS, 1));
    }
}
