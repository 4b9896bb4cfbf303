// SPDX-License-Identifier: Apache-2.0
package io.synod.client;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class RetryAllowanceTest
{
    private static final long MS = 1_000_000L;
    private static final int LONG = 100_000;

    private final RetryAllowance allowance = new RetryAllowance(500 * MS);

    @Test
    void shortRequestsGetNoneAndLongOnesThatOfASlowLink()
    {
        assertEquals(0, allowance.allowanceNs(4096));
        assertEquals(800 * MS, allowance.allowanceNs(LONG));
    }

    @Test
    void oneSampleOfAFastLinkIsEnough()
    {
        allowance.onSent(1, LONG, 0);
        allowance.onAcknowledged(1, MS);

        assertEquals(4, allowance.allowanceNs(LONG) / MS);
    }

    @Test
    void aFastDeliveryShortensOnlyTheFirstWait()
    {
        allowance.onSent(1, LONG, 0);
        assertTrue(allowance.awaitsDelivery());
        allowance.onDelivered(MS);
        assertEquals(4, allowance.allowanceNs(LONG) / MS);

        allowance.onTimeout(LONG);
        allowance.onResend();
        allowance.onSent(2, LONG, 600 * MS);
        assertFalse(allowance.awaitsDelivery());
        assertEquals(800 * MS, allowance.allowanceNs(LONG));
    }

    @Test
    void timeoutsDoubleItUpToALimitAndResentRequestsGiveNoSample()
    {
        allowance.onSent(1, LONG, 0);
        allowance.onTimeout(LONG);
        allowance.onResend();
        allowance.onAcknowledged(1, MS);
        assertEquals(1600 * MS, allowance.allowanceNs(LONG));

        for (int i = 0; i < 100; i++)
        {
            allowance.onTimeout(LONG);
        }
        assertEquals(16_000 * MS, allowance.allowanceNs(LONG));
    }
}
