// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.status;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Test;

import io.synod.node.ClusterAdmin.Answer;
import io.synod.node.ClusterAdmin.Reach;
import io.synod.transport.aeron.MemberAddress;
import io.synod.transport.client.LogStatus;
import io.synod.transport.client.MemberStatus;
import io.synod.transport.client.SnapshotOutcome;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** What {@code synod status} says of the logs. */
final class LogTableTest
{
    private static final long MIB = 1 << 20;

    private static LogStatus log(
        final long freeBytes, final long growth, final int missedSnapshots, final SnapshotOutcome outcome)
    {
        return new LogStatus(1001, 7, 2000, 300_000, 64 * MIB, MIB, freeBytes, growth, missedSnapshots, outcome);
    }

    @Test
    void printsALineForEachMember()
    {
        final List<Answer> answers = new ArrayList<>();
        answers.add(answer(0, log(10 * 1024 * MIB, MIB, 0, SnapshotOutcome.WRITTEN), 2500));
        answers.add(answer(1, new LogStatus(1, 0, 0, 0, 0, 0, LogStatus.UNKNOWN, 0, 0, SnapshotOutcome.NONE), 0));
        answers.add(answer(2, log(MIB, LogStatus.UNKNOWN, 0, SnapshotOutcome.WRITTEN), 2500));
        final StringWriter text = new StringWriter();
        final PrintWriter out = new PrintWriter(text);

        LogTable.print(out, answers);
        out.flush();

        final List<String> lines = text.toString().lines().map(line -> line.replaceAll("  +", " | ")).toList();
        assertEquals(List.of(
            "",
            "member | log | newest snapshot | files | disk",
            "0 | 1,001 to 2,500 | to 2,000, 5 min old | 64.0 MiB, snapshots 1.0 MiB | " +
                "10.0 GiB free, full in 2 h at 1.0 MiB/s",
            "1 | empty | none | 0 B | free space unknown",
            "2 | 1,001 to 2,500 | to 2,000, 5 min old | 64.0 MiB, snapshots 1.0 MiB | 1.0 MiB free, growth not yet " +
                "known"), lines);
    }

    private static Answer answer(final int memberId, final LogStatus log, final long decidedSequence)
    {
        final MemberStatus status = new MemberStatus();
        status.log = log;
        status.decidedSequence = decidedSequence;
        return new Answer(new MemberAddress(memberId, "127.0.0.1", 20_110 + memberId), Reach.ANSWERED, status);
    }
}
