// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class HeartbeatFloodTest
{
    private static final long PERIOD_NS = HeartbeatFlood.PERIOD_NS;

    private final HeartbeatFlood flood = new HeartbeatFlood(0);

    private void fill(final long nowNs)
    {
        for (int i = 0; i < HeartbeatFlood.MAX_PER_PERIOD; i++)
        {
            assertFalse(flood.add(0, nowNs));
        }
    }

    @Test
    void aFloodLastsUntilAPeriodWasCalm()
    {
        fill(0);
        fill(PERIOD_NS);
        assertTrue(flood.add(0, PERIOD_NS));
        assertTrue(flood.add(0, 2 * PERIOD_NS));
        assertFalse(flood.add(0, 3 * PERIOD_NS));
    }

    @Test
    void aBacklogStartsAFloodThatOutlastsIt()
    {
        assertFalse(flood.add(HeartbeatFlood.MAX_UNSENT_BYTES, 0));
        assertTrue(flood.add(HeartbeatFlood.MAX_UNSENT_BYTES + 1, 0));
        assertTrue(flood.add(0, PERIOD_NS));
        assertFalse(flood.add(0, 2 * PERIOD_NS));
    }

    @Test
    void aSilenceEndsAFlood()
    {
        fill(0);
        assertTrue(flood.add(0, 0));
        assertFalse(flood.add(0, 2 * PERIOD_NS));
    }
}
