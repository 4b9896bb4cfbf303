// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.compare;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;

import io.synod.bench.run.compare.Sample.Figure;
import io.synod.bench.run.harness.Build;
import io.synod.bench.run.harness.Interval;
import io.synod.bench.run.harness.Median;
import io.synod.bench.run.harness.Turns;

import static io.synod.bench.run.harness.Text.format;
import static io.synod.bench.run.harness.Text.header;
import static io.synod.bench.run.harness.Text.row;

/** The results of the section {@code range}, by row and by the title of the system, and their files. */
final class RangeReport
{
    /** Ends the title of a Synod that runs with credentials. */
    static final String WITH_CREDENTIALS = " with credentials";

    private static final List<Figure> OF_LOADS = List.of(Figure.RATE, Figure.P50, Figure.P99, Figure.CPU);

    /** Settings, failures, and the CPU time of resting clusters. */
    final Set<String> notes = new LinkedHashSet<>();

    private final Map<RangeRow, Map<String, List<Sample>>> samples = new TreeMap<>(Comparator
        .comparing(RangeRow::setup).thenComparing(RangeRow::period).thenComparing(RangeRow::kind)
        .thenComparing(RangeRow::inFlight));
    /** The titles of this Synod and of the older one, each of which has columns. */
    private final List<String> releases;

    /** Every row shows its targets, also if it has no samples. */
    RangeReport(final List<String> releases, final List<RangeRow> rows)
    {
        this.releases = releases;
        rows.forEach(row -> samples.put(row, new LinkedHashMap<>()));
    }

    void add(final RangeRow row, final String system, final Sample sample)
    {
        samples.get(row).computeIfAbsent(system, unused -> new ArrayList<>()).add(sample);
    }

    /** Writes what has been measured so far, and returns the text of {@code report.md}. */
    String write(final Path out, final String method, final Turns turns) throws IOException
    {
        final String text = Report.section("Targets of the range", targets()) +
            Report.section("Latency against load", medians()) +
            Report.section("Ratios of the range", ratios()) +
            Report.section("Method", method + "\n" + turns.table() + "\n" +
            notes.stream().map(each -> "- " + each + "\n").collect(Collectors.joining()));
        Files.writeString(Files.createDirectories(out).resolve("report.md"), text);
        try (JsonGenerator json =
            new JsonFactory().createGenerator(Files.newBufferedWriter(out.resolve("results.jsonl"))))
        {
            json.setRootValueSeparator(null);
            for (final RangeRow row : samples.keySet())
            {
                for (final String system : samples.get(row).keySet())
                {
                    write(json, row, system);
                }
            }
        }
        return text;
    }

    private void write(final JsonGenerator json, final RangeRow row, final String system) throws IOException
    {
        for (final Sample sample : of(row, system))
        {
            json.writeStartObject();
            Report.fields(json, "row", row.toString(), "system", system, "round", sample.round());
            for (final Figure figure : sample.figures().keySet())
            {
                Report.fields(json, RangeRow.word(figure), sample.get(figure));
            }
            Report.fields(json, "conditions", sample.conditions().describe());
            json.writeEndObject();
            json.writeRaw('\n');
        }
    }

    /** Writes a plot for each setup and period that has several loads, such as {@code fsync-warm.svg}. */
    void writePlots(final Path out) throws IOException
    {
        for (final List<RangeRow> rows : samples.keySet().stream().filter(row -> row.kind() == RangeRow.Kind.LOAD)
            .collect(Collectors.groupingBy(row -> List.of(row.setup(), row.period()))).values())
        {
            final Map<String, List<Plots.Point>> curves = new LinkedHashMap<>();
            rows.forEach(row -> samples.get(row).forEach((system, turns) ->
            {
                final Plots.Point point = new Plots.Point(median(turns, Figure.RATE), median(turns, Figure.P50));
                if (point.rate() > 0 && point.micros() > 0)
                {
                    curves.computeIfAbsent(system, unused -> new ArrayList<>()).add(point);
                }
            }));
            if (rows.size() > 1 && !curves.isEmpty())
            {
                final String period = RangeRow.word(rows.get(0).period());
                Plots.writeByLoad(out.resolve(RangeRow.word(rows.get(0).setup()) + "-" + period),
                    rows.stream().map(row -> format("%,d", row.inFlight())).collect(Collectors.joining("; ",
                        rows.get(0).setup().title.replace("`", "") + ", " + period + ": ", " in flight")), curves);
            }
        }
    }

