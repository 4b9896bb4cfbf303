// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.compare;

import java.awt.Color;
import java.io.IOException;
import java.nio.file.Path;
import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;

import org.HdrHistogram.Histogram;
import org.knowm.xchart.CategoryChart;
import org.knowm.xchart.CategoryChartBuilder;
import org.knowm.xchart.ChartEncoder;
import org.knowm.xchart.XYChart;
import org.knowm.xchart.XYChartBuilder;
import org.knowm.xchart.style.AxesChartStyler;
import org.knowm.xchart.style.Styler;

import io.synod.bench.load.Load;
import io.synod.bench.run.harness.Build;
import io.synod.bench.run.harness.Profile;

import static io.synod.bench.run.harness.Text.format;

/**
 * Draws SVG plots with transparent backgrounds, for light and dark pages:
 * <ul>
 * <li>latency by percentile for each load, with one line per compared system that combines all rounds;
 * <li>throughput by command length for each profile, if there is more than one length;
 * <li>median latency by throughput, with one line per system through its loads.
 * </ul>
 */
final class Plots
{
    private static final String FORMAT = "svg";
    private static final int WIDTH = 720;
    private static final int HEIGHT = 360;
    private static final double[] PERCENTILES = {50, 90, 99, 99.9, 99.99};
    private static final double MICROS = 1e3;
    /** These colors are visible on both white and black. */
    private static final Color INK = new Color(0x80, 0x80, 0x80);
    private static final Color GRID = new Color(0x80, 0x80, 0x80, 0x50);
    private static final Color NONE = new Color(0, 0, 0, 0);
    private static final Color[] SERIES = {
        new Color(0x2f, 0x80, 0xed), new Color(0x9a, 0x9a, 0x9a), new Color(0xe0, 0x7b, 0x20),
        new Color(0x3a, 0xa0, 0x60), new Color(0xc0, 0x50, 0xa0), new Color(0xb0, 0x90, 0x10)
    };

    record Point(double rate, double micros)
    {
    }

    private Plots()
    {
    }

    static void write(final Path out, final Results results) throws IOException
    {
        for (final Profile profile : Profile.values())
        {
            writeByLength(out, results.cases().stream().filter(row -> row.load().kind() == Load.Kind.WINDOW &&
                !row.isBroadcast() && row.profile() == profile &&
                (profile == Profile.CUSTOM || row.load().window() > 1)).toList(), results);
        }
        for (final Case row : results.cases())
        {
            if (row.load().kind() != Load.Kind.FAIL_OVER && !row.isBroadcast() &&
                !measured(List.of(row), results).isEmpty())
            {
                final Path file = out.resolve("latency-" + (results.cases().indexOf(row) + 1));
                ChartEncoder.saveChart(byPercentile(row, results), file.toString(), FORMAT);
            }
        }
    }

    /** The contenders that have a result for each of the cases. */
    private static List<String> measured(final List<Case> cases, final Results results)
    {
        return results.contenders().stream()
            .filter(name -> cases.stream().noneMatch(row -> results.of(row, name).isEmpty()))
            .toList();
    }

    private static void writeByLength(final Path out, final List<Case> cases, final Results results)
        throws IOException
    {
        final List<String> lengths = cases.stream().map(row -> row.load().payload() + " bytes").toList();
        final List<String> shown = measured(cases, results).stream().filter(name -> !Build.isOlder(name)).toList();
        if (lengths.size() < 2 || lengths.stream().distinct().count() != lengths.size() || shown.isEmpty())
        {
            return;
        }
        final Profile profile = cases.get(0).profile();
        final CategoryChart chart = new CategoryChartBuilder().width(WIDTH).height(HEIGHT)
            .title("Thousand commands per second, " + profile.label).build();
        style(chart.getStyler(), results.contenders().size());
        chart.getStyler().setAvailableSpaceFill(0.8).setLabelsVisible(true).setLabelsFontColorAutomaticEnabled(false)
            .setLabelsFontColor(INK).setLabelsPosition(1.08);
        double greatest = 1;
        for (final String contender : shown)
        {
            final List<Double> rates = cases.stream()
                .map(row -> (double)Math.round(results.median(Metric.RATE, row, contender) / 1000)).toList();
            chart.addSeries(Build.title(contender), lengths, rates);
            greatest = Math.max(greatest, Collections.max(rates));
        }
        // Leave space for the value labels above the bars.
        chart.getStyler().setYAxisMin(0.0).setYAxisMax(greatest * 1.15).setYAxisTicksVisible(false);
        final String suffix = profile == Profile.CUSTOM || profile == Profile.DEFAULT ? "" :
            "-" + profile.name().toLowerCase(Locale.ROOT).replace('_', '-');
        ChartEncoder.saveChart(chart, out.resolve("throughput" + suffix).toString(), FORMAT);
    }

