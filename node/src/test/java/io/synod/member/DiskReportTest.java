// SPDX-License-Identifier: Apache-2.0
package io.synod.member;

import org.junit.jupiter.api.Test;

import io.synod.retention.LogHold;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** What a member says of a disk with little room. */
final class DiskReportTest
{
    @Test
    void saysWhyNothingOfTheLogIsRemovedOrWhenItWillBe()
    {
        assertEquals("; " + LogHold.OPTIONS.reason(), DiskReport.outlook(LogHold.OPTIONS, true));
        assertEquals("; old log segments are deleted when there is no space for the next one",
            DiskReport.outlook(LogHold.NOTHING, true));
        assertEquals("", DiskReport.outlook(LogHold.NOTHING, false), "nobody knows yet");
    }
}
