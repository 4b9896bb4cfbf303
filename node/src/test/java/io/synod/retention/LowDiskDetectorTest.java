// SPDX-License-Identifier: Apache-2.0
package io.synod.retention;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** When a disk counts as nearly full. */
final class LowDiskDetectorTest
{
    private static final long MIB = 1 << 20;
    private static final long GIB = 1 << 30;

    private final LowDiskDetector small = new LowDiskDetector((int)(64 * MIB), 400 * MIB);
    private final LowDiskDetector large = new LowDiskDetector((int)(64 * MIB), 1000 * GIB);

    @Test
    void aLogThatIsNeverTruncatedNeedsAPartOfTheDisk()
    {
        assertFalse(small.measure(295 * MIB, 64 * MIB, 0, 0));
        assertTrue(small.measure(41 * MIB, 320 * MIB, 0, 0));
        assertFalse(large.measure(2 * GIB, 900 * GIB, 0, 0));
        assertTrue(large.measure(GIB - 1, 900 * GIB, 0, 0));
    }

    @Test
    void aLogThatIsTruncatedNeedsWhatItGrowsUntilThen()
    {
        assertFalse(large.measure(GIB, 500 * MIB, 900 * MIB, 0));
        assertTrue(large.measure(GIB, 500 * MIB, 900 * MIB, GIB), "the next snapshot needs room too");
        assertEquals(GIB + 400 * MIB, large.mark());
        assertTrue(small.measure(100 * MIB, 900 * MIB, 900 * MIB, 0), "the next files");
    }

    @Test
    void itEndsWhenThereIsClearlyMoreRoom()
    {
        assertTrue(small.measure(127 * MIB, 0, 0, 0));
        assertTrue(small.measure(129 * MIB, 0, 0, 0));
        assertFalse(small.measure(145 * MIB, 0, 0, 0));
        assertFalse(small.measure(129 * MIB, 0, 0, 0));
    }
}
