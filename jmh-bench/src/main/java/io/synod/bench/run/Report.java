// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import picocli.CommandLine.Model.CommandSpec;

import io.synod.bench.system.Contender;
import io.synod.member.Release;

/** Writes the results of a comparison: {@code report.md}, {@code results.jsonl}, {@code latencies.hlog}, and plots. */
final class Report
{
    private final BenchOptions options;
    private final String command;
    private final Comparison comparison;
    private final List<Case> cases;
    private final List<String> names;

    /** A report, not yet written, of the command that is running. */
    Report(final BenchOptions options, final String command, final Comparison comparison, final List<Case> cases)
    {
        this.options = options;
        this.command = command;
        this.comparison = comparison;
        this.cases = cases;
        names = comparison.contenders().stream().map(Contender::name).toList();
    }

    /** Writes what has been measured so far, and returns the text of {@code report.md}. */
    String writeTables()
    {
        final String text = text(comparison.results());
        try
        {
            JsonLines.write(options.out().resolve("results.jsonl"), comparison.results());
            Files.writeString(options.out().resolve("report.md"), text);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(options.out() + " cannot be written", ex);
        }
        return text;
    }

    void writePlots()
    {
        try
        {
            HistogramFile.write(options.out().resolve("latencies.hlog"), cases, names, comparison.results());
            Plots.write(options.out(), cases, names, comparison.results());
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(options.out() + " cannot be written", ex);
        }
    }

    private String text(final List<Result> results)
    {
        final Summary summary = new Summary(names, cases, results);
        return section("Summary", summary.medians(options.hasOverrides())) +
            section("Targets", Targets.table(cases, results)) +
            section("Medians and ranges", new Table(names).of(cases, results)) +
            section("CPU time and allocation per command", summary.costs()) +
            section("Disturbed runs", disturbances(results)) +
            section("Method", method(results) + "\n" + settings(results));
    }

    private static String section(final String title, final String body)
    {
        return body.isEmpty() ? "" : "## " + title + "\n\n" + body + "\n";
    }

    private String disturbances(final List<Result> results)
    {
        final StringBuilder text = new StringBuilder();
        for (final Case row : cases)
        {
            names.stream().flatMap(name -> Table.of(row, name, results).stream())
                .filter(each -> each.conditions().isDisturbed())
                .forEach(each -> text.append("- round ").append(each.round()).append(", ")
                    .append(each.spec().contender()).append(", ").append(row.describe()).append(": ")
                    .append(each.conditions().describe()).append('\n'));
        }
        return text + comparison.failures().stream().map(each -> "- FAILED: " + each + "\n")
            .collect(Collectors.joining());
    }

    private String method(final List<Result> results)
    {
        final int rounds = results.stream().mapToInt(Result::round).max().orElse(0);
        final long noisy = results.stream().filter(each -> !each.conditions().noise().isEmpty()).count();
        final long cutShort = results.stream().filter(each -> each.conditions().warmUp().isCutShort()).count();
        return "Synod " + Release.NAME + "; " + machine() + ". Medians of " + rounds + " alternating " +
            (rounds == 1 ? "round" : "rounds") + " of " + options.seconds() + " s; " + options.members() +
            " members and " + options.clients() + (options.clients() == 1 ? " client" : " clients") +
            ", a process each. Of " + results.size() + " measurements, " + noisy + " were noisy, and " + cutShort +
            " began at the warm-up limit.\n\n`" + command + "`\n";
    }

    private String settings(final List<Result> results)
    {
        final Set<String> lines = new LinkedHashSet<>();
        for (final Case row : cases)
        {
            for (final Contender contender : comparison.contenders())
            {
                final String start = "- " + contender.name() + ", " + row.profile().label() + ": ";
                for (final Result result : Table.of(row, contender.name(), results))
                {
                    lines.add(start + contender.settings(result.spec().setup()) + "\n");
                    lines.add(start + "JVM flags " +
                        Processes.describeFlags(options.jvmOptions(row.profile()), contender) + "\n");
                }
            }
        }
        return String.join("", lines);
    }

    /** The command line as it was typed, starting at the command's name. */
    static String command(final CommandSpec spec)
    {
        return spec.commandLine().getParent().getCommandName() + " " +
            String.join(" ", spec.commandLine().getParent().getParseResult().originalArgs());
    }

    static String machine()
    {
        return Runtime.getRuntime().availableProcessors() + " CPUs, " + System.getProperty("os.name") + " " +
            System.getProperty("os.version") + ", JDK " + System.getProperty("java.vm.version");
    }
}
