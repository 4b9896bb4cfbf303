// SPDX-License-Identifier: Apache-2.0
package io.synod;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class LogOptionsTest
{
    private static final LogOptions DEFAULTS = LogOptions.defaults();

    @Test
    void theTextFormIsStable()
    {
        final LogOptions options = DEFAULTS.withMachine("store").withRetentionBytes(5).withSnapshotInterval(6)
            .withRetentionAge(Duration.ofSeconds(1)).withProperty("note", "<b> =\n");
        assertEquals("machine=store property.note=%3Cb%3E+%3D%0A replicas=3 retention.ageNs=1000000000 " +
            "retention.bytes=5 retention.snapshotInterval=6", options.toString());
        assertEquals(options, LogOptions.parse(options + " fromALaterRelease=1"));
        assertEquals(Map.of("note", "<b> =\n"), options.properties());
    }

    @Test
    void invalidValuesAreRejectedAndHugeAgesRetainEverything()
    {
        assertThrows(IllegalArgumentException.class, () -> DEFAULTS.withReplicas(0));
        assertThrows(IllegalArgumentException.class, () -> DEFAULTS.withReplicas(10));
        assertThrows(IllegalArgumentException.class, () -> DEFAULTS.withMachine("a b"));
        assertThrows(IllegalArgumentException.class, () -> DEFAULTS.withRetentionBytes(-1));
        assertThrows(IllegalArgumentException.class, () -> DEFAULTS.withRetentionAge(Duration.ofNanos(-1)));
        assertThrows(IllegalArgumentException.class, () -> DEFAULTS.withProperty("key", "\uD800"));
        assertThrows(IllegalArgumentException.class, () -> DEFAULTS.withProperty("key", "x".repeat(2048)));
        assertEquals(Optional.of(Duration.ofNanos(Long.MAX_VALUE)),
            DEFAULTS.withRetentionAge(Duration.ofSeconds(Long.MAX_VALUE)).retentionAge());
    }

    @Test
    void anyTextIsRejectedOrSurvivesAnotherRoundTrip()
    {
        final SplittableRandom random = new SplittableRandom(1);
        final String alphabet = " =%+.-09aF\né";
        int accepted = 0;
        for (int i = 0; i < 5000; i++)
        {
            final LogOptions valid = DEFAULTS.withReplicas(random.nextInt(1, 10)).withRetentionBytes(random.nextInt(99))
                .withProperty("p", Character.toString(random.nextInt(0xD000)));
            assertEquals(valid, LogOptions.parse(valid.toString()));
            final StringBuilder text = new StringBuilder(valid.toString());
            text.setCharAt(random.nextInt(text.length()), alphabet.charAt(random.nextInt(alphabet.length())));
            final LogOptions parsed;
            try
            {
                parsed = LogOptions.parse(text.toString());
            }
            catch (final IllegalArgumentException rejected)
            {
                continue;
            }
            assertEquals(parsed, LogOptions.parse(parsed.toString()));
            accepted++;
        }
        assertTrue(accepted > 100);
    }
}
