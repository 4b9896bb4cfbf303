// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cli;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;

import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

import io.synod.options.OptionText;
import io.synod.protocol.ConfigException;

/**
 * Reads a point in time: an ISO 8601 time with a zone, or a duration before now. A bare number or a time without a zone
 * is rejected. Guessing its unit or zone could silently select the wrong part of the log.
 */
public final class SinceOption implements ITypeConverter<Instant>
{
    @Override
    public Instant convert(final String text)
    {
        return read(text, Instant.now());
    }

    static Instant read(final String text, final Instant now)
    {
        try
        {
            if (text.contains(":"))
            {
                return OffsetDateTime.parse(text).toInstant();
            }
            final Duration age = OptionText.longDuration("time", text);
            if (age.isNegative())
            {
                throw invalid(text);
            }
            return now.minus(age);
        }
        catch (final ConfigException | DateTimeException | ArithmeticException ex)
        {
            throw invalid(text);
        }
    }

    private static TypeConversionException invalid(final String text)
    {
        return new TypeConversionException("'" + text + "' must be a time with a zone, such as 2026-03-01T14:30:00Z " +
            "or 2026-03-01T15:30+01:00, or a duration such as 10m (units: " + OptionText.DURATION_UNITS + ")");
    }
}
