// SPDX-License-Identifier: Apache-2.0
package io.synod.client;

import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;

final class KeepAliveIntervalsTest
{
    private static long searchIntervalMs(final int connections, final long waitedSeconds)
    {
        final Said links = new Said();
        links.sharers = connections;
        return TimeUnit.NANOSECONDS.toMillis(new KeepAliveIntervals(links, ClientTimes.defaults())
            .searchIntervalNs(TimeUnit.SECONDS.toNanos(waitedSeconds), false));
    }

    @Test
    void aFewUnansweredConnectionsKeepTheConnectInterval()
    {
        assertEquals(4, searchIntervalMs(10, 0));
        assertEquals(50, searchIntervalMs(10, 60));
    }

    @Test
    void manyUnansweredConnectionsSlowDownToTheRateOfKeepAlives()
    {
        assertEquals(150, searchIntervalMs(600, 0));
        assertEquals(500, searchIntervalMs(600, 2));
        assertEquals(2400, searchIntervalMs(600, 60));
    }
}
