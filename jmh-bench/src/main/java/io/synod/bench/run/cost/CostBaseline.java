// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.cost;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.synod.bench.cost.Count;
import io.synod.bench.cost.Counts;
import io.synod.bench.run.harness.Median;
import io.synod.bench.run.harness.Scenario;

import static io.synod.bench.run.harness.Text.format;
import static io.synod.bench.run.harness.Text.rounded;

/**
 * Synod's stored counts per command, and the limits that follow from them. The speed of a machine changes a count in
 * two ways, and the limits allow for both: fewer commands share the work of timers, or the work of a batch.
 *
 * @param rows by scenario and process, as in {@code "one members"}.
 */
record CostBaseline(Map<String, Counts> rows)
{
    private static final List<String> PROCESSES = List.of(Cost.MEMBERS, Cost.CLIENT, Cost.SUBSCRIBER);
    /** Polling calls and CPU time have no limit, because they mostly measure the machine. */
    private static final List<Tolerance> TOLERANCES = List.of(
        new Tolerance(Count.CALLS, 1.3, 2000),
        new Tolerance(Count.WAKE_UPS, 2, 20_000),
        new Tolerance(Count.DATAGRAMS, 1.25, 750),
        new Tolerance(Count.DISK_BYTES, 1.25, 1 << 20),
        new Tolerance(Count.FSYNCS, 1.25, 20),
        new Tolerance(Count.ALLOCATED, 1.5, 1 << 20));
    /** Members with a Kafka gateway have more logs and clients, and so this many times the heartbeats. */
    private static final int GATEWAY_TIMERS = 4;
    /** A faster disk can make the batches of a full load this many times smaller. */
    private static final int MAX_SHRINKING = 8;
    private static final Pattern ROW = Pattern.compile("(\\S+) +(\\S+)((?: +\\d{1,12}(?:\\.\\d+)?){6})");

    /** A count may rise by the factor. Timers and heartbeats may add {@code perSecond}. */
    private record Tolerance(Count count, double factor, double perSecond)
    {
    }

    /** Takes the medians of the periods of each scenario. */
    static CostBaseline of(final List<List<Cost>> measured)
    {
        final Map<String, Counts> rows = new LinkedHashMap<>();
        measured.forEach(periods -> processes(periods).forEach(process ->
            rows.put(periods.get(0).scenario() + " " + process, Cost.median(periods, process))));
        return new CostBaseline(rows);
    }

    /** Returns these rows, replaced or extended by the newer ones. */
    CostBaseline with(final CostBaseline newer)
    {
        final Map<String, Counts> all = new LinkedHashMap<>(rows);
        all.putAll(newer.rows);
        return new CostBaseline(all);
    }

    private static List<String> processes(final List<Cost> periods)
    {
        return PROCESSES.stream().filter(periods.get(0).processes()::containsKey).toList();
    }

    /** Describes each count that exceeds its limit in every period of a scenario. One period may be unlucky. */
    List<String> regressions(final List<Cost> periods)
    {
        final List<String> found = new ArrayList<>();
        for (final String process : processes(periods))
        {
            for (final Tolerance tolerance : TOLERANCES)
            {
                final ToDoubleFunction<Cost> value = cost -> cost.processes().get(process).get(tolerance.count);
                if (periods.stream().noneMatch(cost -> value.applyAsDouble(cost) <= limit(cost, process, tolerance)))
                {
                    final CostScenario scenario = periods.get(0).scenario();
                    found.add(format("%s, %s: %s %s per command; the baseline is %s, and the limit %s", scenario,
                        process, rounded(Median.of(periods, value), ""),
                        tolerance.count.title.toLowerCase(Locale.ROOT),
                        rounded(stored(scenario, process, tolerance.count), ""),
                        rounded(Median.of(periods, cost -> limit(cost, process, tolerance)), "")));
                }
            }
        }
        return found;
    }

    private double limit(final Cost cost, final String process, final Tolerance tolerance)
    {
        double expected = stored(cost.scenario(), process, tolerance.count);
        if (tolerance.count == Count.DISK_BYTES && cost.scenario().isFullLoad() && Cost.MEMBERS.equals(process))
        {
            // Whether the disk gets a segment's zeros too depends on the file system and on the size of the batches.
            expected = Math.max(expected, 2.0 * cost.scenario().storedBytes());
        }
        if (cost.scenario().isFullLoad() || cost.scenario() == CostScenario.PACED ||
            cost.scenario() == CostScenario.EMBEDDED_ONE)
        {
            // With one command in flight, each command is a batch.
            expected += extraBatches(cost) * stored(CostScenario.ONE, process, tolerance.count);
        }
        final int timers = cost.scenario() == CostScenario.FETCH ? GATEWAY_TIMERS : 1;
        return tolerance.factor * expected + timers * tolerance.perSecond / cost.rate();
    }

    /** How many more batches per command there were than in the baseline, judging by the fsyncs. */
    private double extraBatches(final Cost cost)
    {
        final double perBatch = stored(CostScenario.ONE, Cost.MEMBERS, Count.FSYNCS);
        final double before = stored(cost.scenario(), Cost.MEMBERS, Count.FSYNCS) / perBatch;
        final double now = cost.processes().get(Cost.MEMBERS).get(Count.FSYNCS) / perBatch;
        final double most = cost.scenario().isFullLoad() ? MAX_SHRINKING * before : 1;
        return Math.max(0, Math.min(now, most) - before);
    }

    private double stored(final CostScenario scenario, final String process, final Count count)
    {
        final String key = scenario + " " + process;
        Scenario.require(rows.containsKey(key), "--baseline has no row '" + key + "': store it with --rewrite");
        return rows.get(key).get(count);
    }

    static CostBaseline read(final Path file) throws IOException
    {
        Scenario.require(Files.isRegularFile(file), "--baseline: " + file + " is no file; create it with --rewrite");
        final Map<String, Counts> rows = new LinkedHashMap<>();
        for (final String line : Files.readAllLines(file, StandardCharsets.ISO_8859_1))
        {
            if (!line.isBlank() && !line.startsWith("#"))
            {
                final Matcher row = ROW.matcher(line.strip());
                Scenario.require(row.matches(),
                    "--baseline: '" + line + "' in " + file + " must be a scenario, a process and six numbers");
                final String[] numbers = row.group(3).strip().split(" +", -1);
                rows.put(row.group(1) + " " + row.group(2), new Counts(IntStream.range(0, numbers.length).boxed()
                    .collect(Collectors.toMap(i -> TOLERANCES.get(i).count, i -> Double.valueOf(numbers[i])))));
            }
        }
        return new CostBaseline(rows);
    }

    void write(final Path file) throws IOException
    {
        final StringBuilder text = new StringBuilder()
            .append("# Counts per command, from synod bench cost --rewrite. See docs/internals/benchmarks.md.\n")
            .append(line("#", count -> count.title));
        rows.forEach((key, counts) -> text.append(line(key, count -> rounded(counts.get(count), "").replace(",", ""))));
        Files.writeString(file, text);
    }

    private static String line(final String start, final Function<Count, String> cell)
    {
        return TOLERANCES.stream().map(each -> format(" %15s", cell.apply(each.count)))
            .collect(Collectors.joining("", format("%-22s", start), "\n"));
    }
}
