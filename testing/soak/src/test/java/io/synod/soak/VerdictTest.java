// SPDX-License-Identifier: Apache-2.0
package io.synod.soak;

import java.util.List;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;

class VerdictTest
{
    private final Verdict verdict = new Verdict(List.of(KnownFailure.parse("split | it lacks \\d+ keys | A defect.")));

    @Test
    void onlyKnownFailuresHaveTheirOwnExitCode()
    {
        assertEquals(0, verdict.exitCode());
        verdict.add("split", "it lacks\n  3 keys");
        verdict.add("split", "it lacks 4 keys");
        assertEquals(List.of("known failure: split: A defect."), verdict.lines());
        assertEquals(3, verdict.exitCode());
    }

    @Test
    void aKnownFailureExplainsNothingInAnotherProcedure()
    {
        verdict.add("restore", "it lacks 3 keys");
        assertEquals(List.of("FAILED: restore: it lacks 3 keys"), verdict.lines());
        assertEquals(1, verdict.exitCode());
    }

    @Test
    void aKnownFailureMayApplyToAnyProcedure()
    {
        final Verdict any = new Verdict(List.of(KnownFailure.parse("* | closed|reset | A defect.")));
        any.add("split", "reset");
        assertEquals(List.of("known failure: split: A defect."), any.lines());
    }

    @Test
    void aKnownFailureHidesNoOther()
    {
        verdict.add("split", "it lacks 3 keys, and has duplicates");
        verdict.add("split", "it lacks 3 keys");
        assertEquals(1, verdict.exitCode());
    }
}
