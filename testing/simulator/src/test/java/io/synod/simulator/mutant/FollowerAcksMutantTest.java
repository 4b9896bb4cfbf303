// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

import io.synod.scripts.FollowerAcksTest;
import io.synod.simulator.run.SimRun;

/** Breaks the rules by which a follower acknowledges the commands of its own client. */
@Tag("mutants-log")
@Tag("once")
@Tag("slow")
final class FollowerAcksMutantTest
{
    private static final int SEEDS = 500;
    private static final String RULE = "5, follower's acknowledgements";
    private static final String FOLLOWER = "server/FollowerAcks.java";
    private static final String REPLIES = "server/DueReplies.java";
    private static final String RACE = "client/AckRace.java";
    private static final String MEMBERS = "client/Members.java";

    private static final List<Mutant> SEEDED = List.of(
        Mutant.of("A follower acknowledges a request that it has only accepted", "5, I14", FOLLOWER,
            "        if (decided > connection.ackedThrough)\n",
            "        if (decided >= 0 && replica.view().acceptedThrough() > replica.decidedThrough())\n        {\n" +
                "            final io.synod.transport.client.AckRuns guess =\n" +
                "                new io.synod.transport.client.AckRuns().start(connection.sessionId, 1);\n" +
                "            guess.addRun(decided + 1, replica.decidedSequence() + 1, 1);\n" +
                "            connection.answers.sendAcks(guess);\n        }\n" +
                "        if (decided > connection.ackedThrough)\n"));

    /** Without these rules, commands wait longer or cost more, which no invariant forbids. */
    private static final List<Mutant> SCRIPTED = List.of(
        Mutant.of("A leader that has stopped acknowledging never resumes", RULE, "server/ConnectionTable.java",
            "connection.ackMode = mode;",
            "connection.ackMode = connection.ackMode == AckMode.NONE ? AckMode.NONE : mode;"),
        Mutant.of("A follower acknowledges only after a keep-alive", RULE, "server/ClientService.java",
            "followerAcks.work();", ""),
        Mutant.of("The leader always acknowledges", RULE, REPLIES, "connection.ackMode == AckMode.NONE", "false"),
        Mutant.of("The leader resumes without the acknowledgements that it has omitted", RULE, FOLLOWER,
            "connection.ackedThrough = Math.min(connection.ackedThrough, confirmed);", ""),
        Mutant.of("A follower does not repeat a lost acknowledgement", RULE, FOLLOWER,
            "connection.ackedThrough = confirmed;", ""),
        Mutant.of("A follower acknowledges although it does not decide early", RULE, FOLLOWER,
            " != checkedThrough && replica.decidesEarly()", " != checkedThrough"),
        Mutant.of("A follower acknowledges on a dropped connection", RULE, "server/ConnectionTable.java",
            "byId.remove(connection.connectionId);\n        use(connection, AckMode.DIRECT);",
            "byId.remove(connection.connectionId);"),
        Mutant.of("The leader refuses a client that is a window ahead", RULE, "server/ClientAppends.java",
            "2 * window", "window"),
        Mutant.of("A client keeps waiting for its lagging member", RULE, RACE,
            "isOwnFirst &= !isTiming || nowNs - timedNs < lateNs;", ""),
        Mutant.of("A client asks the leader only with its next keep-alive", RULE, MEMBERS,
            " || isAckModeDue(member)", ""),
        Mutant.of("A slower member replaces the leader", RULE, RACE, "memberId == ownMemberId && nowNs", "nowNs"),
        Mutant.of("A late member replaces the leader", RULE, RACE,
            "ownMemberId && nowNs - timedNs < lateNs", "ownMemberId"),
        Mutant.of("A former leader replaces its successor", RULE, RACE,
            "lateNs && members.followsLeader(ownMemberId)", "lateNs"),
        Mutant.of("An idle client keeps its member busy", RULE, RACE, "nowNs - timedNs < idleNs", "true"),
        Mutant.of("A member of another durability acknowledges", RULE, MEMBERS,
            "memberOf[memberId].durability == memberOf[leader].durability", "true"));

    @TestFactory
    List<DynamicTest> killsEveryMutant()
    {
        return MutantSuite.of(getClass(),
            MutantGroup.of(SimRun.class, SEEDED, SEEDS), MutantGroup.of(FollowerAcksTest.class, SCRIPTED, 1));
    }
}
