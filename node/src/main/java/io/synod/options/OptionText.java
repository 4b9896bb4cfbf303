// SPDX-License-Identifier: Apache-2.0
package io.synod.options;

import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

import io.synod.protocol.ConfigException;

/**
 * Parses and formats option values, such as durations, sizes and paths. The parsing methods throw a {@link
 * ConfigException} if the text is invalid, and take the option's name for its message.
 */
public final class OptionText
{
    /** The units of a duration, for messages and help texts. */
    public static final String DURATION_UNITS = "ns, us, ms, s, m or min, h, d";

    private static final Map<String, Long> DURATIONS = Map.of(
        "ns", 1L, "us", 1_000L, "ms", 1_000_000L, "s", 1_000_000_000L, "min", 60_000_000_000L,
        "h", 3_600_000_000_000L, "d", 86_400_000_000_000L);
    private static final Map<String, Long> SIZES = Map.of("", 1L, "k", 1L << 10, "m", 1L << 20, "g", 1L << 30);
    private static final String DURATION_FORM =
        "must be a duration: a whole number followed by a unit (" + DURATION_UNITS + "), as in 50ms or 7d";
    private static final String NUMBER_FORM =
        "must be a number, optionally followed by k, m or g for 1024, 1024^2 or 1024^3";
    private static final char REPLACEMENT = '\uFFFD';

    /** Matches leading and trailing blanks, including the invisible characters in text copied from a web page. */
    private static final Pattern BLANKS_AROUND = Pattern.compile("^[\\s\\p{Z}\\p{Cf}]+|[\\s\\p{Z}\\p{Cf}]+$");
    private static final Pattern QUOTED = Pattern.compile("(['\"]).*\\1|\u201C.*\u201D|\u2018.*\u2019");
    private static final Pattern VARIABLE = Pattern.compile("\\$[({]|^\\$\\w");
    private static final Pattern VARIABLE_IN_NAME = Pattern.compile("\\$[A-Za-z_]|%[A-Za-z_]\\w+%");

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

    /**
     * Returns the text after checking it. Rejects control characters, characters that could not be decoded, and
     * variables (which are not expanded).
     */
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

    /** Parses a path. Rejects one that only a shell understands, such as {@code ~/data}. */
    public static Path path(final String name, final String text)
    {
        if (checked(name, text).startsWith("~"))
        {
            throw new ConfigException(name + "=" + text + " begins with ~, which only a shell expands: write the " +
                "full path, or ./" + text + " if that is the name of the directory");
        }
        try
        {
            final Path path = Path.of(text);
            checkVariablesExist(name, text, path);
            return path;
        }
        catch (final InvalidPathException ex)
        {
            throw new ConfigException(
                name + "=" + text + " is not a valid path, " + ex.getReason() + ": " + localeAdvice());
        }
    }

    /** A file may have a name such as {@code $USER}, so such a name is rejected only if the file is missing. */
    private static void checkVariablesExist(final String name, final String text, final Path path)
    {
        for (Path part = path; part != null && part.getFileName() != null; part = part.getParent())
        {
            if (VARIABLE_IN_NAME.matcher(part.getFileName().toString()).find() && !Files.exists(part))
            {
                throw new ConfigException(name + "=" + text + " has a variable, which is not expanded: write its " +
                    "value, or create " + part + " if that is its name");
            }
        }
    }

    private static String localeAdvice()
    {
        return "the locale of this process supports only " + System.getProperty("sun.jnu.encoding") +
            "; start it with LC_ALL=C.UTF-8 in its environment";
    }

    /** Parses a duration, and returns it in nanoseconds. */
    public static long duration(final String name, final String text)
    {
        try
        {
            return longDuration(name, text).toNanos();
        }
        catch (final ArithmeticException ex)
        {
            throw tooLarge(name, text);
        }
    }

    /** Parses a duration, which may exceed the 292 years that fit into a long of nanoseconds. */
    public static Duration longDuration(final String name, final String text)
    {
        // Only a lowercase m is minutes: in other tools, M is months.
        final String unit = unitOf(text);
        final Long unitNs = DURATIONS.get("m".equals(unit) ? "min" : unit.toLowerCase(Locale.ROOT));
        if (unitNs == null)
        {
            throw new ConfigException(name + "=" + text + " " + DURATION_FORM);
        }
        try
        {
            return Duration.ofNanos(unitNs).multipliedBy(numberOf(name, text, DURATION_FORM));
        }
        catch (final ArithmeticException ex)
        {
            throw tooLarge(name, text);
        }
    }

    /** Parses a size, and returns it in bytes. */
    public static long size(final String name, final String text)
    {
        final Long unit = SIZES.get(unitOf(text).toLowerCase(Locale.ROOT));
        if (unit == null)
        {
            throw new ConfigException(name + "=" + text + " " + NUMBER_FORM);
        }
        try
        {
            return Math.multiplyExact(numberOf(name, text, NUMBER_FORM), unit);
        }
        catch (final ArithmeticException ex)
        {
            throw tooLarge(name, text);
        }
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

    private static String unitOf(final String text)
    {
        int start = text.length();
        while (start > 0 && Character.isLetter(text.charAt(start - 1)))
        {
            start--;
        }
        return text.substring(start);
    }

    private static long numberOf(final String name, final String text, final String form)
    {
        final String digits = text.substring(0, text.length() - unitOf(text).length()).strip().replace("_", "");
        if (!digits.matches("-?[0-9]{1,18}"))
        {
            throw new ConfigException(name + "=" + text + " " + form);
        }
        return Long.parseLong(digits);
    }

    private static ConfigException tooLarge(final String name, final String text)
    {
        return new ConfigException(name + "=" + text + " is too large");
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
