// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.util.List;

import org.junit.jupiter.api.Test;

import io.synod.tools.cli.Exit;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Scripts and service managers depend on the exit codes. */
final class ExitCodesTest
{
    @Test
    void exitCodesHaveTheDocumentedValues()
    {
        assertEquals(List.of(0, 1, 2, 3, 4, 5, 75, 127), List.of(Exit.OK, Exit.FINDING, Exit.USAGE, Exit.UNREACHABLE,
            Exit.REMOVED, Exit.INCOMPLETE, Exit.LATER, Exit.FAULT));
    }
}
