// SPDX-License-Identifier: Apache-2.0
package io.synod.options;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

import io.synod.protocol.ConfigException;

/**
 * The syntax of values. Each method takes the name of the option, for the {@link ConfigException} that it throws if the
 * text is invalid.
 */
public final class OptionText
{
    private static final Map<String, Long> DURATIONS = Map.of(
        "ns", 1L, "us", 1_000L, "ms", 1_000_000L, "s", 1_000_000_000L, "min", 60_000_000_000L);
    private static final Map<String, Long> SIZES = Map.of("", 1L, "k", 1L << 10, "m", 1L << 20, "g", 1L << 30);
    private static final String DURATION_FORM =
        "must be a duration: a whole number followed by a unit (ns, us, ms, s or min), as in 50ms";
    private static final String NUMBER_FORM =
        "must be a number, optionally followed by k, m or g for 1024, 1024^2 or 1024^3";
    private static final char REPLACEMENT = '\uFFFD';

    /** Also invisible characters, which come with text copied from a web page. */
    private static final Pattern BLANKS_AROUND = Pattern.compile("^[\\s\\p{Z}\\p{Cf}]+|[\\s\\p{Z}\\p{Cf}]+$");
    private static final Pattern QUOTED = Pattern.compile("(['\"]).*\\1|\u201C.*\u201D|\u2018.*\u2019");
    private static final Pattern VARIABLE = Pattern.compile("\\$[({]|^\\$\\w");

    /** A number of nanoseconds that is at least a millisecond. */
    private static final Pattern LONG_WITHOUT_UNIT = Pattern.compile("[1-9][0-9]{6,17}");

    private OptionText()
    {
    }

    /** Removes surrounding blanks, and rejects quotes. */
    static String trim(final String name, final String given)
    {
        final String text = BLANKS_AROUND.matcher(given).replaceAll("");
        if (QUOTED.matcher(text).matches())
        {
            throw new ConfigException(
                name + "=" + text + " is in quotes, which would be part of the value: remove them");
        }
        return text;
    }

    /** Rejects variables, which nothing expands here, and characters that were lost in a wrong encoding. */
    public static String checked(final String name, final String text)
    {
        if (VARIABLE.matcher(text).find())
        {
            throw new ConfigException(name + "=" + text + " has a variable, which is not expanded: write its value");
        }
        if (text.indexOf(REPLACEMENT) >= 0)
        {
            throw new ConfigException(
                name + "=" + text + " has characters that could not be decoded: " + localeAdvice());
        }
        if (text.chars().anyMatch(Character::isISOControl))
        {
            throw new ConfigException(name + "=" + text.replaceAll("\\p{Cntrl}", "?") + " has a control character: " +
                "in an options file \\t is a tab and \\n a line break; write / or \\\\ in a path");
        }
        return text;
    }

    /** Rejects a path that only a shell understands. */
    public static Path path(final String name, final String text)
    {
        if (checked(name, text).startsWith("~"))
        {
            throw new ConfigException(name + "=" + text + " begins with ~, which only a shell expands: write the " +
                "full path, or ./" + text + " if that is the name of the directory");
        }
        try
        {
            return Path.of(text);
        }
        catch (final InvalidPathException ex)
        {
            throw new ConfigException(
                name + "=" + text + " is not a valid path, " + ex.getReason() + ": " + localeAdvice());
        }
    }

    private static String localeAdvice()
    {
        return "the locale of this process supports only " + System.getProperty("sun.jnu.encoding") +
            "; start it with LC_ALL=C.UTF-8 in its environment";
    }

    /** Returns nanoseconds. */
    public static long duration(final String name, final String text)
    {
        return scaled(name, text, DURATIONS, DURATION_FORM);
    }

    /**
     * A number without a unit is nanoseconds, for files of earlier releases. Below a millisecond it is rejected: most
     * likely milliseconds were meant.
     */
    static long durationOrNanoseconds(final String name, final String text)
    {
        return LONG_WITHOUT_UNIT.matcher(text).matches() ? Long.parseLong(text) : duration(name, text);
    }

    /** Returns bytes. */
    public static long size(final String name, final String text)
    {
        return scaled(name, text, SIZES, NUMBER_FORM);
    }

    static int integer(final String name, final String text)
    {
        final long value = size(name, text);
        if (value != (int)value)
        {
            throw new ConfigException(
                name + "=" + text + " must be " + (value < 0 ? ">= 0" : "<= " + Integer.MAX_VALUE));
        }
        return (int)value;
    }

    private static long scaled(final String name, final String text, final Map<String, Long> units, final String form)
    {
        int digitsLength = text.length();
        while (digitsLength > 0 && Character.isLetter(text.charAt(digitsLength - 1)))
        {
            digitsLength--;
        }
        final String digits = text.substring(0, digitsLength).strip().replace("_", "");
        final Long unit = units.get(text.substring(digitsLength).toLowerCase(Locale.ROOT));
        if (unit == null || !digits.matches("-?[0-9]{1,18}"))
        {
            throw new ConfigException(name + "=" + text + " " + form);
        }
        try
        {
            return Math.multiplyExact(Long.parseLong(digits), unit);
        }
        catch (final ArithmeticException ex)
        {
            throw new ConfigException(name + "=" + text + " is too large");
        }
    }

    static String ofDuration(final long ns)
    {
        return ns == 0 ? "0ms" : inLargestUnit(ns, DURATIONS);
    }

    static String ofSize(final long bytes)
    {
        return bytes == 0 ? "0" : inLargestUnit(bytes, SIZES);
    }

    private static String inLargestUnit(final long value, final Map<String, Long> units)
    {
        final Map.Entry<String, Long> unit = units.entrySet().stream().filter(each -> value % each.getValue() == 0)
            .max(Comparator.comparing(Map.Entry::getValue)).orElseThrow();
        return value == Long.MAX_VALUE ? "" : value / unit.getValue() + unit.getKey();
    }
}
