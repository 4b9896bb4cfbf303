// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cli;

import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Function;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.TypeConversionException;

import io.synod.node.Options;
import io.synod.options.OptionType;
import io.synod.protocol.ConfigException;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A duration needs a unit, and means the same wherever it is accepted. */
final class DurationsTest
{
    private static final Instant NOW = Instant.parse("2026-03-03T12:00:00Z");
    private static final Map<String, Duration> UNITS = new TreeMap<>(Map.of(
        "ns", Duration.ofNanos(1), "us", Duration.ofNanos(1_000), "ms", Duration.ofMillis(1),
        "s", Duration.ofSeconds(1), "m", Duration.ofMinutes(1), "min", Duration.ofMinutes(1),
        "h", Duration.ofHours(1), "d", Duration.ofDays(1)));
    private static final Map<String, Function<String, Long>> READERS = Map.of(
        "an options file", text -> OptionType.DURATION.parser().apply("option", text),
        "--retention-age", text -> Options.duration("--retention-age", text),
        "--timeout", new TimeOption()::convert,
        "--timeout that may be 0", new TimeOption.OrZero()::convert,
        "--since", text -> Duration.between(SinceOption.read(text, NOW), NOW).toNanos());

    @Test
    void everyReaderAgreesWithArithmeticOnRandomDurations()
    {
        final SplittableRandom random = new SplittableRandom(62);
        final List<String> units = List.copyOf(UNITS.keySet());
        for (int i = 0; i < 2_000; i++)
        {
            final String unit = units.get(random.nextInt(units.size()));
            final long number = 1 + (random.nextLong(999_999_999_999_999_999L) >> random.nextInt(60));
            final String text = String.format(Locale.ROOT, random.nextBoolean() ? "%d" : "%,d", number)
                .replace(',', '_') + (random.nextBoolean() ? "" : " ") +
                (random.nextBoolean() || "m".equals(unit) ? unit : unit.toUpperCase(Locale.ROOT));
            final BigInteger ns = BigInteger.valueOf(number).multiply(BigInteger.valueOf(UNITS.get(unit).toNanos()));
            if (ns.bitLength() < Long.SIZE)
            {
                assertRead(text, ns.longValueExact());
                assertRead(OptionType.DURATION.formatter().apply(ns.longValueExact()), ns.longValueExact());
            }
            else
            {
                assertEquals("age=" + text + " is too large",
                    assertThrows(ConfigException.class, () -> Options.duration("age", text)).getMessage());
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "7d, P7D", "10080min, P7D", "2h, PT2H", "10m, PT10M", "1MIN, PT1M", "10 s, PT10S", "1_500ms, PT1.5S",
        "250us, PT0.00025S", "5ns, PT0.000000005S"})
    void releasedSpellingsKeepTheirMeaning(final String text, final Duration expected)
    {
        assertRead(text, expected.toNanos());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "d", "1.5h", "1h30m", "10M", "1w", "5 seconds", "PT1H", "999999999999999999d"})
    void everyReaderRejectsOtherText(final String text)
    {
        assertRejected(text);
    }

    @Test
    void everyReaderRejectsRandomNumbersWithoutAUnit()
    {
        final SplittableRandom random = new SplittableRandom(63);
        for (int i = 0; i < 500; i++)
        {
            assertRejected(Long.toString(1 + (random.nextLong(Long.MAX_VALUE) >> random.nextInt(63))));
        }
    }

    private static void assertRejected(final String text)
    {
        READERS.forEach((name, reader) ->
        {
            final RuntimeException rejection = assertThrows(RuntimeException.class, () -> reader.apply(text), name);
            assertTrue(rejection instanceof ConfigException || rejection instanceof TypeConversionException, name);
        });
    }

    private static void assertRead(final String text, final long expectedNs)
    {
        READERS.forEach((name, reader) -> assertEquals(expectedNs, reader.apply(text), text + " in " + name));
    }
}
