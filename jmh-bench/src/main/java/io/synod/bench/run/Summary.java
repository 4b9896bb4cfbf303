// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;

import io.synod.bench.floor.Floor;
import io.synod.bench.load.Load;
import io.synod.bench.pause.CpuTime;

/** Markdown tables of medians, worded so that they can be pasted into the documentation. */
record Summary(List<String> contenders, List<Case> cases, List<Result> results)
{
    private static final Map<String, String> TITLES =
        Map.of("synod", "Synod", Mark.RIVAL, "Aeron Cluster", Targets.BARE, "Bare Aeron", Floor.NAME, "Floor");

    static String title(final String contender)
    {
        return TITLES.getOrDefault(contender, contender);
    }

    /** One figure for each case that has a named profile; empty if there is none. */
    String medians(final boolean hasOverrides)
    {
        final StringBuilder rows = new StringBuilder();
        for (final Case row : cases)
        {
            if (row.profile() != Profile.CUSTOM)
            {
                rows.append("| ").append(measurement(row.load())).append(" | ").append(settings(row))
                    .append(hasOverrides ? ", with overrides |" : " |");
                contenders.forEach(name -> rows.append(cell(row.load(), Table.of(row, name, results))));
                rows.append('\n').append(firstSeconds(row, hasOverrides));
            }
        }
        return rows.isEmpty() ? "" : "| Measurement | Settings |" +
            contenders.stream().map(name -> " " + title(name) + " |").collect(Collectors.joining()) +
            "\n|---|---|" + "---|".repeat(contenders.size()) + "\n" + rows;
    }

    /** The row for the first seconds of new clusters; empty if the case has run on clusters that were warm. */
    private String firstSeconds(final Case row, final boolean hasOverrides)
    {
        final double[] rates = contenders.stream()
            .mapToDouble(name -> Metric.medianOfSorted(Table.of(row, name, results).stream()
                .mapToDouble(result -> result.conditions().warmUp().firstRate())
                .filter(Double::isFinite).sorted().toArray()))
            .toArray();
        return DoubleStream.of(rates).allMatch(Double::isNaN) ? "" :
            "| The same in the first " + WarmUp.FIRST_SECONDS + " s | " + settings(row) +
            (hasOverrides ? ", with overrides |" : " |") + DoubleStream.of(rates)
                .mapToObj(rate -> Double.isNaN(rate) ? " |" : " " + rounded(rate) + " |")
                .collect(Collectors.joining()) + "\n";
    }

    static String measurement(final Load load)
    {
        final String size = load.payload() % 1024 == 0 ? load.payload() / 1024 + " KiB" : load.payload() + "-byte";
        return switch (load.kind())
        {
            case FAIL_OVER -> "Failover";
            case OPEN -> String.format(Locale.ROOT, "Median latency at %,.0f per second", load.rate());
            case WINDOW -> load.window() == 1 ? "Median latency, one in flight" : size + " commands per second";
        };
    }

    private static String settings(final Case row)
    {
        return switch (row.failOver())
        {
            case DEFAULT -> row.load().kind() == Load.Kind.FAIL_OVER ?
                "each system's default timeouts" : row.profile().label();
            case EQUAL -> "equal timeouts: 300 ms";
            case FAST -> "tuned: shortest stable timeouts";
        };
    }

    /** Three significant digits: the rounds differ by more than that. */
    private static String cell(final Load load, final List<Result> its)
    {
        final Metric metric = Metric.of(load).get(0);
        final double median = metric.median(its);
        if (Double.isNaN(median))
        {
            return " |";
        }
        final String figure = switch (metric)
        {
            case P50 -> rounded(median / 1000) + " ms";
            case RECOVERY -> rounded(median / 1000) + " s";
            default -> rounded(median);
        };
        return " " + figure + " |";
    }

    private static String rounded(final double number)
    {
        final BigDecimal rounded = BigDecimal.valueOf(number).round(new MathContext(3));
        return String.format(Locale.ROOT, "%,." + Math.max(0, rounded.scale()) + "f", rounded);
    }

    /** CPU time by role, and the allocation of the member that allocates most. */
    String costs()
    {
        final StringBuilder rows = new StringBuilder();
        for (final Case row : cases)
        {
            for (final String name : contenders)
            {
                final List<Result> its = Table.of(row, name, results);
                if (!its.isEmpty() && row.load().kind() != Load.Kind.FAIL_OVER)
                {
                    rows.append("| ").append(row.describe()).append(" | ").append(name).append(" |");
                    for (final ProcessUse.Role role : ProcessUse.Role.values())
                    {
                        rows.append(String.format(Locale.ROOT, " %.2f + %.2f |",
                            micros(its, role, CpuTime::userNs), micros(its, role, CpuTime::systemNs)));
                    }
                    rows.append(' ').append(Metric.ALLOCATION.format(Metric.ALLOCATION.median(its))).append(" |\n");
                }
            }
        }
        return rows.isEmpty() ? "" :
            "| User + system, us | | Leader | A follower | A client | Bytes allocated by a member |\n" +
            "|---|---|---|---|---|---|\n" + rows;
    }

    private static double micros(final List<Result> its, final ProcessUse.Role role, final ToLongFunction<CpuTime> part)
    {
        return Metric.medianOfSorted(its.stream()
            .mapToDouble(result -> result.processes().stream()
                .filter(each -> each.role() == role)
                .mapToDouble(each -> result.microsPerCommand(part.applyAsLong(each.cpu())))
                .average().orElse(0))
            .sorted().toArray());
    }
}
