// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.compare;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;

import io.synod.bench.run.compare.BusRun.Sample;
import io.synod.bench.run.harness.Build;
import io.synod.bench.run.harness.Interval;
import io.synod.bench.run.harness.JvmFlags;
import io.synod.bench.run.harness.Median;
import io.synod.bench.run.harness.Turns;
import io.synod.bench.synod.EmbeddedSynod;

import static io.synod.bench.run.harness.Text.format;
import static io.synod.bench.run.harness.Text.header;
import static io.synod.bench.run.harness.Text.rounded;
import static io.synod.bench.run.harness.Text.row;

/** The results of the embedded bus, and their files {@code report.md} and {@code results.jsonl}. */
final class BusReport
{
    static final String WARM = "warm";

    /** Settings, failures, and the CPU time of resting clusters. */
    final Set<String> notes = new LinkedHashSet<>();

    private final Map<Key, List<Sample>> samples = new LinkedHashMap<>();

    /** A cell of the results. The period is {@link #WARM}, or names the first seconds. */
    record Key(BusCase row, String period, JvmFlags flags, String system)
    {
        String describe()
        {
            return row.describe() + ", " + period + ", " + flags.label + ", " + Build.title(system);
        }
    }

    void add(final Key key, final Sample sample)
    {
        samples.computeIfAbsent(key, unused -> new ArrayList<>()).add(sample);
    }

    /** Writes what has been measured so far, and returns the text of {@code report.md}. */
    String write(final Path out, final String method, final Turns turns) throws IOException
    {
        final String text = Report.section("Embedded bus", ratios()) +
            Report.section("Medians of the embedded bus", medians()) +
            Report.section("Method", method + "\n" + turns.table() + "\n" +
            notes.stream().map(each -> "- " + each + "\n").collect(Collectors.joining()));
        Files.writeString(Files.createDirectories(out).resolve("report.md"), text);
        try (JsonGenerator json =
            new JsonFactory().createGenerator(Files.newBufferedWriter(out.resolve("results.jsonl"))))
        {
            json.setRootValueSeparator(null);
            for (final Map.Entry<Key, List<Sample>> cell : samples.entrySet())
            {
                for (final Sample sample : cell.getValue())
                {
                    write(json, cell.getKey(), sample);
                }
            }
        }
        return text;
    }

    private static void write(final JsonGenerator json, final Key key, final Sample sample) throws IOException
    {
        json.writeStartObject();
        Report.fields(json, "contender", key.system, "flags", key.flags.toString(), "case", key.row.toString());
        Report.fields(json, "period", key.period, "round", sample.round(), "window", sample.window());
        Report.fields(json, "perSecond", sample.rate(), "p50Us", sample.p50Micros(), "p99Us", sample.p99Micros());
        Report.fields(json, "cpuUs", sample.cpuMicros(), "conditions", sample.conditions().describe());
        json.writeEndObject();
        json.writeRaw('\n');
    }

    /** Returns the ratios of the rates, with a column for each release of Synod; empty if there are none. */
    String ratios()
    {
        final List<String> systems = samples.keySet().stream().map(Key::system).distinct().sorted().toList();
        final List<String> synods = systems.stream().filter(name -> name.startsWith(EmbeddedSynod.NAME)).toList();
        final StringBuilder rows = new StringBuilder();
        for (final Key at : samples.keySet().stream().map(key -> new Key(key.row, key.period, key.flags, ""))
            .distinct().toList())
        {
            for (final String other : systems.stream().filter(name -> !EmbeddedSynod.NAME.equals(name)).toList())
            {
                rows.append(ratioRow(at, Build.title(other), synods.stream()
                    .map(name -> name.equals(other) ? "" : ratio(at, name, at.flags, other))));
            }
            if (at.flags == JvmFlags.DEFAULT)
            {
                rows.append(ratioRow(at, "itself with " + JvmFlags.SYNOD.label,
                    synods.stream().map(name -> ratio(at, name, JvmFlags.SYNOD, name))));
            }
        }
        return rows.isEmpty() ? "" : header("Deliveries per second", "Period", "JVM", "Relative to",
            synods.stream().map(Build::title).toList()) + rows;
    }

    private static String ratioRow(final Key at, final String other, final Stream<String> ratios)
    {
        final List<String> cells = ratios.toList();
        return cells.stream().allMatch(String::isEmpty) ? "" :
            row(at.row.describe(), at.period, at.flags.label, other, cells);
    }

    private String ratio(final Key at, final String system, final JvmFlags otherFlags, final String other)
    {
        return Interval.ofRatio(samples.getOrDefault(new Key(at.row, at.period, at.flags, system), List.of()),
            samples.getOrDefault(new Key(at.row, at.period, otherFlags, other), List.of()), Sample::rate).describe();
    }

    private String medians()
    {
        final StringBuilder table = new StringBuilder(header("Case", "Period", "JVM", "System", "Window per member",
            "Deliveries per second", "p50, us", "p99, us", "CPU, us a message", "Disturbed turns"));
        samples.forEach((key, turns) -> table.append(row(key.row.describe(), key.period, key.flags.label,
            Build.title(key.system), turns.get(0).window(), median(turns, Sample::rate),
            median(turns, Sample::p50Micros), median(turns, Sample::p99Micros), median(turns, Sample::cpuMicros),
            format("%d of %d", turns.stream().filter(each -> each.conditions().isDisturbed()).count(), turns.size()))));
        return samples.isEmpty() ? "" : table.toString();
    }

    private static String median(final List<Sample> turns, final ToDoubleFunction<Sample> figure)
    {
        final double median = Median.of(turns, figure);
        return Double.isFinite(median) ? rounded(median, "") : "none";
    }
}
