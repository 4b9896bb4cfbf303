// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.logs;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import com.fasterxml.jackson.core.JsonGenerator;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import io.synod.LogDescription;
import io.synod.ReplicaInfo;
import io.synod.diagnosis.StatusFormat;
import io.synod.tools.cli.CommandText;
import io.synod.tools.cli.Exit;
import io.synod.tools.cli.JsonLines;
import io.synod.tools.cli.LogsTool;

/** The base of {@code log describe} and {@code topic describe}. */
@Command(footer = {
    "",
    "A replica is 'missing' while its member has yet to copy the log. Sizes are measured every five seconds.",
    "",
    "Exit codes: 0 each log has a leader, and all replicas respond; 1 they do not, or there is no such log or " +
        "topic; 2 usage error or a missing right; 3 the cluster does not respond."
})
public abstract class DescribeTool extends LogsTool
{
    private static final List<String> HEADER = List.of("log", "member", "zone", "role", "files", "first", "last");

    @Option(names = "--json", description = "Prints a JSON object for each log.")
    private boolean isJsonWanted;

    public final int print(final List<String> heading, final List<LogDescription> logs, final boolean areLogsNamed)
    {
        if (isJsonWanted)
        {
            JsonLines.printAll(out(), logs, DescribeTool::write);
        }
        else
        {
            heading.forEach(out()::println);
            out().println();
            final List<List<String>> rows = new ArrayList<>(List.of(HEADER));
            logs.forEach(log -> log.replicas().forEach(replica -> rows.add(rowOf(log, replica))));
            printTable(areLogsNamed ? rows : rows.stream().map(row -> row.subList(1, row.size())).toList());
        }
        return reportProblems(logs);
    }

    private static List<String> rowOf(final LogDescription log, final ReplicaInfo replica)
    {
        final boolean hasCommands = replica.hasResponded() && replica.firstSequence() <= replica.lastSequence();
        return List.of(log.info().name(), Integer.toString(replica.member()),
            replica.zone().isEmpty() ? "-" : replica.zone(), CommandText.wordOf(replica.role()).replace('_', ' '),
            replica.hasResponded() ? StatusFormat.bytes(replica.bytes()) : "-",
            hasCommands ? StatusFormat.number(replica.firstSequence()) : "-",
            replica.hasResponded() ? StatusFormat.number(replica.lastSequence()) : "-");
    }

    private int reportProblems(final List<LogDescription> logs)
    {
        final List<String> problems = new ArrayList<>();
        if (!logs.stream().allMatch(LogDescription::isInfoCurrent))
        {
            printError("warning: the catalog did not confirm the options and members, which may be outdated");
        }
        addIfAny("no leader: ", logs.stream().filter(log -> log.leader().isEmpty()), problems);
        addIfAny("a replica is missing or does not respond: ",
            logs.stream().filter(log -> !log.replicas().stream().allMatch(ReplicaInfo::hasResponded)), problems);
        return problems.isEmpty() ? Exit.OK : printError(String.join("; ", problems) + "; run 'synod doctor'");
    }

    private static void addIfAny(final String problem, final Stream<LogDescription> logs, final List<String> problems)
    {
        final List<String> names = logs.map(log -> log.info().name()).toList();
        if (!names.isEmpty())
        {
            problems.add(problem + some(names));
        }
    }

    public static String some(final List<String> names)
    {
        final int named = Math.min(names.size(), 5);
        return String.join(", ", names.subList(0, named)) +
            (names.size() > named ? " and " + (names.size() - named) + " more" : "");
    }

    private static void write(final JsonGenerator json, final LogDescription log) throws IOException
    {
        json.writeStringField("name", log.info().name());
        json.writeNumberField("id", log.info().id());
        json.writeStringField("state", CommandText.wordOf(log.info().state()));
        json.writeStringField("options", log.info().options().toString());
        writeIfKnown(json, "leader", log.leader().map(ReplicaInfo::member).orElse(-1));
        JsonLines.writeArray(json, "replicas", log.replicas(), (item, replica) ->
        {
            item.writeNumberField("member", replica.member());
            item.writeStringField("zone", replica.zone().isEmpty() ? null : replica.zone());
            item.writeStringField("role", CommandText.wordOf(replica.role()));
            writeIfKnown(item, "bytes", replica.bytes());
            writeIfKnown(item, "firstSequence", replica.firstSequence());
            writeIfKnown(item, "lastSequence", replica.lastSequence());
        });
    }

    private static void writeIfKnown(final JsonGenerator json, final String name, final long value) throws IOException
    {
        JsonLines.writeNumber(json, name, value, value < 0);
    }
}
