// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cli;

import org.junit.jupiter.api.Test;
import picocli.CommandLine.TypeConversionException;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

final class TimeOptionTest
{
    @Test
    void zeroIsAcceptedOnlyWhereItMeansOneAttempt()
    {
        assertEquals(0, new TimeOption.OrZero().convert("0"));
        assertEquals(0, new TimeOption.OrZero().convert("0s"));
        assertThrows(TypeConversionException.class, () -> new TimeOption().convert("0s"));
    }

    @Test
    void itIsShownAsItWasGiven()
    {
        assertEquals("500 ms", TimeOption.text(500_000_000L));
        assertEquals("10 s", TimeOption.text(10_000_000_000L));
    }
}
