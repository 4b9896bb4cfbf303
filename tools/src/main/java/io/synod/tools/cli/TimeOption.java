// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cli;

import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

import io.synod.node.Options;
import io.synod.protocol.ConfigException;

/**
 * Converts durations on the command line to nanoseconds. They are written as in an options file, such as {@code 10s} or
 * {@code 500ms}, and must be above 0.
 */
public final class TimeOption implements ITypeConverter<Long>
{
    private static final long MILLISECOND_NS = 1_000_000L;
    private static final long SECOND_NS = 1_000_000_000L;

    /** Also accepts 0, which is the same in every unit, for commands that then try only once. */
    public static final class OrZero implements ITypeConverter<Long>
    {
        @Override
        public Long convert(final String text)
        {
            return text.matches("0(ms|s)?") ? 0 : new TimeOption().convert(text);
        }
    }

    @Override
    public Long convert(final String text)
    {
        try
        {
            final long timeNs = Options.duration("time", text);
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
