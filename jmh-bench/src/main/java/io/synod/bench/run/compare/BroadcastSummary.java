// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.compare;

import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import io.synod.bench.run.harness.Build;

import static io.synod.bench.run.harness.Text.format;
import static io.synod.bench.run.harness.Text.header;
import static io.synod.bench.run.harness.Text.rounded;
import static io.synod.bench.run.harness.Text.row;

/** The Markdown tables of the broadcasts of a comparison, worded so that they can be pasted into the documentation. */
record BroadcastSummary(Results results)
{
    /** Returns a table of the delays and the replay rate; empty if there are no such cases. */
    String deliveries()
    {
        return table("Median; 99th percentile", row -> true, (row, name) ->
            row.audience().isReplay() ? rounded(results.median(Metric.REPLAY, row, name), "") : delays(row, name));
    }

    /** Returns a table of the members' CPU time; empty if there are no such cases. */
    String cpu()
    {
        return table("Members' CPU, % of a core", row -> !row.audience().isReplay(), (row, name) ->
            results.of(row, name).isEmpty() ? "" : format("%.0f", results.median(Metric.MEMBERS_CPU, row, name)));
    }

    private String table(final String title, final Predicate<Case> isShown, final BiFunction<Case, String, String> cell)
    {
        final String rows = results.cases().stream().filter(isShown)
            .map(row -> row(label(row), results.contenders().stream().map(name -> cell.apply(row, name)).toList()))
            .collect(Collectors.joining());
        return rows.isEmpty() ? "" : header(title, results.contenders().stream().map(Build::title).toList()) + rows;
    }

    private static String label(final Case row)
    {
        return row.audience().isReplay() ? "Replay by 1 subscriber, commands per second" :
            format("%,.0f per second, %s", row.load().rate(),
                row.audience().isLive() ? row.audience().describe() : "only acknowledged");
    }

    private String delays(final Case row, final String name)
    {
        final List<Metric> metrics = Metric.forCase(row);
        final double median = results.median(metrics.get(0), row, name);
        if (!Double.isFinite(median))
        {
            return Double.isNaN(median) ? "" : Metric.BEHIND;
        }
        return rounded(median / 1000, "; ") + rounded(results.median(metrics.get(1), row, name) / 1000, " ms");
    }
}
