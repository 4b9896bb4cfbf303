// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.check;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

final class ViolationTest
{
    @Test
    void theMessageHasEachNumberAtItsPlaceholderAndFurtherOnesAtItsEnd()
    {
        final Violation violation = assertThrows(Violation.class,
            () -> Violation.check(false, "I9", "member {} decided slot {} too early", 2, -7, 513));

        assertEquals("I9: member 2 decided slot -7 too early 513", violation.getMessage());
    }
}
