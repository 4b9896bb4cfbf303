// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.compare;

import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.synod.bench.load.Load;
import io.synod.bench.pause.CpuTime;
import io.synod.bench.run.harness.Build;
import io.synod.bench.run.harness.Median;
import io.synod.bench.run.harness.Profile;

import static io.synod.bench.run.harness.Text.format;
import static io.synod.bench.run.harness.Text.header;
import static io.synod.bench.run.harness.Text.rounded;
import static io.synod.bench.run.harness.Text.row;

/** The Markdown tables of a comparison, worded so that they can be pasted into the documentation. */
record Summary(Results results)
{
    private List<String> perContender(final UnaryOperator<String> cell)
    {
        return results.contenders().stream().map(cell).toList();
    }

    /** Returns a table with the main metric of each case that has a predefined profile; empty if there are none. */
    String medians(final boolean hasOverrides)
    {
        final StringBuilder rows = new StringBuilder();
        for (final Case row : results.cases().stream().filter(each -> each.profile() != Profile.CUSTOM).toList())
        {
            final String settings = settings(row) + (hasOverrides ? ", with overrides" : "");
            rows.append(row(measurement(row.load()), settings, perContender(name -> figure(row, name))));
        }
        return rows.isEmpty() ? "" : header("Measurement", "Settings", perContender(Build::title)) + rows;
    }

    private static String measurement(final Load load)
    {
        final String size = load.payload() % 1024 == 0 ? load.payload() / 1024 + " KiB" : load.payload() + "-byte";
        return switch (load.kind())
        {
            case FAIL_OVER -> "Failover";
            case OPEN, PACED -> format("Median latency at %,.0f per second", load.rate());
            case WINDOW -> load.window() == 1 ? "Median latency, one in flight" : size + " commands per second";
        };
    }

    private static String settings(final Case row)
    {
        return switch (row.failOver())
        {
            case DEFAULT ->
                row.load().kind() == Load.Kind.FAIL_OVER ? "each system's default timeouts" : row.profile().label;
            case EQUAL -> "equal timeouts: 300 ms";
            case FAST -> "tuned: shortest stable timeouts";
        };
    }

    private String figure(final Case row, final String contender)
    {
        final Metric metric = Metric.forCase(row).get(0);
        final double median = results.median(metric, row, contender);
        return switch (metric)
        {
            case P50 -> rounded(median / 1000, " ms");
            case RECOVERY -> rounded(median / 1000, " s");
            default -> rounded(median, "");
        };
    }

    /** Returns a table of the commands in flight that were chosen for each system; empty if there was no choice. */
    String windows()
    {
        final String rows = results.cases().stream().filter(row -> !row.windows().isEmpty())
            .map(row -> row(row.describe(), perContender(name -> results.of(row, name).stream().findFirst()
                .map(result -> format("%,d", result.window())).orElse("")))).collect(Collectors.joining());
        return rows.isEmpty() ? "" : header("Commands in flight", perContender(Build::title)) + rows;
    }

    /** Returns a table of the medians and their ranges, with the ratio of the first system to each of the others. */
    String ranges()
    {
        final List<String> others = results.contenders().stream().skip(1).toList();
        final StringBuilder table =
            new StringBuilder(header("", results.contenders(), others.stream().map(name -> "of " + name).toList()));
        for (final Case row : results.cases())
        {
            for (final Metric metric : Metric.forCase(row))
            {
                final List<String> ratios = others.stream()
                    .map(name -> results.ratio(metric, row, results.contenders().get(0), name).describe()).toList();
                table.append(
                    row(row.describe() + ": " + metric.title, perContender(name -> range(metric, row, name)), ratios));
            }
        }
        return results.cases().isEmpty() ? "" : table.toString();
    }

    private String range(final Metric metric, final Case row, final String contender)
    {
        final DoubleSummaryStatistics rounds =
            results.of(row, contender).stream().mapToDouble(metric::of).summaryStatistics();
        return metric.toText(results.median(metric, row, contender)) + (rounds.getCount() < 2 ? "" :
            " (" + metric.toText(rounds.getMin()) + " to " + metric.toText(rounds.getMax()) + ")");
    }

    /** Returns a table of the CPU time per role, and of the highest heap allocation of any member. */
    String costs()
    {
        final String rows = results.inTableOrder().filter(each -> !each.processes().isEmpty())
            .map(each -> costs(each.row(), each.spec().contender())).distinct().collect(Collectors.joining());
        return rows.isEmpty() ? "" :
            header("User + system, us", "", "Leader", "A follower", "A client", "Bytes allocated by a member") + rows;
    }

    private String costs(final Case row, final String contender)
    {
        final List<Result> rounds = results.of(row, contender);
        final List<String> cpu = Stream.of(ProcessUse.Role.values()).map(role ->
            format("%.2f + %.2f", micros(rounds, role, CpuTime::userNs), micros(rounds, role, CpuTime::systemNs)))
            .toList();
        return row(row.describe(), contender, cpu,
            Metric.ALLOCATION.toText(results.median(Metric.ALLOCATION, row, contender)));
    }

    private static double micros(
        final List<Result> rounds, final ProcessUse.Role role, final ToLongFunction<CpuTime> part)
    {
        return Median.of(rounds, result -> result.processes().stream().filter(each -> each.role() == role)
            .mapToDouble(each -> result.perCommand(part.applyAsLong(each.cpu())) / 1e3).average().orElse(0));
    }
}
