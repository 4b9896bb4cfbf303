// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.status;

import java.time.LocalTime;
import java.util.List;

import org.junit.jupiter.api.Test;

import io.synod.diagnosis.ClusterSample;
import io.synod.diagnosis.MemberAnswer;
import io.synod.diagnosis.StatusFormat;
import io.synod.diagnosis.Symptom;
import io.synod.node.ClusterAdmin.Answer;
import io.synod.node.ClusterAdmin.Reach;
import io.synod.transport.aeron.MemberAddresses;
import io.synod.transport.client.LogStatus;
import io.synod.transport.client.MemberStatus;
import io.synod.transport.client.SnapshotOutcome;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** {@code synod top} fits 80 columns, whatever the cluster reports. */
final class TopScreenTest
{
    private static Answer answer(final int id, final String host, final MemberStatus status)
    {
        return new Answer(MemberAddresses.parse(id + "=" + host + ":20110").address(id),
            status == null ? Reach.NOBODY : Reach.ANSWERED, status);
    }

    private static MemberStatus status(final int role, final long decided, final int clients)
    {
        final MemberStatus status = new MemberStatus();
        status.role = role;
        status.decidedSequence = decided;
        status.commands = decided;
        status.connections = clients;
        status.log = new LogStatus(1, 7, 7, 300_000, 0, 0, 1000L << 30, 0, 0, SnapshotOutcome.WRITTEN);
        return status;
    }

    @Test
    void showsMembersAndRatesInTwoTables()
    {
        final MemberAnswer silent = answer(1, "192.168.100.101", null);
        final ClusterSample look =
            new ClusterSample(0, 2, List.of(answer(0, "192.168.100.100", status(2, 0, 3)), silent),
            List.of(answer(0, "192.168.100.100", status(2, 50_000, 3)), silent), List.of());

        assertEquals(List.of(
            "07:30:00  cluster orders: member 0 is the leader, healthy",
            "last backup: " + StatusFormat.lastBackup(look.now()),
            "",
            "member  role      last command  lag  clients  subs  address",
            "0       leader          50,000    0        3     0  192.168.100.100:20110",
            "1       no reply             -    -        -     -  192.168.100.101:20110",
            "",
            "member  commands/s  latency ms  fsync ms  snapshot  disk",
            "0           25,000           -         -     5 min  1000.0 GiB free"),
            TopScreen.lines(LocalTime.of(7, 30), "orders", look));
    }

    @Test
    void longNamesNumbersAndFindingsFitAndNoFindingIsCut()
    {
        final String host = "synod-0.synod.a-long-namespace.svc.cluster.local";
        final List<MemberAnswer> answers = List.of(answer(0, host, status(2, 9_000_000_000_000L, 4096)),
            answer(1, "b" + host, status(0, 1, 0)), answer(63, "c" + host, null));
        final Symptom symptom = new Symptom("found it ".repeat(30), "/a/path".repeat(30), "do that ".repeat(30));

        final List<String> lines = TopScreen.lines(
            LocalTime.NOON, "c".repeat(100), new ClusterSample(0, 1, answers, answers, List.of(symptom)));

        final String screen = String.join("\n", lines);
        assertTrue(lines.stream().allMatch(line -> line.length() <= 80), screen);
        for (final String text : List.of(symptom.found(), symptom.means(), symptom.remedy(), "8,999,999,999,999"))
        {
            assertTrue(screen.replaceAll("\\s", "").contains(text.replace(" ", "")), screen);
        }
    }
}
