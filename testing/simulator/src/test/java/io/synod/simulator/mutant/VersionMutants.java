// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

/** Mistakes in activating versions of state machines. For {@link io.synod.simulator.run.VersionsRun}. */
final class VersionMutants
{
    private static final String ROLLOUT = "applier/VersionRollout.java";
    private static final String TALLY = "applier/VersionTally.java";

    static final List<Mutant> ALL = List.of(
        Mutant.of("A majority with the new code is enough", "U2", ROLLOUT,
            "if (tally.allAgree(members))", "if (tally.majorityAgrees(members))"),
        Mutant.of("A member's answer counts although it has been rolled back since", "U2", TALLY,
            "        agreeing = MemberSet.EMPTY;\n", ""),
        Mutant.of("Different builds with the same version agree", "U2", TALLY,
            "isSameVersion && report.schemaHash() == expectedHash;", "isSameVersion;"),
        Mutant.of("A leader polls only once", "U3", ROLLOUT,
            "long ROUND_NS = 1_000_000_000L;", "long ROUND_NS = 1_000_000_000_000L;"),
        Mutant.of("An operator's request is ignored", "U3", ROLLOUT,
            "orderedUntilNs = nowNs + ORDER_NS;", "orderedUntilNs = nowNs;"),
        Mutant.of("The first command does not wait for the activation", "U4", ROLLOUT,
            "return holds || isWindowFull;", "return isWindowFull;"),
        Mutant.of("The first command waits for a member that is down", "U4", ROLLOUT,
            "isCommandWaiting |= holds;", "isCommandWaiting = false;"),
        Mutant.of("Only the leader's option decides whether activation is manual", "U5", ROLLOUT,
            "return !tally.anyIsManual() || isOrdered() || isFirst(tally);", "return true;"),
        Mutant.of("Code that is too old keeps running", "U6", "machine/VersionedPart.java",
            "if (version > supported)", "if (version < 0)"),
        Mutant.of("A restore does not switch to the snapshot's version", "U1", "machine/Applier.java",
            "            versions.restore(state.versions());\n", ""));

    private VersionMutants()
    {
    }
}
