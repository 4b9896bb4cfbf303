// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

/** Mistakes in the total order of commands and in the elections: {@code docs/internals/protocol.md} 5 and 6. */
final class OrderMutants
{
    static final List<Mutant> ALL = List.of(
        // Each command once, under one sequence.
        Mutant.of("A retry is appended again", "5, I12; history 28", "role/Proposer.java",
            "        if (known != 0)\n",
            "        if (known < 0)\n"),
        Mutant.of("A new leader does not know the requests in its recovered slots", "5, I12; history 28",
            "role/Proposer.java",
            "        chainSessions.onEntry(entry);\n        nextSequence",
            "        nextSequence"),
        Mutant.of("A new leader keeps the table of sessions of its last leadership", "5, I12; history 28",
            "role/Proposer.java",
            "        chainSessions.copyFrom(decidedSessions);\n",
            ""),
        Mutant.of("A retry is answered with another request's sequence", "5, I14; history 28",
            "session/SequenceRuns.java",
            "return at(found) + requestId - foundRequestId;",
            "return at(found);"),
        Mutant.of("A gap in a session's requests is accepted", "5, I12", "session/SessionTable.java",
            "        if (requestId == last + 1)\n",
            "        if (requestId > last)\n")
            .and(
                "            requestId == lastRequestIdAt(i) + 1, ",
                "            requestId > lastRequestIdAt(i), "),
        Mutant.of("An expired session continues", "5, I12; history 31", "session/SessionTable.java",
            "            case EntryKind.SESSION_CLOSE -> onClose(entry);\n",
            ""),
        Mutant.of("A session's table entry is freed without moving later ones", "5; history 31",
            "session/SessionTable.java",
            "                move(i, vacant);\n                vacant = i;\n",
            ""),
        Mutant.of("A new leader starts with the sequences of its last leadership", "5, I12", "role/Proposer.java",
            "        nextSequence = learner.nextSequence();\n",
            "        nextSequence = Math.max(nextSequence, 1);\n"),
        Mutant.of("Sequences do not count the recovered slots", "5, I12", "role/Proposer.java",
            "        chainSessions.onEntry(entry);\n        nextSequence = entry.nextSequence();\n",
            "        chainSessions.onEntry(entry);\n"),
        Mutant.of("Replicated time follows the leader's clock back", "5, I12", "role/Proposer.java",
            "        batchTimeNs = lastTimeNs;\n",
            "        batchTimeNs = timeNs;\n"),
        Mutant.of("A new leader does not know the replicated time", "5, I12", "role/Proposer.java",
            "        lastTimeNs = learner.lastTimeNs();\n",
            "        lastTimeNs = Long.MIN_VALUE;\n")
            .and("        lastTimeNs = Math.max(lastTimeNs, entry.timeNs());\n", ""),

        // Elections.
        Mutant.of("A member campaigns though the others have a leader", "6; history 44", "role/Elector.java",
            "if (countLeaderLost(good) < membership.quorum().phase1())",
            "if (good == 0)"),
        Mutant.of("A leader is considered alive because a peer reports it", "6; history 23", "role/Elector.java",
            "links.isHeard(leader, nowNs) &&",
            "links.isHeard(leader, nowNs) || countLeaderLost(links.goodVoters(nowNs)) < " +
                "Long.bitCount(links.goodVoters(nowNs)) || links.isHeard(leader, nowNs) &&"),
        Mutant.of("A leader that was heard once is considered alive forever", "6; history 23", "role/Elector.java",
            "            links.leaderBallot(leader) == followedBallot &&\n",
            ""),
        Mutant.of("A leader without a quorum continues", "6; history 22", "role/Elector.java",
            "return nowNs - lostSinceNs >= leaderTimeoutNs ? Advice.STEP_DOWN : Advice.NOTHING;",
            "return Advice.NOTHING;"),
        Mutant.of("A leader without a quorum continues, and is followed", "6; history 22", "role/Elector.java",
            "return nowNs - lostSinceNs >= leaderTimeoutNs ? Advice.STEP_DOWN : Advice.NOTHING;",
            "return Advice.NOTHING;")
            .and("            links.leaderBallot(leader) == followedBallot &&\n            " +
                "links.reportsQuorumConnected(leader);\n",
                "            links.leaderBallot(leader) == followedBallot;\n"),
        Mutant.of("A member mistakes its own pause for the silence of others", "6", "replica/Replica.java",
            "            links.onPause(step.nowNs(), nowNs, heartbeats.pulsing());\n",
            ""),
        Mutant.of("A member that pauses repeatedly detects no failure", "6", "role/Links.java",
            "& ~pulsing & ~pauseDiscounted;",
            "& ~pulsing;"),
        Mutant.of("A leader that meets a higher promise continues", "4.7; history 20", "replica/MemberRole.java",
            "if (role == Role.LEADER && ballot == leader.ballot())",
            "if (role == Role.LEADER && ballot > leader.ballot())"),
        Mutant.of("A prepare is never repeated, and a campaign never given up", "3.1; history 20",
            "role/Campaign.java",
            "        askedNs[peer] = nowNs;\n",
            "        askedNs[peer] = Long.MAX_VALUE;\n        progressNs = Long.MAX_VALUE / 2;\n"),
        Mutant.of("The first leader of a restored cluster begins with a no-op", "10, I19", "replica/Leader.java",
            "isFirstAfterBackup() ? EntryKind.RESTORED : EntryKind.NO_OP",
            "EntryKind.NO_OP"));

    private OrderMutants()
    {
    }
}
