// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cluster;

import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * Reads a point in time: an ISO 8601 time with a zone, or a duration before now. A bare number and a time without a
 * zone are rejected, because a wrong guess would print the wrong commands without any sign of it.
 */
final class SinceOption implements ITypeConverter<Instant>
{
    private static final Pattern DURATION = Pattern.compile("([0-9]{1,9})([a-z]+)");
    private static final Map<String, ChronoUnit> UNITS = Map.of(
        "ms", ChronoUnit.MILLIS, "s", ChronoUnit.SECONDS, "m", ChronoUnit.MINUTES, "min", ChronoUnit.MINUTES,
        "h", ChronoUnit.HOURS, "d", ChronoUnit.DAYS);

    @Override
    public Instant convert(final String text)
    {
        return read(text, Instant.now());
    }

    static Instant read(final String text, final Instant now)
    {
        final Matcher duration = DURATION.matcher(text);
        if (duration.matches() && UNITS.containsKey(duration.group(2)))
        {
            return now.minus(Duration.of(Long.parseLong(duration.group(1)), UNITS.get(duration.group(2))));
        }
        try
        {
            return OffsetDateTime.parse(text).toInstant();
        }
        catch (final DateTimeParseException ex)
        {
            throw new TypeConversionException("'" + text + "' must be a time with a zone, such as " +
                "2026-03-01T14:30:00Z or 2026-03-01T15:30+01:00, or a duration such as 10m (units: ms, s, m, h, d)");
        }
    }
}
