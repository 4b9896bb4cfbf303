// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cli;

import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

import io.synod.node.Options;
import io.synod.protocol.ConfigException;

/**
 * Converts durations on the command line to nanoseconds. They are written as in an options file, such as {@code 10s} or
 * {@code 500ms}. The meaning of a number without a unit depends on the command.
 */
public final class TimeOption
{
    private static final long MILLISECOND_NS = 1_000_000L;
    private static final long SECOND_NS = 1_000_000_000L;

    /** A number without a unit is seconds. */
    public static final class Seconds implements ITypeConverter<Long>
    {
        @Override
        public Long convert(final String text)
        {
            return read(text, "s");
        }
    }

    /** A number without a unit is milliseconds. */
    public static final class Milliseconds implements ITypeConverter<Long>
    {
        @Override
        public Long convert(final String text)
        {
            return read(text, "ms");
        }
    }

    /** As {@link Milliseconds}, but also accepts 0, for commands that then try only once. */
    public static final class MillisecondsOrNone implements ITypeConverter<Long>
    {
        @Override
        public Long convert(final String text)
        {
            return "0".equals(text) ? 0 : read(text, "ms");
        }
    }

    private TimeOption()
    {
    }

    private static long read(final String text, final String unit)
    {
        try
        {
            final long timeNs =
                Options.duration("time", text.matches("[-+]?[0-9]+") ? text.replace("+", "") + unit : text);
            if (timeNs > 0)
            {
                return timeNs;
            }
        }
        catch (final ConfigException ex)
        {
            throw new TypeConversionException(ex.getMessage());
        }
        throw new TypeConversionException("time=" + text + " must be above 0");
    }

    /** Formats a duration in the unit in which it was most likely given. */
    public static String text(final long timeNs)
    {
        return timeNs % SECOND_NS == 0 ? timeNs / SECOND_NS + " s" : timeNs / MILLISECOND_NS + " ms";
    }
}
