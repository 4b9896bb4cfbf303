// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

/**
 * Mistakes around a member's state machine, which only its answers show. For {@link io.synod.simulation.MachineSeeds}.
 */
final class ReplyMutants
{
    private static final String APPLIER = "machine/Applier.java";
    private static final String KEPT = "machine/AnswerCache.java";
    private static final String QUERIES = "applier/PendingQueries.java";

    static final List<Mutant> ALL = List.of(
        Mutant.of("A deposed leader sends the answers that it had deferred", "answers", QUERIES,
            "        final boolean isStillLeader = isStillLeader(query);\n",
            "        final boolean isStillLeader = true;\n"),
        Mutant.of("Snapshots forget the answers that clients may lack", "V2", APPLIER,
            "            answers.copy());",
            "            new AnswerCache(1).copy());"),
        Mutant.of("A command is applied again after its entry had to wait", "I14", APPLIER,
            "            .skipTo(digests.lastSequence() + 1);",
            "            .skipTo(entry.firstSequence());"),
        Mutant.of("Snapshots forget the timers", "I13", APPLIER,
            "skippedDigest, timers.copy(),",
            "skippedDigest, new ReplicatedTimers().copy(),"),
        Mutant.of("Timers are called again when their entry had to wait", "I13", APPLIER,
            "        if (timedSlot != nextSlot)\n",
            "        if (nextSlot > 0)\n"),
        Mutant.of("An early answer is sent before its query's ballot is confirmed", "answers", QUERIES,
            "            query.keep(result, buffer, offset, length, mailbox.outbox().isLong(length));\n",
            "            query.keep(result, buffer, offset, length, mailbox.outbox().isLong(length));\n" +
                " query.send(sink);\n"),
        Mutant.of("Members keep one answer for each client", "V2", KEPT,
            "drop(session, requestId - window);",
            "drop(session, requestId - 1);"),
        Mutant.of("A client confirms the answers of all acknowledged requests", "V2",
            "client/RequestSender.java",
            "Math.min(window.firstRequestId() - 1, answeredThrough)",
            "(window.firstRequestId() - 1)"),
        Mutant.of("An atLeast query is sent as a query for any state", "answers",
            "client/QueryCore.java",
            "query.nonce(), query.leastSequence, query.text,",
            "query.nonce(), Math.min(query.leastSequence, 0), query.text,"),
        Mutant.of("Queries are answered without asking whether this member still leads", "answers",
            "role/ReadRounds.java",
            "membership.get().countVoters(voters) >= membership.quorum().phase2()",
            "voters != 0"));

    private ReplyMutants()
    {
    }
}
