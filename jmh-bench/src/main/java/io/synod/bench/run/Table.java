// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import java.util.List;
import java.util.Locale;

/** Medians with their spread and the ratios of the first contender to each other one, in Markdown. */
final class Table
{
    private final List<String> contenders;
    private final StringBuilder text = new StringBuilder();

    /** An empty table with a column for each contender. The others are compared with the first. */
    Table(final List<String> contenders)
    {
        this.contenders = contenders;
    }

    String of(final List<Case> cases, final List<Result> results)
    {
        final boolean isMarked = contenders.get(0).equals("synod") && contenders.contains(Mark.RIVAL) &&
            cases.stream().allMatch(row -> row.profile() == Profile.CUSTOM);
        line("| |", name -> " " + name + " |", name -> " of " + name + " |", isMarked ? " shall be |" : "");
        line("|---|", name -> "---|", name -> "---|", isMarked ? "---|" : "");
        for (final Case row : cases)
        {
            for (final Metric metric : Metric.of(row.load()))
            {
                final double first = metric.median(of(row, contenders.get(0), results));
                line(
                    "| " + row.describe() + ": " + metric.title() + " |",
                    name -> " " + cell(metric, of(row, name, results)) + " |",
                    name -> ratio(first / metric.median(of(row, name, results))),
                    isMarked ? judge(Mark.of(row, metric), first, metric.median(of(row, Mark.RIVAL, results))) : "");
            }
        }
        return text.toString();
    }

    private static String judge(final Mark mark, final double first, final double rivals)
    {
        return mark == null ? " |" : " " + mark.judge(first, rivals) + " |";
    }

    private void line(final String start, final Cell figure, final Cell ratio, final String end)
    {
        text.append(start);
        contenders.forEach(name -> text.append(figure.of(name)));
        contenders.stream().skip(1).forEach(name -> text.append(ratio.of(name)));
        text.append(end).append('\n');
    }

    private static String ratio(final double ratio)
    {
        return !Double.isFinite(ratio) ? " |" : String.format(Locale.ROOT, " **%.2f** |", ratio);
    }

    private static String cell(final Metric metric, final List<Result> results)
    {
        if (results.isEmpty())
        {
            return "none";
        }
        final double[] sorted = metric.sorted(results);
        final String median = metric.format(metric.median(results));
        return sorted.length == 1 ? median :
            median + " (" + metric.format(sorted[0]) + " to " + metric.format(sorted[sorted.length - 1]) + ")";
    }

    /** The results of one row and one contender. */
    static List<Result> of(final Case row, final String contender, final List<Result> results)
    {
        return results.stream()
            .filter(result -> result.spec().contender().equals(contender) && isOf(row, result))
            .toList();
    }

    private static boolean isOf(final Case row, final Result result)
    {
        return result.spec().load().equals(row.load()) && result.spec().setup().isForced() == row.isForced() &&
            result.spec().setup().mtuLength() == row.mtuLength() &&
            result.spec().setup().failOver() == row.failOver() && Profile.of(result.spec().setup()) == row.profile();
    }

    private interface Cell
    {
        String of(String contender);
    }
}
