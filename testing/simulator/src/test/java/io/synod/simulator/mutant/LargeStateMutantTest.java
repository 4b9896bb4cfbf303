// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** Breaks the rules for who pauses to read a large state, and when. */
@Tag("mutants-log")
@Tag("once")
@Tag("slow")
final class LargeStateMutantTest
{
    private static final String RULE = "machine-health.md, large states";
    private static final String HASHES = "machine/StateHashes.java";
    private static final String TURN = "retention/SnapshotTurn.java";
    private static final String ROTATION = "applier/LeaderRotation.java";
    private static final List<Mutant> ALL = List.of(
        Mutant.of("A leader hashes", RULE, HASHES, "return mayPause && ", "return "),
        Mutant.of("A candidate finishes its hash", RULE, HASHES, "if (!mayPause)", "if (false)"),
        Mutant.of("Hashes of different slots are compared", RULE, HASHES, " ^ part.slot * KEY_MIX", ""),
        Mutant.of("A slow member hashes all the time", RULE, HASHES, "periodNs = minPeriodNs", "periodNs = 1"),
        Mutant.of("A hash outlasts a restore", RULE, HASHES, "part -> part.slot = Slot.NONE", "part -> {}"),
        Mutant.of("A leader pauses for its snapshot", RULE, TURN,
            "return replica.role() == Role.FOLLOWER && view.isLeaderAlive();", "return true;"),
        Mutant.of("Voters begin their snapshots together", RULE, TURN, " || !isOwnTurn", ""),
        Mutant.of("A voter pauses although a peer does", RULE, TURN, "areAllReady &= !view.isHeard(peer);", ""),
        Mutant.of("An unready peer prevents snapshots", RULE, TURN, " && waitedNs < MAX_WAIT_NS", ""),
        Mutant.of("A leader's state is never compared", RULE, ROTATION, "replica.handOver(successor.getAsInt());", ""),
        Mutant.of("The successor hands over too", RULE, ROTATION, "isRotating && wasLeader", "isRotating"),
        Mutant.of("An idle log does not begin the period", RULE, ROTATION, " || replica.tick() > 0", ""));

    @TestFactory
    List<DynamicTest> killsEveryMutant()
    {
        return MutantSuite.of(getClass(), MutantGroup.of(LargeStateScripts.class, ALL, 3));
    }
}
