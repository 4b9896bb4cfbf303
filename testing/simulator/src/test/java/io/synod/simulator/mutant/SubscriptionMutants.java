// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

/** Mistakes in the positions of named subscriptions, and in what the log keeps for them. */
final class SubscriptionMutants
{
    private static final String RULES = "replica/PositionRules.java";

    static final List<Mutant> ALL = List.of(
        Mutant.of("A position goes back", "I15", "session/SavedPositions.java",
            "Math.max(saved.nextSequence, nextSequence)",
            "nextSequence"),
        Mutant.of("Snapshots lack the positions", "I15", "retention/SnapshotSections.java",
            "        write(writer, POSITIONS, state.positions());\n",
            ""),
        Mutant.of("The log is truncated as if there were no names", "I15", "retention/Truncation.java",
            "how.apply(replica.snapshots().unneededThrough(throughSlot),",
            "how.apply(throughSlot,"),
        Mutant.of("The log is not kept for subscriptions up to the cap", "I15", "retention/Truncation.java",
            "Math.min(neededPosition, log.positionKeeping(config.subscriptionBytes()))",
            "neededPosition"),
        Mutant.of("The slot with the next command is truncated", "I15", "replica/NeededSlots.java",
            "unneeded.last(firstKept, slot - 1);",
            "unneeded.last(firstKept, slot - 1) + 1;"),
        Mutant.of("A position is reported before it is decided", "I15", "server/PendingProposal.java",
            "return slot <= replica.decidedThrough() ? slot : NONE;",
            "return kind == Kind.POSITION || slot <= replica.decidedThrough() ? slot : NONE;"),
        Mutant.of("A position that an earlier leader proposed is reported", "I15", "server/PendingProposal.java",
            "if (replica.role() != Role.LEADER || replica.leaderBallot() != ballot)",
            "if (kind != Kind.POSITION && (replica.role() != Role.LEADER || replica.leaderBallot() != ballot))"),
        Mutant.of("The answer to an earlier request completes the next one", "I15", "client/AdminRequests.java",
            "repliedNonce == nonce && ",
            ""),
        Mutant.of("Any client moves a name", "I15", RULES,
            "claimant.mayChange(positions.owner(i)) ? move(i, nextSequence) : Proposal.NOT_OWNER",
            "move(i, nextSequence)"),
        Mutant.of("Any client removes a name", "I15", RULES,
            "!claimant.mayChange(positions.owner(i))",
            "positions.owner(i).isEmpty()"),
        Mutant.of("Owners are checked while a change is undecided", "I15", RULES,
            " && changeSlot <= pipeline.decidedThrough()",
            ""),
        Mutant.of("A new leader checks owners before it has decided what it recovered", "I15", RULES,
            "pipeline.hasDecidedOwn() && ",
            ""),
        Mutant.of("Snapshots lack the owners of names", "I15", "session/SavedPositions.java",
            "if (!saved.owner.isEmpty())",
            "if (saved.owner == null)"),
        Mutant.of("Snapshots lack half of a session's owner", "I13", "session/SessionsCopy.java",
            "return table.ownerAt(bucket) >>> Integer.SIZE;",
            "return 0;"));

    private SubscriptionMutants()
    {
    }
}
