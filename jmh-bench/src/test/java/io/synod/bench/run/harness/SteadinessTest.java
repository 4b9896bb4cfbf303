// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.harness;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class SteadinessTest
{
    private static final long MS = 1_000_000L;

    private final Steadiness steadiness = new Steadiness();
    private long nowNs;
    private long acks;
    private long compilersNs = 5_000 * MS;

    @Test
    void aClusterIsWarmOnlyTwoSecondsAfterItsCompilersWereBusy()
    {
        pass(10, 1000, 200);
        assertFalse(steadiness.isSteady());
        pass(3, 1000, 0);
        assertFalse(steadiness.isSteady());
        pass(1, 1000, 10);
        assertTrue(steadiness.isSteady());
    }

    @Test
    void aRisingOrFallingRateIsNotSteady()
    {
        pass(3, 1000, 0);
        pass(2, 1300, 0);
        assertFalse(steadiness.isSteady());
        pass(2, 1000, 0);
        assertFalse(steadiness.isSteady());
        pass(2, 1050, 0);
        assertTrue(steadiness.isSteady());
    }

    @Test
    void aClusterThatAcknowledgesNothingIsNotWarm()
    {
        pass(10, 0, 0);
        assertFalse(steadiness.isSteady());
    }

    @Test
    void aCompilerThreadThatExitsDoesNotHideTheOthers()
    {
        pass(10, 1000, 200);
        pass(1, 1000, -3000);
        assertFalse(steadiness.isSteady());
    }

    private void pass(final int halfSeconds, final long acksEach, final long compilingMsEach)
    {
        for (int i = 0; i < halfSeconds; i++)
        {
            nowNs += 500 * MS;
            acks += acksEach;
            compilersNs += compilingMsEach * MS;
            steadiness.add(nowNs, acks, compilersNs);
        }
    }
}