    String targets()
    {
        final StringBuilder rows = new StringBuilder();
        for (final RangeRow row : releases.isEmpty() ? Set.<RangeRow>of() : samples.keySet())
        {
            for (final RangeTarget target : RangeTarget.of(row))
            {
                rows.append(row(row.describe(), target.figure().title, Build.title(target.other()),
                    perRelease(release -> measure(row, release, target)),
                    target.verdict(measure(row, releases.get(0), target))));
            }
        }
        return rows.isEmpty() ? "" : header("Load", "Figure", "Relative to", releases, "Target") + rows;
    }

    private Interval measure(final RangeRow row, final String release, final RangeTarget target)
    {
        return RangeTarget.NOTHING.equals(target.other()) ?
            Interval.of(of(row, release).stream().mapToDouble(sample -> sample.get(target.figure()))) :
            ratio(row, release, Build.title(target.other()), target.figure());
    }

    /** Returns the ratios of each release to every other system, and with credentials to itself without. */
    String ratios()
    {
        final StringBuilder rows = new StringBuilder();
        samples.forEach((row, systems) -> Stream.concat(
            systems.keySet().stream().filter(system -> !system.endsWith(WITH_CREDENTIALS)),
            Stream.of(RangeTarget.NO_CREDENTIALS)).forEach(other ->
            {
                final List<String> cells = Stream.of(Figure.RATE, Figure.P50)
                    .flatMap(figure -> perRelease(release -> ratio(row, release, other, figure)).stream()).toList();
                if (!String.join("", cells).isEmpty() && !other.equals(releases.get(0)))
                {
                    rows.append(row(row.describe(), other, cells));
                }
            }));
        return rows.isEmpty() ? "" : header("Load", "Relative to", Stream.of("Rate of ", "p50 of ")
            .flatMap(figure -> releases.stream().map(release -> figure + release)).toList()) + rows;
    }

    private Interval ratio(final RangeRow row, final String release, final String other, final Figure figure)
    {
        return RangeTarget.NO_CREDENTIALS.equals(other) ? ratio(row, release + WITH_CREDENTIALS, release, figure) :
            Interval.ofRatio(of(row, release), release.equals(other) ? List.of() : of(row, other),
                sample -> sample.get(figure));
    }

    String medians()
    {
        final StringBuilder rows = new StringBuilder();
        samples.keySet().stream().filter(row -> !row.kind().isOnlyForSynod()).forEach(row ->
            samples.get(row).forEach((system, turns) -> rows.append(row(row.describe(), system,
                OF_LOADS.stream().map(figure -> Sample.toText(median(turns, figure))).toList(),
                turns.stream().filter(each -> each.conditions().isDisturbed()).count() + " of " + turns.size()))));
        return rows.isEmpty() ? "" :
            header("Load", "System", OF_LOADS.stream().map(figure -> figure.title).toList(), "Disturbed turns") + rows;
    }

    private List<String> perRelease(final Function<String, Interval> cell)
    {
        return releases.stream().map(cell).map(Interval::describe).toList();
    }

    private List<Sample> of(final RangeRow row, final String system)
    {
        return samples.get(row).getOrDefault(system, List.of());
    }

    private static double median(final List<Sample> turns, final Figure figure)
    {
        return Median.of(turns, sample -> sample.get(figure));
    }
}
