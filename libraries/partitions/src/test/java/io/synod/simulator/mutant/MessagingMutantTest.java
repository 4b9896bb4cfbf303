// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

import io.synod.messaging.RelaySeeds;

/** Breaks each rule of messaging, and expects the simulation of relays to notice. */
@Tag("mutants-rest")
@Tag("once")
@Tag("slow")
class MessagingMutantTest
{
    private static final String HOST = "messaging/MessagingWrapper.java";
    private static final String OUTBOX = "messaging/OutboxState.java";
    private static final String RULE = "transactions.md, messages";
    private static final String CUT = "transactions.md, consistent cut";

    private static final List<Mutant> MUTANTS = List.of(
        Mutant.of("A target applies duplicates", RULE, HOST, "number == last + 1", "number <= last + 1"),
        Mutant.of("A target applies messages after a gap", RULE, HOST, "number == last + 1", "number >= last + 1"),
        Mutant.of("A snapshot lacks the numbers received", RULE, HOST,
            "own.readMap(received,", "received.clear(); own.readMap(new TreeMap<Integer, Long>(),"),
        Mutant.of("A courier acknowledges messages that are still in flight", RULE, "messaging/CourierLink.java",
            "onDelivered(received);", "onDelivered(sent.number);"),
        Mutant.of("A paused outbox sends new messages", CUT, OUTBOX,
            "message.length;\n        if (!isPaused())", "message.length;\n        if (isApplying)"),
        Mutant.of("A paused outbox drops acknowledged messages", CUT, OUTBOX, "queue != null && !isPaused()",
            "queue != null"),
        Mutant.of(
        "A cut is valid although its pause has expired", CUT, OUTBOX, "return isPausedByToken;", "return true;"),
        Mutant.of("A pause never expires", CUT, OUTBOX, "timeNs >= pausedUntilNs", "timeNs < 0"));

    @TestFactory
    List<DynamicTest> killsEveryMutant()
    {
        return MutantSuite.of(getClass(), MutantGroup.of(RelaySeeds.class, MUTANTS, 300));
    }
}
