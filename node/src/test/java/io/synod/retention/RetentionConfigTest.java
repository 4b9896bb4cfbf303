// SPDX-License-Identifier: Apache-2.0
package io.synod.retention;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** How often snapshots are taken. */
final class RetentionConfigTest
{
    private static final long MIB = 1 << 20;
    private static final int SEGMENT = (int)(4 * MIB);

    private static long interval(final long bytes, final long ageNs, final boolean hasMachine, final long disk)
    {
        return new RetentionConfig(bytes, ageNs, 256 * MIB).fittedTo(hasMachine, SEGMENT, disk).snapshotInterval();
    }

    @Test
    void withoutAStateMachineItFollowsWhatIsKept()
    {
        assertEquals(4 * MIB, interval(8 * MIB, RetentionConfig.ALL, false, RetentionConfig.ALL));
        assertEquals(50 * MIB, interval(100 * MIB, RetentionConfig.ALL, false, RetentionConfig.ALL));
        assertEquals(256 * MIB, interval(10_000 * MIB, RetentionConfig.ALL, false, RetentionConfig.ALL));
        assertEquals(MIB, interval(0, RetentionConfig.ALL, false, RetentionConfig.ALL), "a part of a file");
        assertEquals(SEGMENT, interval(RetentionConfig.ALL, 1, false, RetentionConfig.ALL));
        assertEquals(SEGMENT, interval(RetentionConfig.ALL, RetentionConfig.ALL, false, RetentionConfig.ALL));
    }

    @Test
    void withAStateMachineItIsWhatTheUserHasSet()
    {
        assertEquals(256 * MIB, interval(8 * MIB, RetentionConfig.ALL, true, RetentionConfig.ALL));
        assertEquals(256 * MIB, interval(8 * MIB, RetentionConfig.ALL, true, 100_000 * MIB));
    }

    @Test
    void onASmallDiskItIsAPartOfIt()
    {
        assertEquals(5 * MIB, interval(RetentionConfig.ALL, RetentionConfig.ALL, true, 40 * MIB));
        assertEquals(MIB, interval(RetentionConfig.ALL, RetentionConfig.ALL, true, MIB));
    }
}
