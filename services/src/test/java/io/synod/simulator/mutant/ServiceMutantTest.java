// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

import io.synod.services.ServiceScripts;

/** Breaks the rules of callers, idempotency keys and bursts of events. */
@Tag("once")
@Tag("slow")
final class ServiceMutantTest
{
    private static final String RULE = "services.md";

    private static final List<Mutant> MUTANTS = List.of(
        Mutant.of("A client may name its caller", RULE, "services/ServiceRights.java",
            "CallerStamps.isStamped(request, offset, length) || ", ""),
        Mutant.of("Whitespace hides the caller", RULE, "services/CallerStamps.java",
            "return !hasPlainName(", "return false && !hasPlainName("),
        Mutant.of("Format 1 gets callers", RULE, "services/CallerStamps.java",
            "!hasKey && isFormat1.getAsBoolean()", "false"),
        Mutant.of("Format 1 opens envelopes", RULE, "services/RequestRunner.java",
            " || !context.isFormat2())", ")"),
        Mutant.of("A withheld caller passes for none", RULE, "services/RequestRunner.java",
            "CallerStamps.isWithheld(bytes, length)", "false"),
        Mutant.of("An envelope opens every method to a prefix", RULE, "services/RequestRunner.java",
            "caller != null && !caller.prefix().isEmpty()", "false"),
        Mutant.of("Callers share their keys", RULE, "services/KeyedOutcomes.java",
            "envelope.caller().name().intern()", "\"\""),
        Mutant.of("A key serves other arguments", RULE, "services/KeyedOutcomes.java",
            "earlier.fingerprint != attempt.fingerprint", "false"),
        Mutant.of("A snapshot forgets the keys", RULE, "services/ReplicatedContext.java",
            "outcomes.writeTo(out);", "out.writeInt(0);"),
        Mutant.of("Deleted events are skipped silently", RULE, "services/events/EventOverflow.java",
            "lost.addAll(oldest.keys);", ""),
        Mutant.of("Events expire while they are read", RULE, "services/events/EventBuffer.java",
            "overflow.onListenerBehind();", ""),
        Mutant.of("A key's loss counts for its whole bucket", RULE, "services/events/KeyPositions.java",
            "hashes[bucket] == hash ? newest[bucket] : others[bucket]", "newest[bucket]"));

    @TestFactory
    List<DynamicTest> killsEveryMutant()
    {
        return MutantSuite.of(getClass(), MutantGroup.of(ServiceScripts.class, MUTANTS, 2));
    }
}
