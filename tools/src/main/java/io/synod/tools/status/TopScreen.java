// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.status;

import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

import io.synod.diagnosis.ClusterSample;
import io.synod.diagnosis.MemberAnswer;
import io.synod.diagnosis.StatusFormat;
import io.synod.diagnosis.Symptom;
import io.synod.tools.cli.CommandText;
import io.synod.transport.client.LogStatus;
import io.synod.transport.client.MemberStatus;

/** Lays out one refresh of {@code synod top}. No line is wider than a standard terminal. */
final class TopScreen
{
    static final int WIDTH = 80;

    private final List<String> lines = new ArrayList<>();

    private TopScreen()
    {
    }

    static List<String> lines(final LocalTime time, final String clusterName, final ClusterSample sample)
    {
        final TopScreen screen = new TopScreen();
        final MemberAnswer leader = StatusFormat.leader(sample.now());
        screen.wrap(DateTimeFormatter.ISO_LOCAL_TIME.format(time.withNano(0)) + "  ", "cluster " + clusterName + ": " +
            (leader == null ? "no leader" : "member " + leader.address().memberId() + " is the leader") +
            (sample.symptoms().isEmpty() ? ", healthy" : ""));
        screen.wrap("last backup: ", StatusFormat.lastBackup(sample.now()));
        screen.addMembers(sample);
        screen.addRates(sample);
        NamedLogsTables.lines(sample.now()).forEach(screen::addTruncated);
        for (int i = 0; i < sample.symptoms().size(); i++)
        {
            final Symptom symptom = sample.symptoms().get(i);
            screen.lines.add("");
            screen.wrap(i + 1 + ". ", symptom.found());
            screen.wrap(DoctorCommand.MEANS, symptom.means());
            screen.wrap(DoctorCommand.REMEDY, symptom.remedy());
        }
        return screen.lines;
    }

    private void addMembers(final ClusterSample sample)
    {
        final long decided = StatusFormat.decidedSequence(sample.now());
        final List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("member", "role", "last command", "lag", "clients", "subs", "address"));
        for (final MemberAnswer answer : sample.now())
        {
            final MemberStatus status = answer.status();
            final String id = Integer.toString(answer.address().memberId());
            rows.add(status == null ? List.of(id, "no reply", "-", "-", "-", "-", answer.address().endpoint()) :
                List.of(id, StatusFormat.role(answer), StatusFormat.number(status.decidedSequence),
                    StatusFormat.number(decided - status.decidedSequence), StatusFormat.number(status.connections),
                    StatusFormat.number(status.subscriptions), answer.address().endpoint()));
        }
        addTable("<<>>>><", rows);
    }

    private void addRates(final ClusterSample sample)
    {
        final List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("member", "commands/s", "latency ms", "fsync ms", "snapshot", "disk"));
        for (int i = 0; i < sample.now().size(); i++)
        {
            final MemberStatus status = sample.now().get(i).status();
            final ClusterSample.Pace pace = sample.pace(i);
            if (status != null)
            {
                rows.add(List.of(Integer.toString(sample.now().get(i).address().memberId()),
                    pace.commandsPerSecond() < 0 ? "-" : StatusFormat.number(Math.round(pace.commandsPerSecond())),
                    times(pace.commands()), times(pace.forces()),
                    status.log == null || status.log.snapshotSlot() == 0 ? "-" :
                        StatusFormat.duration(status.log.snapshotAgeMs() / 1000),
                    disk(status)));
            }
        }
        addTable("<>>>><", rows);
    }

    private static String disk(final MemberStatus status)
    {
        if (StatusFormat.isDiskFull(status))
        {
            return "full";
        }
        return status.log == null || status.log.freeBytes() == LogStatus.UNKNOWN ? "-" :
            StatusFormat.bytes(status.log.freeBytes()) + " free";
    }

    private static String times(final ClusterSample.Times times)
    {
        return times.p50() < 0 ? "-" : millis(times.p50()) + " / " + millis(times.p99());
    }

    private static String millis(final double value)
    {
        return String.format(Locale.ROOT, value < 100 ? "%.2f" : "%,.0f", value);
    }

    /** Adds a table. Rows that are too wide are truncated. */
    private void addTable(final String alignment, final List<List<String>> rows)
    {
        lines.add("");
        CommandText.table(rows, alignment).forEach(this::addTruncated);
    }

    private void addTruncated(final String line)
    {
        lines.add(line.length() <= WIDTH ? line : line.substring(0, WIDTH - 3) + "...");
    }

    /** Adds a label and its text, which is wrapped at spaces where possible, and indented by the label's width. */
    private void wrap(final String label, final String text)
    {
        final int width = WIDTH - label.length();
        String indent = label;
        String rest = text;
        while (rest.length() > width)
        {
            final int space = rest.lastIndexOf(' ', width);
            final int end = space > 0 ? space : width;
            lines.add(indent + rest.substring(0, end));
            rest = rest.substring(end).stripLeading();
            indent = " ".repeat(label.length());
        }
        lines.add(indent + rest);
    }
}
