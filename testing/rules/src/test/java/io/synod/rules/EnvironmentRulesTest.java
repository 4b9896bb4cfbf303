// SPDX-License-Identifier: Apache-2.0
package io.synod.rules;

import java.util.List;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;

class EnvironmentRulesTest
{
    private static final String MEMBER = "node/src/main/java/io/synod/member/Part.java";

    @Test
    void findsDirectCallsInCodeThatTheSimulatorRuns()
    {
        for (final String call : List.of("System.nanoTime()", "new SecureRandom()", "new Thread(job)", "path.toFile()"))
        {
            assertEquals(1, EnvironmentRules.check(SourceFile.of(MEMBER, call)).size(), call);
        }
    }

    @Test
    void allowsTheEnvironmentAndOtherCode()
    {
        assertEquals(List.of(), EnvironmentRules.check(SourceFile.of(MEMBER, "environment.nanoTime()")));
        assertEquals(List.of(),
            EnvironmentRules.check(SourceFile.of("node/src/main/java/io/synod/http/Part.java", "System.nanoTime()")));
    }
}
