// SPDX-License-Identifier: Apache-2.0
package io.synod.client;

import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class KeepAliveIntervalsTest
{
    private static long searchIntervalMs(final int connections, final long waitedSeconds)
    {
        final Said links = new Said();
        links.sharers = connections;
        return TimeUnit.NANOSECONDS.toMillis(new KeepAliveIntervals(links, ClientTimes.defaults())
            .searchIntervalNs(0, TimeUnit.SECONDS.toNanos(waitedSeconds), false));
    }

    @Test
    void aFewUnansweredConnectionsKeepTheConnectInterval()
    {
        assertEquals(4, searchIntervalMs(10, 0));
        assertEquals(50, searchIntervalMs(10, 60));
    }

    @Test
    void aCongestedPathGetsFewerKeepAlivesButFourInASessionTimeout()
    {
        final Said links = new Said();
        final KeepAliveIntervals intervals = new KeepAliveIntervals(links, ClientTimes.defaults());
        links.quietNs = TimeUnit.SECONDS.toNanos(2);

        intervals.sessionTimeoutNs(TimeUnit.SECONDS.toNanos(10));
        assertFalse(intervals.isKeepAliveDue(0, 0, links.quietNs - 1));
        assertTrue(intervals.isKeepAliveDue(0, 0, links.quietNs));
        assertTrue(intervals.memberTimeoutNs(0) > 2 * links.quietNs);

        intervals.sessionTimeoutNs(TimeUnit.SECONDS.toNanos(4));
        assertTrue(intervals.isKeepAliveDue(0, 0, TimeUnit.SECONDS.toNanos(1)));
    }

    @Test
    void manySubscriptionsShareOneKeepAliveInFourMilliseconds()
    {
        final Said links = new Said();
        links.sharers = 500;
        final KeepAliveIntervals intervals = new KeepAliveIntervals(links, ClientTimes.defaults());
        intervals.sessionTimeoutNs(TimeUnit.SECONDS.toNanos(10));
        assertTrue(intervals.isKeepAliveDue(0, 0, TimeUnit.MILLISECONDS.toNanos(200)));

        intervals.makeSparse();
        assertFalse(intervals.isKeepAliveDue(0, 0, TimeUnit.SECONDS.toNanos(2) - 1));
        assertTrue(intervals.isKeepAliveDue(0, 0, TimeUnit.SECONDS.toNanos(2)));
    }

    @Test
    void manyUnansweredConnectionsSlowDownToTheRateOfKeepAlives()
    {
        assertEquals(150, searchIntervalMs(600, 0));
        assertEquals(500, searchIntervalMs(600, 2));
        assertEquals(2400, searchIntervalMs(600, 60));
    }
}
