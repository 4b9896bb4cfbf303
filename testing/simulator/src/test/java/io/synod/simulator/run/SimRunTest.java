// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.run;

import org.junit.jupiter.api.Test;

import io.synod.protocol.Verify;

import static org.junit.jupiter.api.Assertions.assertTrue;

final class SimRunTest
{
    @Test
    void reportsABrokenInvariantOfTheCoreAsAFailureOfTheSeed()
    {
        final String failure = SimRun.failureOf(() -> Verify.that(false, "the promise never falls"));

        assertTrue(failure.startsWith("Verify: ") && failure.contains("the promise never falls"), failure);
    }
}
