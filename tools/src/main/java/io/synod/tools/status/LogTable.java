// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.status;

import java.io.PrintWriter;
import java.util.List;

import io.synod.diagnosis.StatusFormat;
import io.synod.node.ClusterAdmin.Answer;
import io.synod.transport.client.LogStatus;

/** Prints a table of each member's retained log, snapshots and disk space. */
final class LogTable
{
    private static final String ROW = "%-7s %-27s %-32s %-32s %s";

    private LogTable()
    {
    }

    static void print(final PrintWriter out, final List<Answer> answers)
    {
        final List<Answer> shown =
            answers.stream().filter(answer -> answer.status() != null && answer.status().log != null).toList();
        if (!shown.isEmpty())
        {
            out.println();
            out.println(String.format(ROW, "member", "log", "newest snapshot", "files", "disk"));
        }
        for (final Answer answer : shown)
        {
            final LogStatus log = answer.status().log;
            out.println(String.format(ROW, answer.address().memberId(),
                sequences(log.firstSequence(), answer.status().decidedSequence), snapshot(log), files(log), disk(log)));
        }
    }

    private static String sequences(final long first, final long last)
    {
        return last < first ? "empty" : StatusFormat.number(first) + " to " + StatusFormat.number(last);
    }

    private static String snapshot(final LogStatus log)
    {
        return log.snapshotSlot() == 0 ? "none" : "to " + StatusFormat.number(log.snapshotSequence()) + ", " +
            StatusFormat.duration(log.snapshotAgeMs() / 1000) + " old";
    }

    private static String files(final LogStatus log)
    {
        return StatusFormat.bytes(log.journalBytes()) +
            (log.snapshotBytes() == 0 ? "" : ", snapshots " + StatusFormat.bytes(log.snapshotBytes()));
    }

    private static String disk(final LogStatus log)
    {
        return log.freeBytes() == LogStatus.UNKNOWN ? "free space unknown" :
            StatusFormat.bytes(log.freeBytes()) + " free, " + StatusFormat.growth(log.freeBytes(), log.growth());
    }
}
