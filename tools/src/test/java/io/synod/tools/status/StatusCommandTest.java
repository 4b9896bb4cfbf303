// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.status;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import org.junit.jupiter.api.Test;

import io.synod.diagnosis.StatusFormat;
import io.synod.node.NodeReport;
import io.synod.transport.client.Alarm;
import io.synod.transport.client.AlarmKind;
import io.synod.transport.client.MemberStatus;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Why the file of a node cannot be read. */
final class StatusCommandTest
{
    @Test
    void saysMoreThanTheNameOfAFile()
    {
        assertEquals(" is not a node's data directory: there is no d/node.dat",
            StatusCommand.problemOf(new NoSuchFileException("d/node.dat")));
        assertEquals(": user " + System.getProperty("user.name") + " may not read d/node.dat: run this as the user " +
            "that the member runs as", StatusCommand.problemOf(new AccessDeniedException("d/node.dat")));
        assertEquals(": it is short", StatusCommand.problemOf(new IOException("it is short")));
    }

    @Test
    void saysInWordsWhatTheCountersOfANodeMean()
    {
        final Map<String, Long> counters =
            new TreeMap<>(Map.of("lowWater", 128L << 20, "logHold", 1L, "hears", 0b101L));
        final StringWriter out = new StringWriter();
        StatusTable.print(new PrintWriter(out, true), new NodeReport(0, 1, Instant.EPOCH, counters, List.of()));
        assertEquals(List.of(
            "hears            members 0, 2",
            "logHold          it retains its entire log: to delete old commands, set retention.bytes and restart it",
            "lowWater         128.0 MiB"), out.toString().lines().skip(3).toList());
        assertEquals("99", StatusFormat.blocker(99));
        final MemberStatus follower = new MemberStatus();
        follower.alarms = List.of(new Alarm(AlarmKind.DISK_FULL, 0, ""));
        assertEquals("0 B, full", StatusTable.journal(follower));
    }
}
