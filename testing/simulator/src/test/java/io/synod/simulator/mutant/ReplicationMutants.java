// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

/** Mistakes in phase 2, in what is known decided, and in catching up: {@code docs/internals/protocol.md} 2 and 4. */
final class ReplicationMutants
{
    static final List<Mutant> ALL = List.of(
        // Votes that count.
        Mutant.of("Votes of an older ballot still count for a new one", "4.4 MixedBallots; history 13",
            "role/Pipeline.java",
            "        acks.reset();\n",
            ""),
        Mutant.of("An acknowledgement of another ballot is counted", "4.4, 4.7; history 3", "replica/PeerInputs.java",
            "        if (!ignoresStranger(from) && leadsAt(ballot))\n        {\n            leader.onAccepted",
            "        if (!ignoresStranger(from) && memberRole.isLeader())\n        {\n            " +
                "leader.onAccepted"),
        Mutant.of("Recovered slots count as decided", "4.4, I7; history 13", "role/Pipeline.java",
            "decidedThrough = firstUndecided - 1;",
            "decidedThrough = newRecoveryEnd;"),
        Mutant.of("An old acknowledgement withdraws votes", "4.4, L4; history 21", "quorum/AckTable.java",
            "if (membership.isVoter(memberId) && acceptedThrough > ackedThrough[memberId])",
            "if (membership.isVoter(memberId))"),

        // What is known decided.
        Mutant.of("decidedThrough runs over a hole", "2 LiteralDecided; history 39", "role/Learner.java",
            "if (ballot != acceptor.chainBallot() || decidedThrough + 1 < acceptor.chainFrom())",
            "if (ballot != acceptor.chainBallot())"),
        Mutant.of("A hole is treated as filled if it has any entry", "2 HoleByPresence; history 15",
            "role/Learner.java",
            "if (ballot != acceptor.chainBallot() || decidedThrough + 1 < acceptor.chainFrom())",
            "long present = decidedThrough; while (journal.read(present + 1, scratch)) { present++; } " +
                "if (ballot != acceptor.chainBallot() || present + 1 < acceptor.chainFrom())"),
        Mutant.of("A leader's decided slot is applied to a chain of another ballot", "4.5; history 15",
            "role/Learner.java",
            "if (ballot != acceptor.chainBallot() || decidedThrough + 1 < acceptor.chainFrom())",
            "if (decidedThrough + 1 < acceptor.chainFrom())"),
        Mutant.of("decidedThrough runs past what this member has accepted", "4.5; history 15", "role/Learner.java",
            "return Math.max(decidedThrough, Math.min(leaderDecided, acceptor.acceptedThrough()));",
            "return Math.max(decidedThrough, leaderDecided);"),
        Mutant.of("The durable hint of decidedThrough is too high", "2, I11; history 15",
            "replica/DecidedMarks.java",
            "journal.appendDecidedMark(decidedThrough)",
            "journal.appendDecidedMark(acceptor.acceptedThrough())"),

        // Streams.
        Mutant.of("A stream begins above the first undecided slot", "4.6 FromHigh", "role/PeerCursor.java",
            "final long streamFrom = isOfStream ? chainFrom : pipeline.decidedThrough() + 1;",
            "final long streamFrom = isOfStream ? chainFrom : pipeline.nextSlot();"),
        Mutant.of("A restarted stream begins above the first undecided slot", "4.6 FromHigh",
            "role/PeerCursor.java",
            "startStream(decidedThrough + 1, nowNs);",
            "startStream(pipeline.nextSlot(), nowNs);"),
        Mutant.of("A restarted stream claims the ballot's first slot", "4.2, 4.6", "role/PeerCursor.java",
            "return outbox.sendAccept(peer, pipeline.ballot(), chainFrom, recoveryEnd, decidedThrough, scratch);",
            "return outbox.sendAccept(peer, pipeline.ballot(), pipeline.chainFrom(), recoveryEnd, " +
                "decidedThrough, scratch);"),
        Mutant.of("Recovered slots are sent without a body to peers that lack it", "4.1; history 20",
            "role/PeerCursor.java",
            "!isProbing && !needsBodies && nextSlot <= recoveryEnd &&\n" +
                "            MemberSet.contains(campaign.holders(nextSlot), peer)",
            "nextSlot <= recoveryEnd"),
        Mutant.of("Entries are never retransmitted", "11 V2; history 20", "role/PeerCursor.java",
            "if (isAwaited && nowNs - progressNs >= times.backedOffNs(peer, times.retransmitNs(peer), probes, nowNs))",
            "if (firstUnacked() > nextSlot)"),
        Mutant.of("A restarted member does not acknowledge its entries again", "4.4, 11 V2; history 20",
            "replica/LocalLog.java",
            "gate.recovered(journal.tailPosition(), acceptor.chainBallot(), acceptor.acknowledgedThrough());",
            "gate.recovered(journal.tailPosition(), 0, acceptor.acknowledgedThrough());"),
        Mutant.of("An accept that came twice is not acknowledged twice", "4.2, 11 V2; history 20",
            "role/DurabilityGate.java",
            "isAcceptedDue |= ballot == acceptedBallot;",
            "isAcceptedDue |= acceptedBallot == Ballot.NONE;"),

        // Catching up.
        Mutant.of("A fill is accepted out of order", "4.6; history 39", "replica/Follower.java",
            "if (entry.slot() != log.filledThrough() + 1 ||",
            "if (entry.slot() <= log.filledThrough() ||"),
        Mutant.of("A fill of an undecided slot is accepted", "4.6; history 15", "replica/PeerInputs.java",
            "else if (memberRole.role() == Role.FOLLOWER && entry.slot() <= decidedThrough)",
            "else if (memberRole.role() == Role.FOLLOWER)"),
        Mutant.of("A fetch that was lost is never repeated", "4.6, 11 V2; history 20", "role/CatchUp.java",
            "!timer.isLost(nowNs)",
            "requestLimit != Slot.NONE"),
        Mutant.of("A hole is never filled", "4.6, 11 V2; history 20", "role/CatchUp.java",
            "nowNs - behindSinceNs >= streamTimeoutNs(leaderId, nowNs);",
            "false;")
            .and("if (!(hasHole || isStreamLate)", "if (!isStreamLate"));

    private ReplicationMutants()
    {
    }
}
