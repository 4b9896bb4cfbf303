// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.kafka;

import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.synod.bench.run.harness.Build;
import io.synod.bench.run.harness.Interval;
import io.synod.bench.run.harness.Median;
import io.synod.bench.run.harness.Turns;

import static io.synod.bench.run.harness.Text.format;
import static io.synod.bench.run.harness.Text.header;
import static io.synod.bench.run.harness.Text.rounded;
import static io.synod.bench.run.harness.Text.row;

/** The results of {@code synod bench kafka}, and their Markdown tables. The ratios are those of the first system. */
record KafkaToolResults(List<String> contenders, List<KafkaToolLoad> loads, List<Sample> all)
{
    enum Figure
    {
        PRODUCED("Produced per second"),
        CONSUMED("Consumed per second"),
        READ_CPU("Brokers' CPU seconds for the read"),
        READ_CPU_WITHOUT_JIT("The same without the JIT"),
        DISK("Disk per broker, MiB"),
        FETCHED("Fetched, MiB");

        private final String title;

        Figure(final String title)
        {
            this.title = title;
        }
    }

    /** One turn, in which a system has either written or read a load. */
    record Sample(String contender, KafkaToolLoad load, int round, double stolen, Map<Figure, Double> figures)
        implements Turns.Outcome
    {
        String describe()
        {
            return format("round %d %-13s %s: %s; %.1f%% stolen", round, contender, load.title,
                figures.keySet().stream().sorted().map(each -> each.title + " " + rounded(figures.get(each), ""))
                    .collect(Collectors.joining("; ")), 100 * stolen);
        }
    }

    String medians()
    {
        return header("Measurement", "Records", titles().toList(),
            titles().skip(1).map(title -> "Ratio to " + title + " (95% confidence interval)").toList()) +
            rows((turns, value) -> Stream.concat(
                turns.stream().map(each -> rounded(Median.of(each, value), "")),
                turns.stream().skip(1).map(other -> Interval.ofRatio(turns.get(0), other, value).describe())));
    }

    String ranges()
    {
        return header("Range of the turns", "Records", titles().toList()) +
            rows((turns, value) -> turns.stream().map(each -> range(each, value)));
    }

    /** Returns a row for each figure and load that was measured. The function gets the turns of each contender. */
    private String rows(final BiFunction<List<List<Sample>>, ToDoubleFunction<Sample>, Stream<String>> cells)
    {
        final StringBuilder rows = new StringBuilder();
        for (final Figure figure : Figure.values())
        {
            for (final KafkaToolLoad load : loads)
            {
                final List<List<Sample>> turns = contenders.stream().map(name -> of(name, load, figure)).toList();
                if (!turns.stream().allMatch(List::isEmpty))
                {
                    rows.append(
                        row(figure.title, load.title, cells.apply(turns, each -> each.figures.get(figure)).toList()));
                }
            }
        }
        return rows.toString();
    }

    private static String range(final List<Sample> turns, final ToDoubleFunction<Sample> value)
    {
        final DoubleSummaryStatistics values =
            turns.stream().mapToDouble(value).filter(Double::isFinite).summaryStatistics();
        return values.getCount() == 0 ? "" : rounded(values.getMin(), " to ") + rounded(values.getMax(), "");
    }

    private Stream<String> titles()
    {
        return contenders.stream().map(Build::title);
    }

    private List<Sample> of(final String contender, final KafkaToolLoad load, final Figure figure)
    {
        return all.stream()
            .filter(each -> each.contender.equals(contender) && each.load == load && each.figures.containsKey(figure))
            .toList();
    }
}
