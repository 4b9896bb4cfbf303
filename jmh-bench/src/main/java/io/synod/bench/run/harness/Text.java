// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.harness;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats the numbers and Markdown tables of reports. */
public final class Text
{
    private Text()
    {
    }

    @SuppressWarnings("AnnotateFormatMethod")
    public static String format(final String pattern, final Object... values)
    {
        return String.format(Locale.ROOT, pattern, values);
    }

    /** Returns a table row, with its line break. A cell that is a list is expanded into one cell per element. */
    public static String row(final Object... cells)
    {
        return flatten(cells).map(cell -> cell.isEmpty() ? " |" : " " + cell + " |")
            .collect(Collectors.joining("", "|", "\n"));
    }

    /** Returns the first two lines of a table. */
    public static String header(final Object... titles)
    {
        return row(titles) + "|" + "---|".repeat((int)flatten(titles).count()) + "\n";
    }

    private static Stream<String> flatten(final Object... cells)
    {
        return Stream.of(cells).flatMap(cell -> cell instanceof List<?> list ? list.stream() : Stream.of(cell))
            .map(Object::toString);
    }

    /** Rounds to three significant digits, because further digits vary between runs. Returns "" for NaN. */
    public static String rounded(final double number, final String unit)
    {
        if (Double.isNaN(number))
        {
            return "";
        }
        final BigDecimal rounded = BigDecimal.valueOf(number).round(new MathContext(3));
        return format("%,." + Math.max(0, 3 - rounded.precision() + rounded.scale()) + "f", rounded) + unit;
    }

    public static double secondsSince(final long startNs)
    {
        return (System.nanoTime() - startNs) / 1e9;
    }
}
