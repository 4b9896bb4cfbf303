// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cli;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** A time with a unit is the same for all commands; one without has the meaning that each command gave it. */
final class TimeOptionTest
{
    @Test
    void aNumberAloneMeansWhatItMeant()
    {
        assertEquals(2_000_000_000L, new TimeOption.Seconds().convert("2"));
        assertEquals(2_000_000L, new TimeOption.Milliseconds().convert("2"));
        assertEquals(0, new TimeOption.MillisecondsOrNone().convert("0"));
    }

    @Test
    void aUnitIsTheSameEverywhere()
    {
        assertEquals(500_000_000L, new TimeOption.Seconds().convert("500ms"));
        assertEquals(10_000_000_000L, new TimeOption.Milliseconds().convert("10s"));
        assertEquals(60_000_000_000L, new TimeOption.MillisecondsOrNone().convert("1min"));
    }

    @Test
    void itIsShownAsItWasGiven()
    {
        assertEquals("500 ms", TimeOption.text(500_000_000L));
        assertEquals("10 s", TimeOption.text(10_000_000_000L));
    }
}
