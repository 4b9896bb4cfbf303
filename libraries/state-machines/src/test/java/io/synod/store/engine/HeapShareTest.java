// SPDX-License-Identifier: Apache-2.0
package io.synod.store.engine;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** How much of the heap a state may take, beside others. */
class HeapShareTest
{
    private static final long MIB = 1 << 20;

    private final HeapShare share = new HeapShare();

    @Test
    void statesTakeTheirPartTogether()
    {
        share.onStart(0, 100 * MIB);
        assertEquals(60 * MIB, share.limit());
        share.onUsed(30 * MIB);
        assertFalse(share.isFilling());
        share.onOthers(20 * MIB);
        assertEquals(40 * MIB, share.limit());
        assertTrue(share.isFilling());
        assertFalse(share.isReached());
        share.onOthers(30 * MIB);
        assertTrue(share.isReached());
        share.onOthers(0);
        assertFalse(share.isReached());
    }

    @Test
    void aSmallStateHasRoomWhateverOthersTake()
    {
        share.onStart(0, 100 * MIB);
        share.onOthers(100 * MIB);
        assertEquals(4 * MIB, share.limit());
    }

    @Test
    void theStatesOfAllLogsHaveOneBudget()
    {
        share.onStart(0, 100 * MIB);
        share.onUsed(MIB);
        share.onOtherLogs(50 * MIB);
        assertEquals(10 * MIB, share.limit());
        share.onOtherLogs(59 * MIB);
        assertTrue(share.isReached());
        share.onOtherLogs(100 * MIB);
        assertEquals(32 << 10, share.limit());
        assertEquals(4 * MIB, share.lastingLimit());
        share.onOtherLogs(0);
        assertEquals(60 * MIB, share.limit());
    }

    @Test
    void aLimitThatWasSetIsForThisStateAlone()
    {
        share.set(MIB);
        share.onStart(0, 100 * MIB);
        share.onOthers(100 * MIB);
        assertEquals(MIB, share.limit());
    }
}
