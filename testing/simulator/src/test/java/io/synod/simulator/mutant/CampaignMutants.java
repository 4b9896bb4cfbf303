// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

/** Mistakes in phase 1 and in quorums: {@code docs/internals/protocol.md} 1 and 3. */
final class CampaignMutants
{
    static final List<Mutant> ALL = List.of(
        // Promises that count.
        Mutant.of("A promise of an earlier ballot still counts in the next campaign", "3.2; history 3",
            "role/Campaign.java",
            "        complete = MemberSet.EMPTY;\n",
            ""),
        Mutant.of("A promise counts though one of its parts is missing", "3.2; history 11", "role/Campaign.java",
            "part.fromSlot() <= wantedFrom[from] && part.slotLimit() >= wantedFrom[from];",
            "part.slotLimit() >= wantedFrom[from];"),
        Mutant.of("A promise is counted as soon as its first part arrives", "3.2; history 11", "role/Campaign.java",
            "        if (part.isLast())\n",
            "        if (part.slotLimit() > Slot.NONE)\n"),
        Mutant.of("A promise omits the entries below its chain", "3.2; history 11", "role/PromiseStream.java",
            "final long first = Math.max(nextSlot, journal.firstSlotKept());",
            "final long first = Math.max(nextSlot, acceptor.chainFrom());"),

        // Damaged entries.
        Mutant.of("A damaged slot is not reported", "3.3; history 35", "role/PromiseStream.java",
            "else if (journal.isFaulty(slot))",
            "else if (slot < 0)"),
        Mutant.of("A learner skips damaged slots", "4.6; history 35", "role/Learner.java",
            "                break;\n",
            "                decidedThrough = next;\n"),

        Mutant.of("A damaged slot is acknowledged again after a restart", "9; history 35", "role/Acceptor.java",
            "        damage.findFrom(chainFrom, chainFrom, acceptedThrough);\n",
            ""),
        Mutant.of("Slots after a damaged one are acknowledged when more arrive", "9; history 35",
            "replica/LocalLog.java",
            "gate.deferAccepted(position, ballot, acceptor.acknowledgedThrough());",
            "gate.deferAccepted(position, ballot, acceptor.acceptedThrough());"),

        // Quorums.
        Mutant.of("A phase-1 quorum is one too small", "1, I8; history 10", "role/Campaign.java",
            "    public boolean hasQuorum()\n    {\n",
            "    public boolean hasQuorum()\n    {\n        if (" +
                "complete != 0 && membership.get().countVoters(complete) >= " +
                "membership.quorum().phase1() - 1)\n        {\n            return true;\n        }\n"),
        Mutant.of("A phase-2 quorum is one too small", "1, I8; history 10", "quorum/AckTable.java",
            "final int needed = membership.quorum().phase2();",
            "final int needed = Math.max(1, membership.quorum().phase2() - 1);"),
        Mutant.of("The two quorums need not intersect", "1, I8; history 10", "quorum/Quorum.java",
            "        if (phase1 + phase2 <= memberCount)\n",
            "        phase1 = Math.max(1, memberCount - phase2);\n        if (phase1 > memberCount)\n"),
        Mutant.of("Phase 2 uses the quorum size of phase 1", "1, I8", "quorum/AckTable.java",
            "final int needed = membership.quorum().phase2();",
            "final int needed = membership.quorum().phase1();"),
        Mutant.of("A learner's vote counts", "1, I7; history 18", "quorum/AckTable.java",
            "final long voters = membership.voters();",
            "final long voters = membership.get().members();")
            .and("if (membership.isVoter(memberId) && acceptedThrough", "if (acceptedThrough"),

        // The recovery end and the values.
        Mutant.of("Slots above the recovery end are recovered too", "3.3 NoVoid; history 19", "role/Campaign.java",
            "return Math.max(sourceThrough, decidedThrough);",
            "long top = Math.max(sourceThrough, decidedThrough); " +
                "while (recovered.isReported(top + 1)) { top++; } return top;"),
        Mutant.of("The source is the longest log, whatever its ballot", "3.3 RecoveryEndLow; history 9",
            "role/Campaign.java",
            "if (chainBallots[id] > sourceBallot ||" +
                "\n                chainBallots[id] == sourceBallot && acceptedThroughs[id] > sourceThrough)",
            "if (acceptedThroughs[id] > sourceThrough)"),
        Mutant.of("The source is any log of the greatest ballot, not the longest", "3.3 RecoveryEndLow; history 9",
            "role/Campaign.java",
            "if (chainBallots[id] > sourceBallot ||" +
                "\n                chainBallots[id] == sourceBallot && acceptedThroughs[id] > sourceThrough)",
            "if (chainBallots[id] > sourceBallot)"),
        Mutant.of("The first value that is reported is recovered", "3.3; history 13", "role/RecoveredSlots.java",
            "if (ballot > ballots[i])",
            "if (ballots[i] == Ballot.NONE)"),
        Mutant.of("The value of the lowest ballot is recovered", "3.3; history 13", "role/RecoveredSlots.java",
            "if (ballot > ballots[i])",
            "if (ballots[i] == Ballot.NONE || ballot < ballots[i])"),
        Mutant.of("The candidate's own value is recovered where it has one", "3.3; history 13",
            "replica/Candidate.java",
            "            if (!log.acceptor.hasValue(value))\n",
            "            journal.read(value.slot(), value);\n" +
                "            if (!log.acceptor.hasValue(value))\n"),
        Mutant.of("A campaign starts after the accepted slots, not the decided ones", "3.1 Stuck; history 19",
            "replica/Candidate.java",
            "        final long fromSlot = log.decidedThrough() + 1;\n",
            "        final long fromSlot = " +
            "Math.max(log.acceptor.acceptedThrough(), log.decidedThrough()) + 1;\n"),
        Mutant.of(
            "A body is taken from a member that has another value", "3.4; history 35", "replica/Candidate.java",
            "if (entry.originBallot() != value.originBallot() || entry.checksum() != value.checksum())",
            "if (entry.slot() != value.slot())")
            .and("role/RecoveredSlots.java",
                "                holders[i] = MemberSet.EMPTY;\n",
                ""),
        Mutant.of("A candidate leads before its recovered slots are stored", "3.5; history 39",
            "replica/Candidate.java",
            "                return workCount + fetch();\n",
            "                fetch();\n                break;\n")
            .and(
                "Stage.RECOVERING && campaign.nextSlot() > campaign.recoveryEnd();\n",
                "Stage.RECOVERING;\n"),

        // The end of a ballot.
        Mutant.of("A candidate continues after promising a higher ballot", "4.7; history 8",
            "replica/MemberRole.java",
            "else if (role == Role.CANDIDATE && ballot > candidate.ballot())",
            "else if (role == Role.CANDIDATE && ballot < candidate.ballot())"),
        Mutant.of("A leader continues after promising a higher ballot", "4.7; history 8",
            "replica/MemberRole.java",
            "if (role == Role.LEADER && ballot > leader.ballot())",
            "if (role == Role.LEADER && ballot < leader.ballot())"),
        Mutant.of("A leader whose disk is full stays the leader", "6, 9 V2", "replica/Leader.java",
            "successor.find(streams, pipeline.decidedThrough(), step.nowNs());",
            "MemberSet.NOBODY;"));

    private CampaignMutants()
    {
    }
}
