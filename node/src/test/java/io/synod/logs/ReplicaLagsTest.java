// SPDX-License-Identifier: Apache-2.0
package io.synod.logs;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class ReplicaLagsTest
{
    private final ReplicaLags lags = new ReplicaLags();
    private long nowNs;

    private boolean isBehindLater(final long slot, final long leadersSlot)
    {
        nowNs += ReplicaLags.BEHIND_NS / 2;
        final boolean isBehind = lags.isBehind(2, slot, leadersSlot, nowNs);
        lags.endRound();
        return isBehind;
    }

    @Test
    void aReplicaThatKeepsPaceWithABusyLeaderIsNotBehind()
    {
        for (long slot = 0; slot < 10_000; slot += 1000)
        {
            assertFalse(isBehindLater(slot, slot + 900));
        }
    }

    @Test
    void aSlowReplicaIsBehindUntilItHasCaughtUp()
    {
        assertFalse(isBehindLater(0, 1000));
        assertFalse(isBehindLater(10, 2000));
        assertTrue(isBehindLater(20, 3000));
        assertFalse(isBehindLater(3000, 3000));
    }
}
