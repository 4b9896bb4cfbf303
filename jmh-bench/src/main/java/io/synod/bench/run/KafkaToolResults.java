// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static io.synod.bench.run.Text.format;
import static io.synod.bench.run.Text.header;
import static io.synod.bench.run.Text.rounded;
import static io.synod.bench.run.Text.row;

/** The results of {@code synod bench kafka}, and their Markdown tables. The ratios are those of the first system. */
record KafkaToolResults(List<String> contenders, List<KafkaToolLoad> loads, List<Sample> all)
{
    private static final List<Figure> FIGURES = List.of(
        new Figure("Produced per second", Sample::produced),
        new Figure("Consumed per second", Sample::consumed),
        new Figure("Brokers' CPU seconds for the read", Sample::readCpuSeconds),
        new Figure("Disk per broker, MiB", Sample::diskMebibytes),
        new Figure("Fetched, MiB", Sample::fetchedMebibytes));

    /** One load on one system, in one round. */
    record Sample(
        String contender, KafkaToolLoad load, double produced, double consumed, double readCpuSeconds,
        double diskMebibytes, double fetchedMebibytes)
    {
        String describe()
        {
            return format("%-13s %s: produced %,.0f/s, consumed %,.0f/s with %.2f CPU s, disk %,.0f MiB, " +
                "fetched %,.0f MiB", contender, load.title, produced, consumed, readCpuSeconds, diskMebibytes,
                fetchedMebibytes);
        }
    }

    private record Figure(String title, ToDoubleFunction<Sample> value)
    {
    }

    String medians()
    {
        final StringBuilder table = new StringBuilder(header("Measurement", "Records", titles().toList(),
            titles().skip(1).map(title -> "Ratio to " + title).toList()));
        for (final Figure figure : FIGURES)
        {
            for (final KafkaToolLoad load : loads)
            {
                final List<Double> medians =
                    contenders.stream().map(name -> Metric.median(of(name, load), figure.value)).toList();
                table.append(row(figure.title, load.title, medians.stream().map(each -> rounded(each, "")).toList(),
                    medians.stream().skip(1).map(other -> medians.get(0) / other)
                        .map(ratio -> Double.isFinite(ratio) ? format("%.2f", ratio) : "").toList()));
            }
        }
        return table.toString();
    }

    String ranges()
    {
        return header("Range of the rounds", "Records", titles().toList()) + FIGURES.stream().flatMap(figure ->
            loads.stream().map(load -> row(figure.title, load.title,
                contenders.stream().map(name -> range(figure, of(name, load))).toList())))
            .collect(Collectors.joining());
    }

    private static String range(final Figure figure, final List<Sample> rounds)
    {
        final DoubleSummaryStatistics values =
            rounds.stream().mapToDouble(figure.value).filter(Double::isFinite).summaryStatistics();
        return values.getCount() == 0 ? "" : rounded(values.getMin(), " to ") + rounded(values.getMax(), "");
    }

    private Stream<String> titles()
    {
        return contenders.stream().map(Build::title);
    }

    private List<Sample> of(final String contender, final KafkaToolLoad load)
    {
        return all.stream().filter(each -> each.contender.equals(contender) && each.load == load).toList();
    }
}
