// SPDX-License-Identifier: Apache-2.0
package io.synod.logs;

import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Test;

import io.synod.member.metrics.Metric;
import io.synod.transport.client.LogNote;

import static org.junit.jupiter.api.Assertions.assertEquals;

final class LogEventsTest
{
    private static final long SECOND = 1_000_000_000L;

    private final List<String> lines = new ArrayList<>();
    private final LogEvents events = new LogEvents((level, line) -> lines.add(line));

    @Test
    void aThousandElectionsInTenSecondsTakeTwoShortLines()
    {
        for (int i = 0; i <= 1000; i++)
        {
            events.onElected("log" + (1000 + i), Metric.ELECTIONS_SILENT);
            events.logLeaders(i * SECOND / 100);
        }
        assertEquals(2, lines.size());
        assertEquals("named logs: this member has become the leader of log1001, log1002, log1003 and 997 more (the " +
            "previous leader was silent)", lines.get(1));
    }

    @Test
    void onlyLastingProblemsAreLoggedAndAtMostOnceAMinute()
    {
        final List<LogNote> notes = new ArrayList<>(List.of(new LogNote(LogNote.Kind.NO_LEADER, "a", "", 0)));
        events.checkTroubles(notes, 0);
        events.checkTroubles(List.of(), 9 * SECOND);
        assertEquals(List.of(), lines);
        for (int second = 10; second < 79; second++)
        {
            events.checkTroubles(notes, second * SECOND);
            notes.add(new LogNote(LogNote.Kind.MISSING, "b" + second, "", 0));
        }
        events.checkTroubles(List.of(), 80 * SECOND);
        assertEquals(List.of("named logs need attention: a (no leader), b10 (missing), b11 (missing) and 8 more. " +
            "Run 'synod doctor' for the cause", "named logs: none needs attention any more"), lines);
    }
}
