// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.status;

import java.io.PrintWriter;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.synod.diagnosis.LinkFormat;
import io.synod.diagnosis.StatusFormat;
import io.synod.diagnosis.VersionDiagnosis;
import io.synod.diagnosis.ZoneDiagnosis;
import io.synod.node.ClusterAdmin.Answer;
import io.synod.node.NodeReport;
import io.synod.protocol.MemberSet;
import io.synod.tools.cli.CommandText;
import io.synod.transport.client.LogStatus;
import io.synod.transport.client.MemberStatus;
import io.synod.transport.keys.Keys;

/** Prints the status as a human-readable table. */
final class StatusTable
{
    private static final String ROW = "%-7s %-22s %-10s %-8s %14s %10s  %-10s %8s %8s  %s";

    private StatusTable()
    {
    }

    static void print(final PrintWriter out, final List<Answer> answers)
    {
        printHeader(out);
        final long decided = StatusFormat.decidedSequence(answers);
        for (final Answer answer : answers)
        {
            final MemberStatus status = answer.status();
            final int memberId = answer.address().memberId();
            out.println(status == null ?
                silentRow(answer, StatusFormat.describeSilence(answer)) :
                String.format(ROW, memberId, answer.address().endpoint(), StatusFormat.role(answer),
                    StatusFormat.ballot(status.leaderBallot), StatusFormat.number(status.decidedSequence),
                    StatusFormat.number(decided - status.decidedSequence), StatusFormat.durability(status),
                    status.sessions, status.connections, journal(status)));
        }
        final Answer leader = StatusFormat.leader(answers);
        out.println(leader == null ? "no leader" : "member " + leader.address().memberId() + " leads, ballot " +
            StatusFormat.ballot(leader.status().leaderBallot));
        printReleases(out, answers);
        new VersionDiagnosis(answers).lines().forEach(out::println);
        if (!ZoneDiagnosis.zones(answers).isEmpty())
        {
            out.println("zones: " + ZoneDiagnosis.layout(answers));
        }
        if (answers.stream().anyMatch(answer -> answer.status() != null))
        {
            out.println("last backup: " + StatusFormat.lastBackup(answers));
        }
        LogTable.print(out, answers);
        LinkFormat.print(out, answers);
        NamedLogsTables.lines(answers).forEach(out::println);
    }

    /** Prints the table when no member responds and the cause is known. The rows then omit the possible causes. */
    static void printSilent(final PrintWriter out, final List<Answer> answers)
    {
        printHeader(out);
        answers.forEach(answer -> out.println(
            silentRow(answer, answer.isThere() && !answer.isOutdated() ?
            "reachable, but sends no status" : StatusFormat.describeSilence(answer))));
    }

    private static void printHeader(final PrintWriter out)
    {
        out.println(String.format(ROW, "member", "address", "role", "ballot", "decided", "lag", "durability",
            "sessions", "clients", "journal").stripTrailing());
    }

    private static String silentRow(final Answer answer, final String text)
    {
        return String.format("%-7d %-22s %s", answer.address().memberId(), answer.address().endpoint(), text);
    }

    /** Prints one line for each release that the members run. There are several only during an upgrade. */
    private static void printReleases(final PrintWriter out, final List<Answer> answers)
    {
        final Map<String, Long> membersOf = new TreeMap<>();
        answers.stream().filter(answer -> answer.status() != null).forEach(answer -> membersOf.merge(
            answer.status().release, MemberSet.of(answer.address().memberId()), (a, b) -> a | b));
        membersOf.forEach((release, members) -> out.println(
            "release " + release + (membersOf.size() == 1 ? "" : " on " + MemberSet.toString(members))));
    }

    static String journal(final MemberStatus status)
    {
        final long behind = status.tailPosition - status.durablePosition;
        return StatusFormat.bytes(status.tailPosition) +
            (behind > 0 ? ", " + StatusFormat.bytes(behind) + " not on disk" : "") +
            (status.isJournalFull || StatusFormat.isDiskFull(status) ? ", full" : "") +
            (status.faultySlots > 0 ? ", " + status.faultySlots + " slots damaged" : "") +
            (status.hasHole ? ", slots missing" : "");
    }

    static void print(final PrintWriter out, final NodeReport report)
    {
        CommandText.printField(out, "member", report.memberId());
        CommandText.printField(out, "process", report.pid() + (report.isRunning() ? ", running" : ", not running"));
        CommandText.printField(out, "started", report.start());
        report.counters().forEach((name, value) -> CommandText.printField(out, name, switch (name)
        {
            case "role" -> StatusFormat.role(value);
            case "leaderBallot", "promisedBallot" -> StatusFormat.ballot(value);
            case "snapshotTime", "backupTime" -> value == 0 ? "-" : Instant.ofEpochMilli(value);
            case "snapshotOutcome" -> StatusFormat.outcome(value);
            case "journalBytes", "snapshotBytes", "lowWater" -> StatusFormat.bytes(value);
            case "freeBytes" -> value == LogStatus.UNKNOWN ? "unknown" : StatusFormat.bytes(value);
            case "diskGrowth" -> StatusFormat.growth(report.counter("freeBytes"), value);
            case "logHold" -> StatusFormat.blocker(value);
            case "keysFingerprint" -> value == 0 ? "-" : Keys.fingerprintText(value);
            case "hears", "members", "unknownSecret", "awaitedLinks" ->
                value == MemberSet.EMPTY ? "-" : "members " + MemberSet.toString(value);
            default -> StatusFormat.number(value);
        }));
        for (final NodeReport.Problem problem : report.errors())
        {
            out.println();
            out.println(problem.count() + " times, last " + problem.last() + ":");
            problem.text().lines().forEach(text -> out.println("  " + text));
        }
    }
}
