// SPDX-License-Identifier: Apache-2.0
package io.synod.member.clients;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;

final class AuditTest
{
    private final Audit audit = new Audit();

    private List<String> lines()
    {
        return Stream.generate(audit::next).takeWhile(Objects::nonNull).toList();
    }

    @Test
    void aLineThatIsRepeatedIsWrittenOnceAMinute()
    {
        for (final int second : new int[]{0, 1, 59, 60})
        {
            audit.orders.write("backup", TimeUnit.SECONDS.toNanos(second));
        }
        assertEquals(List.of("backup", "backup"), lines());
    }

    @Test
    void refusalsDoNotCrowdOutOrdersAndWhatIsLeftOutIsCounted()
    {
        for (int i = 0; i < Audit.MAX_LINES + 2; i++)
        {
            audit.refusals.write("refused " + i, 0);
        }
        audit.orders.write("backup", 0);

        final List<String> lines = lines();
        assertEquals("backup", lines.get(0));
        assertEquals("2 lines were dropped: they arrived faster than they could be logged",
            lines.get(lines.size() - 1));
        audit.refusals.write("refused " + Audit.MAX_LINES, 1);
        assertEquals(List.of("refused " + Audit.MAX_LINES), lines());
    }
}
