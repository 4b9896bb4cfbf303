// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cli;

import java.time.Instant;
import java.time.ZoneOffset;
import java.util.SplittableRandom;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.TypeConversionException;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The values of {@code synod tail --since}. */
final class SinceOptionTest
{
    private static final Instant NOW = Instant.parse("2026-03-03T12:00:00Z");

    @ParameterizedTest
    @CsvSource({
        "0s, 2026-03-03T12:00:00Z", "500ms, 2026-03-03T11:59:59.500Z", "90s, 2026-03-03T11:58:30Z",
        "10m, 2026-03-03T11:50:00Z", "10min, 2026-03-03T11:50:00Z", "2h, 2026-03-03T10:00:00Z",
        "2d, 2026-03-01T12:00:00Z", "2026-03-01T15:30+01:00, 2026-03-01T14:30:00Z"})
    void readsDurationsAndTimes(final String text, final Instant expected)
    {
        assertEquals(expected, SinceOption.read(text, NOW));
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "", "10", "1700000000", "-10m", "1.5h", "10M", "10w", "99999999999999999999d", "yesterday", "2026-03-01",
        "2026-03-01T14:30:00", "2026-02-30T14:30:00Z"})
    void rejectsOtherTextWithExamples(final String text)
    {
        final String message =
            assertThrows(TypeConversionException.class, () -> SinceOption.read(text, NOW)).getMessage();
        assertTrue(message.startsWith("'" + text + "' must be a time with a zone") && message.contains("10m"), message);
    }

    @Test
    void readsEveryTimeThatTailPrintsAndEveryDuration()
    {
        final SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < 1_000; i++)
        {
            final Instant time = Instant.ofEpochSecond(0, random.nextLong(Long.MAX_VALUE));
            assertEquals(time, SinceOption.read(time.toString(), NOW));
            final ZoneOffset zone = ZoneOffset.ofTotalSeconds(900 * random.nextInt(-48, 57));
            assertEquals(time, SinceOption.read(time.atOffset(zone).toString(), NOW));
            final long days = random.nextLong(1_000_000_000L);
            assertEquals(NOW.minusSeconds(86_400 * days), SinceOption.read(days + "d", NOW));
        }
    }
}
