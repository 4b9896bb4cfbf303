// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

/** Mistakes in the positions of named subscriptions, and in what the log keeps for them. */
final class SubscriptionMutants
{
    static final List<Mutant> ALL = List.of(
        Mutant.of("A position goes back", "I15", "session/SavedPositions.java",
            "Math.max(saved.nextSequence, nextSequence)",
            "nextSequence"),
        Mutant.of("Snapshots lack the positions", "I15", "retention/SnapshotSections.java",
            "        write(writer, POSITIONS, state.positions());\n",
            ""),
        Mutant.of("The log is truncated as if there were no names", "I15", "retention/Truncation.java",
            "replica.snapshots().unneededThrough(throughSlot)",
            "throughSlot"),
        Mutant.of("The log is not kept for subscriptions up to the cap", "I15", "retention/Truncation.java",
            "Math.min(neededPosition, log.tailPosition() - config.subscriptionBytes())",
            "neededPosition"),
        Mutant.of("The slot with the next command is truncated", "I15", "replica/NeededSlots.java",
            "unneeded.last(firstKept, slot - 1);",
            "unneeded.last(firstKept, slot - 1) + 1;"),
        Mutant.of("A position is told before it is decided", "I15", "server/PendingProposal.java",
            "return slot <= replica.decidedThrough() ? slot : NONE;",
            "return kind == Kind.POSITION || slot <= replica.decidedThrough() ? slot : NONE;"),
        Mutant.of("A position that an earlier leader proposed is told", "I15", "server/PendingProposal.java",
            "if (replica.role() != Role.LEADER || replica.leaderBallot() != ballot)",
            "if (kind != Kind.POSITION && (replica.role() != Role.LEADER || replica.leaderBallot() != ballot))"),
        Mutant.of("The answer to an earlier request counts for the next", "I15", "client/AdminRequests.java",
            "repliedNonce == nonce && ",
            ""));

    private SubscriptionMutants()
    {
    }
}
