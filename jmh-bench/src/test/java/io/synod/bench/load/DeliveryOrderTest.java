// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.load;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

final class DeliveryOrderTest
{
    @Test
    void onlyTheSameOrderHasTheSameSummary()
    {
        assertEquals(summary(0, 0, 1, 0, 0, 1), summary(0, 0, 1, 0, 0, 1));
        assertNotEquals(summary(0, 0, 1, 0, 0, 1), summary(1, 0, 0, 0, 0, 1));
    }

    @Test
    void theFirstGapOrDuplicateIsNamed()
    {
        assertEquals("got message 2 of member 1 instead of 1", summary(1, 0, 1, 2, 1, 1));
        assertEquals("got message 0 of member 0 instead of 1", summary(0, 0, 0, 0, 0, 1));
    }

    private static String summary(final int... sendersAndNumbers)
    {
        final DeliveryOrder order = new DeliveryOrder(2);
        for (int i = 0; i < sendersAndNumbers.length; i += 2)
        {
            order.add(sendersAndNumbers[i], sendersAndNumbers[i + 1]);
        }
        return order.summary();
    }
}
