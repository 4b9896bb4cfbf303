// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

import io.synod.scripts.EarlyDecisionTest;
import io.synod.simulator.run.SimRun;
import io.synod.simulator.run.WrittenVoteRun;

/** Breaks the rules by which followers decide with their leader's vote, and those that keep reads linearizable. */
@Tag("mutants-core")
@Tag("once")
@Tag("slow")
final class EarlyDecisionMutantTest
{
    private static final int SEEDS = 2000;
    private static final String EARLY = "replica/EarlyDecisions.java";
    private static final String STREAMS = "replica/PeerStreams.java";
    private static final String READS = "replica/ReplicaReads.java";

    private static final List<Mutant> DECISIONS = List.of(
        Mutant.of("A leader announces its vote before it is durable", "4.10, I6", STREAMS,
            "pipeline.acceptedThrough(memberId);", "pipeline.proposedThrough();"),
        Mutant.of("A follower counts its own vote before it is durable", "4.11, I9", EARLY,
            "Math.min(leaderThrough, log.gate.acceptedThrough())", "leaderThrough"),
        Mutant.of("A follower takes an accept for the leader's vote", "4.11, I9", EARLY,
            "Math.min(leaderThrough, log.gate.acceptedThrough())", "log.gate.acceptedThrough()"),
        Mutant.of("Any two votes are a quorum", "4.11, I9", EARLY,
            "membership.quorum().phase2();", "2;"),
        Mutant.of("A follower decides early over a hole", "4.11, I1", EARLY,
            "log.learner.provedBy(log.acceptor, leaderBallot, through)", "through"));

    private static final List<Mutant> READING = List.of(
        Mutant.of("A read starts at the leader's decided slot", "12.2, I18", READS,
            "Math.max(leader.pipeline.decidedThrough(), leader.streams.announcedThrough())",
            "leader.pipeline.decidedThrough()"),
        Mutant.of("A read does not wait for its slot", "12.4, I18", READS,
            "leader.streams.isNoneAhead(leader.pipeline, round)", "true"),
        Mutant.of("A silent follower is taken to lack the slot", "12.4, I18", STREAMS,
            "MemberSet.contains(answered, cursor.peer()) &&", ""));

    /** Another rule hides these from random schedules, or they need several rare events at once. */
    private static final List<Mutant> SCRIPTED = List.of(
        Mutant.of("A follower's vote of an earlier ballot counts", "4.11, I7", EARLY,
            "log.gate.acceptedBallot() == leaderBallot &&", ""),
        Mutant.of("A leader's vote of an earlier ballot counts", "4.11, I7", EARLY,
            "            leaderBallot = ballot;\n            leaderThrough = through;\n        }\n",
            "            leaderBallot = ballot;\n        }\n        leaderThrough = through;\n"),
        Mutant.of("A candidate decides early", "4.11", EARLY, "log.acceptor.promisedBallot() == leaderBallot &&", ""),
        Mutant.of("A follower decides early past a membership entry", "4.11, I9", EARLY,
            "advanceBeforeMembership(", "advanceTo("),
        Mutant.of("An admitted member counts its vote in earlier slots", "4.11, I9", EARLY,
            "log.hasReachedMembership() && ", ""),
        Mutant.of("A replaced incarnation counts its vote", "4.11, I17", EARLY, " && !removal.isRemoved()", ""),
        Mutant.of("A leader with a lease announces its vote", "4.10, I18", EARLY, "lease.durationNs() == 0 && ", ""),
        Mutant.of("A new leader announces its vote during an earlier lease", "4.10, I18", EARLY,
            " && !lease.checkWaiting(step.nowNs())", ""),
        Mutant.of("A vote is announced to the previous release", "4.10", EARLY, " && isEnabled", ""),
        Mutant.of("A vote is announced while a voter is full", "4.10", EARLY,
            "(links.withoutSpace() & membership.voters()) == MemberSet.EMPTY &&", ""),
        Mutant.of("A read trusts a restarted follower's decided slot", "12.4, I18", STREAMS,
            "links.acceptedThroughAt(cursor.peer(), pipeline.ballot())", "links.decidedThrough(cursor.peer())"),
        Mutant.of("A read waits for a slot that no follower can store", "12.4", READS,
            "leader.streams.isNoneAhead(leader.pipeline, round)", "false"));

    private static final Mutant LATE_VOTE = Mutant.of("With WRITTEN, the vote follows its accept a step later", "4.10",
        "member/ReplicaState.java", "        replica.closeBatch();\n", "");

    @TestFactory
    List<DynamicTest> killsEveryMutant()
    {
        return MutantSuite.of(getClass(),
            MutantGroup.of(SimRun.class, DECISIONS, SEEDS),
            MutantGroup.of(ReadingSeeds.class, READING, SEEDS),
            MutantGroup.of(WrittenVoteRun.class, List.of(LATE_VOTE), 1),
            MutantGroup.of(EarlyDecisionTest.class, SCRIPTED, 1));
    }
}
