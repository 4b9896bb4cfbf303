// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

/** Mistakes in producers and atomic appends. For {@link io.synod.simulator.run.ProducersRun}. */
final class ProducerMutants
{
    private static final String TABLE = "session/ProducerTable.java";
    private static final String LEADER = "replica/Leader.java";
    private static final String CLIENT = "client/ClientCore.java";
    private static final String PRODUCER = "client/ProducerCore.java";

    static final List<Mutant> ALL = List.of(
        Mutant.of("Opening a name leaves its previous session open", "I22", LEADER,
            "known != null && known.hasSession() ?",
            "known != null && known.sessionId() < 0 ?")
            .and(TABLE, "before == null || !before.hasSession(),", "true,"),
        Mutant.of("A producer resends what its previous session has stored", "I22", CLIENT,
            "            commands.acknowledgeStored(firstNumber);\n",
            ""),
        Mutant.of("A fenced producer may resume", "I22", TABLE,
            "case RESUME -> isOwn;",
            "case RESUME -> true;"),
        Mutant.of("A lower epoch takes a name over", "I22", TABLE,
            "case TAKE_OVER -> claim.epoch() >= known.epoch();",
            "case TAKE_OVER -> true;"),
        Mutant.of("A name expires as soon as it has no session", "I22", TABLE,
            "timeNs + state.expiryNs();",
            "timeNs + 1;"),
        Mutant.of("An expired name is resumed from its first number", "I22", TABLE,
            "claim.mode() == ProducerClaim.Mode.RESUME ? Proposal.PRODUCER_UNKNOWN :",
            "claim.mode() == null ? Proposal.PRODUCER_UNKNOWN :")
            .and(PRODUCER, "state.lastNumber() < lastNumber()", "state.lastNumber() < 0"),
        Mutant.of("A new leader starts without the producers", "I22", "session/SessionTable.java",
            "producers.copyFrom(other.producers);",
            "producers.clear();"),
        Mutant.of("A snapshot loses the producers", "I13, I22", "session/SessionsCopy.java",
            "        into.producers().load(from, at);\n",
            ""),
        Mutant.of("A leader rejects a claim before its own entries are decided", "I22", "server/ProducerOpening.java",
            "isRejected ? replica.tick() : result",
            "result"),
        Mutant.of("The last number is appended again", "I22", PRODUCER,
            "if (firstNumber == next)",
            "if (firstNumber >= next - 1)"),
        Mutant.of("A gap in the numbers is accepted", "I22", PRODUCER,
            "return hasHistory ? OUT_OF_ORDER : NO_HISTORY;",
            "return 0;"),
        Mutant.of("A duplicate succeeds while its original is in flight", "I22", PRODUCER,
            "last > recent.lastNumber() ? Appender.BACK_PRESSURED : DUPLICATE",
            "DUPLICATE"),
        Mutant.of("Sequences that are not consecutive share a run", "I22", "session/RecentSequences.java",
            "runCount == 0 || sequenceIn(runCount - 1, lastNumber) != sequence",
            "runCount == 0"),
        Mutant.of("An atomic append is sent as single commands", "I23", "client/RequestWindow.java",
            "        atomicSizes.put(firstId, count);\n",
            ""),
        Mutant.of("A resent atomic append is treated as a new one", "I12", "replica/ListOffers.java",
            "if (proposer.lookUp(sessionId, firstRequestId) != 0)",
            "if (request.isTagged() && proposer.lookUp(sessionId, firstRequestId) != 0)"));

    private ProducerMutants()
    {
    }
}
