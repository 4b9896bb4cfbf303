// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.status;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import io.synod.diagnosis.Diagnosis;
import io.synod.diagnosis.Probes;
import io.synod.diagnosis.Symptom;
import io.synod.diagnosis.ZoneDiagnosis;
import io.synod.node.ClusterAdmin.Answer;
import io.synod.node.ClusterAdmin.Reach;
import io.synod.transport.aeron.MemberAddresses;
import io.synod.transport.client.LogNote;
import io.synod.transport.client.LogSize;
import io.synod.transport.client.LogStatus;
import io.synod.transport.client.MemberStatus;
import io.synod.transport.client.NamedLogsStatus;
import io.synod.transport.client.PlacementStatus;
import io.synod.transport.client.SnapshotOutcome;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What {@code status}, {@code top} and {@code doctor} say about many named logs. */
final class NamedLogsTablesTest
{
    private static Answer answer(final int id, final int troubled, final List<LogNote> notes)
    {
        final MemberStatus status = new MemberStatus();
        status.namedLogs = notes == null ? null :
            new NamedLogsStatus(1000, 2, 1000, 333 + id, troubled, 4, 1_234_567, 3L << 30, notes);
        return new Answer(MemberAddresses.parse(id + "=host" + id + ":20110").address(id), Reach.ANSWERED, status);
    }

    private static List<Symptom> findings(final List<Answer> answers)
    {
        return Diagnosis.of(answers, answers, Probes.NONE).stream()
            .filter(symptom -> symptom.found().matches("(log |named|in all).*")).toList();
    }

    @Test
    void anUnknownLagIsListedFirstAndNotAsZero()
    {
        final List<Answer> answers = List.of(answer(0, 0, List.of(
            new LogNote(LogNote.Kind.LAG, "clicks/groups", "group a", 5),
            new LogNote(LogNote.Kind.UNKNOWN_LAG, "views/groups", "group b", 0))));

        final List<String> lines = NamedLogsTables.lines(answers);
        assertEquals(List.of("views/groups   group b  unknown", "clicks/groups  group a  5"),
            lines.subList(lines.size() - 2, lines.size()));
        assertEquals(List.of(), findings(answers));
    }

    @Test
    void totalsComeFirstAndEachLogIsListedOnceWithItsWorstProblem()
    {
        final LogNote stopped = new LogNote(LogNote.Kind.STOPPED, "orders", "it threw \u001b[2J", 0);
        final List<Answer> answers = List.of(
            answer(0, 1, List.of(stopped, new LogNote(LogNote.Kind.LAG, "clicks/groups", "group a", 5))),
            answer(1, 1, List.of(stopped, new LogNote(LogNote.Kind.LAG, "views/groups", "group b", 1200))),
            answer(2, 1, List.of(new LogNote(LogNote.Kind.NO_LEADER, "orders", "", 0))));

        assertEquals(List.of(
            "",
            "named logs: 1,000 logs, 2 being created or moved, 1 needs attention",
            "member  replicas  leaders  commands   subscribers  files",
            "0       1,000     333      1,234,567  4            3.0 GiB",
            "1       1,000     334      1,234,567  4            3.0 GiB",
            "2       1,000     335      1,234,567  4            3.0 GiB",
            "",
            "logs that need attention:",
            "log     problem          seen by  cause",
            "orders  replica stopped  0, 1     it threw ?[2J",
            "",
            "greatest lags:",
            "log            reader   lag",
            "views/groups   group b  1,200",
            "clicks/groups  group a  5"),
            NamedLogsTables.lines(answers));
        final Symptom finding = findings(answers).get(0);
        assertEquals("log orders: replica stopped, seen by members 0, 1: it threw ?[2J", finding.found());
        assertFalse(finding.withoutNames().contains("orders"));
    }

    @Test
    void aThousandLogsInTroubleTakeOneScreenAndTwoFindings()
    {
        final List<LogNote> notes = IntStream.range(0, 10)
            .mapToObj(i -> new LogNote(LogNote.Kind.NO_MAJORITY, "log-" + i, "unreachable: 1,2", 0)).toList();
        final List<Answer> answers = List.of(answer(0, 1000, notes));

        final List<String> lines = NamedLogsTables.lines(answers);

        assertTrue(lines.size() < 20, lines.toString());
        assertEquals("and 990 more", lines.get(lines.size() - 1));
        assertEquals(2, findings(answers).size());
    }

    @Test
    void aDiskThatNamedLogsFillIsAFindingWithTheLargestThatTheClientMayKnowOf()
    {
        final Answer answer = answer(0, 0, List.of());
        answer.status().log = new LogStatus(1, 0, 0, 0, 1 << 20, 0, 3600L << 20, 0, 0, SnapshotOutcome.values()[0]);
        final List<LogSize> sizes = List.of(new LogSize("orders", true, 2L << 30), new LogSize("secret", false, 1));
        answer.status().placement = new PlacementStatus(Map.of(), List.of(), sizes, 0);
        assertEquals(List.of(), findings(List.of(answer)));

        answer.status().placement =
            new PlacementStatus(Map.of(), List.of(), sizes, 1 << 20).abridged(name -> name.startsWith("orders/"));
        final Symptom finding = findings(List.of(answer)).get(0);
        assertTrue(finding.found().matches("named logs take 3.0 GiB on member 0, and its disk will be full in .*; " +
            "the largest: topic orders \\(2.0 GiB\\)"), finding.found());
        assertTrue(finding.remedy().contains("synod topic alter NAME --retention-max-bytes SIZE"));
        assertFalse(finding.withoutNames().contains("orders"));
    }

    @Test
    void membersWithoutAZoneAreAFindingOnlyIfAnotherHasOne()
    {
        final Answer answer = answer(0, 0, List.of());
        answer.status().voters = 0b111;
        assertEquals(List.of(), ZoneDiagnosis.of(List.of(answer)));
        answer.status().placement = new PlacementStatus(Map.of(0, "east"), List.of(), List.of(), 0);
        assertEquals("no zone is set on members 1, 2, but elsewhere", ZoneDiagnosis.of(List.of(answer)).get(0).found());
    }

    @Test
    void aMemberWithoutTheOptionIsAFindingOnlyIfAnotherHasIt()
    {
        assertEquals(List.of(), NamedLogsTables.lines(List.of(answer(0, 0, null))));
        assertEquals(List.of(), findings(List.of(answer(0, 0, null))));
        assertEquals("namedLogs is off on member 0, but on elsewhere",
            findings(List.of(answer(0, 0, null), answer(1, 0, List.of()))).get(0).found());
    }
}