    private static XYChart byPercentile(final Case row, final Results results)
    {
        final XYChart chart = new XYChartBuilder().width(WIDTH).height(HEIGHT).title(row.describe()).build();
        style(chart.getStyler(), results.contenders().size());
        chart.getStyler().setYAxisLogarithmic(true);
        chart.getStyler().setYAxisTickLabelsFormattingFunction(Plots::time);
        chart.getStyler().setXAxisTickLabelsFormattingFunction(Plots::percentile);
        for (final String contender : results.contenders())
        {
            final Histogram all = new Histogram(3);
            results.of(row, contender).forEach(result -> all.add(result.clients().latencies()));
            if (all.getTotalCount() > 0)
            {
                chart.addSeries(contender, IntStream.range(0, PERCENTILES.length).asDoubleStream().toArray(),
                    Arrays.stream(PERCENTILES).map(p -> Math.max(1, all.getValueAtPercentile(p)) / MICROS).toArray());
            }
        }
        return chart;
    }

    static void writeByLoad(final Path file, final String title, final Map<String, List<Point>> curves)
        throws IOException
    {
        final XYChart chart = new XYChartBuilder().width(WIDTH).height(HEIGHT).title(title)
            .xAxisTitle("messages per second").yAxisTitle("median latency").build();
        style(chart.getStyler(), curves.size());
        chart.getStyler().setXAxisLogarithmic(true).setYAxisLogarithmic(true);
        chart.getStyler().setPlotGridVerticalLinesVisible(true).setLegendPosition(Styler.LegendPosition.OutsideE)
            .setLegendLayout(Styler.LegendLayout.Vertical);
        chart.getStyler().setXAxisTickLabelsFormattingFunction(rate -> format("%,.0f", rate));
        chart.getStyler().setYAxisTickLabelsFormattingFunction(Plots::time);
        curves.forEach((system, points) -> chart.addSeries(system,
            points.stream().map(Point::rate).toList(), points.stream().map(Point::micros).toList()));
        ChartEncoder.saveChart(chart, file.toString(), FORMAT);
    }

    static String percentile(final double place)
    {
        final int index = (int)Math.round(place);
        return Math.abs(place - index) > 0.01 || index < 0 || index >= PERCENTILES.length ? " " :
            "p" + new DecimalFormat("0.##", DecimalFormatSymbols.getInstance(Locale.ROOT)).format(PERCENTILES[index]);
    }

    static String time(final double micros)
    {
        return new DecimalFormat("0.###", DecimalFormatSymbols.getInstance(Locale.ROOT)).format(micros / MICROS) +
            " ms";
    }

    private static void style(final AxesChartStyler styler, final int contenders)
    {
        styler.setSeriesColors(Arrays.copyOf(SERIES, Math.min(contenders, SERIES.length)));
        styler.setChartBackgroundColor(NONE).setPlotBackgroundColor(NONE).setLegendBackgroundColor(NONE)
            .setChartTitleBoxBackgroundColor(NONE).setPlotBorderVisible(false).setLegendBorderColor(NONE)
            .setChartFontColor(INK).setLegendPosition(Styler.LegendPosition.OutsideS)
            .setLegendLayout(Styler.LegendLayout.Horizontal);
        styler.setAxisTickLabelsColor(INK).setAxisTickMarksColor(GRID).setPlotGridLinesColor(GRID)
            .setPlotGridVerticalLinesVisible(false);
    }
}
