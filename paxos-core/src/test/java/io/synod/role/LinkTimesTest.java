// SPDX-License-Identifier: Apache-2.0
package io.synod.role;

import java.util.List;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import io.synod.protocol.Heartbeat;
import io.synod.protocol.MemberSet;
import io.synod.testkit.RecordingOutbox;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Round trips, and the timeouts of fetches that follow from them, with the default timing. */
final class LinkTimesTest
{
    private static final long MS = 1_000_000L;
    private static final long START = 10_000 * MS;

    private final MeasuredLinks links = new MeasuredLinks(Timing.defaults());
    private final LinkTimes times = links.times;
    private final FetchTimer timer = new FetchTimer(times);

    @Test
    void timeoutsAreAsConfiguredOnAShortLinkAndTwoRoundTripsOnALongOne()
    {
        links.hear(1, MS / 10, 0, START);
        links.hear(2, 150 * MS, 0, START);

        assertEquals(60 * MS, times.retransmitNs(1));
        assertEquals(1, times.fetchFactor(1));
        assertEquals(300 * MS, times.retransmitNs(2));
        assertEquals(150 * MS, times.longestRoundTripNs(0b110));
    }

    @Test
    void theEchoLeavesOutTheTimeThatTheHeartbeatWasHeld()
    {
        links.hear(1, new Heartbeat().link(500, 0, 0), START);

        assertEquals(500 + 40 * MS, times.echoNs(1, START + 40 * MS));
        assertEquals(0, times.echoNs(1, START + 300 * MS), "the peer may have restarted");
    }

    @Test
    void aPauseIsIgnoredButALongerPathIsFollowed()
    {
        links.hear(1, MS, 0, START);
        links.hear(1, 2000 * MS, 0, START + 2000 * MS);
        assertEquals(MS, times.roundTripNs(1));

        for (long atMs = 2060; atMs < 2700; atMs += 60)
        {
            links.hear(1, 80 * MS, 0, START + atMs * MS);
        }
        assertEquals(80 * MS, times.roundTripNs(1));
    }

    @Test
    void echoesOfAnotherClockAndHeartbeatsWithoutTimesGiveNoEstimate()
    {
        links.hear(1, 3_600_000 * MS, 0, START);
        links.hear(1, Long.MIN_VALUE, 0, START);
        assertFalse(times.isMeasured(1));

        links.hear(1, MS, 0, START);
        links.hear(1, new Heartbeat(), START);
        assertFalse(times.isMeasured(1));
        assertEquals(0, times.echoNs(1, START));
    }

    @Test
    void trafficKeepsAPeerAliveButDoesNotReviveIt()
    {
        links.hear(1, MS, 0, START);
        links.links.onTraffic(1, START + 200 * MS);
        assertTrue(links.links.isGood(1, START + 499 * MS));

        links.links.onTraffic(1, START + 500 * MS);
        assertFalse(links.links.isHeard(1, START + 500 * MS));
    }

    @Test
    void aFetchWaitsForALongEntryWhileItsSenderIsHeard()
    {
        timer.onAsked(1, 0b10, false, START);
        links.hear(1, MS, 1_000_000, START + 7000 * MS);
        assertFalse(timer.isLost(START + 7000 * MS));

        assertTrue(timer.isLost(START + 7300 * MS));
    }

    @Test
    void aFetchWaitsForTheTransportToRepairTheRequest()
    {
        links.hear(1, 320 * MS, 0, START);
        timer.onAsked(1, 0b10, false, START);

        assertFalse(timer.isLost(START + 959 * MS));
        assertTrue(timer.isLost(START + 960 * MS));
    }

    @Test
    void aFetchDoesNotWaitForAnEntryThatWasDropped()
    {
        links.hear(1, MS, 1_000_000, START);
        timer.onAsked(1, 0b10, false, START);
        timer.onDropped();

        assertTrue(timer.isLost(START + 60 * MS));
    }

    @Test
    void aLaterEntryShowsALossUnlessItMayBelongToAnEarlierFetch()
    {
        timer.onAsked(1, 0b10, false, START);
        assertTrue(timer.onOther(1, 5, START), "an unmeasured peer is asked for short ranges");

        links.hear(1, MS, 1, START);
        assertFalse(timer.onOther(1, 5, START));
        assertTrue(timer.onOther(1, 1, START));
        timer.onStored(1, START);
        assertTrue(timer.onOther(1, 5, START));
        assertFalse(timer.onOther(2, 5, START));
        assertFalse(timer.onOther(1, -1, START));
    }

    @Test
    void aFetchWaitsBehindEarlierFillsAndForALimitedTimeBehindAccepts()
    {
        links.hear(1, MS, 1, START);
        timer.onAsked(1, 0b10, false, START);
        timer.onOther(1, 5, START + 1000 * MS);
        links.hear(1, MS, 1, START + 1200 * MS);
        assertFalse(timer.isLost(START + 1200 * MS));

        links.hear(1, MS, 1, START + 3800 * MS);
        assertTrue(timer.isLost(START + 3800 * MS));
        timer.onAccept(1, START + 3800 * MS);
        assertFalse(timer.isLost(START + 3800 * MS));
        assertTrue(timer.isLost(START + 3900 * MS));
    }

    @Test
    void theTimeoutOfFetchesDoublesWhenEachPeerHasHadItsTurn()
    {
        links.hear(1, MS, 0, START);
        links.hear(2, MS, 0, START);
        timer.onAsked(1, 0b110, false, START);
        timer.onAsked(2, 0b110, true, START);
        assertTrue(timer.isLost(START + 60 * MS));

        timer.onAsked(1, 0b110, true, START);
        assertFalse(timer.isLost(START + 119 * MS));
        assertTrue(timer.isLost(START + 120 * MS));

        timer.onStored(1, START);
        assertTrue(timer.isLost(START + 60 * MS));
    }

    @Test
    void backoffDoesNotMultiplyTheTimeForARepair()
    {
        links.hear(1, MS, 1, START);
        timer.onAsked(1, 0b10, false, START);
        IntStream.range(0, 3).forEach(loss -> timer.onAsked(1, 0b10, true, START));

        links.hear(1, MS, 1, START + 790 * MS);
        assertFalse(timer.isLost(START + 790 * MS));
        assertTrue(timer.isLost(START + 800 * MS));
    }

    @Test
    void aDistantPeerIsAskedForMoreSlotsButOnlyForThoseItHasAndTheHoleNeeds()
    {
        links.decided(20_000);
        links.hear(1, 150 * MS, 0, START);
        final RecordingOutbox outbox = new RecordingOutbox();
        final CatchUp catchUp = new CatchUp(outbox, Limits.defaults(), times);

        catchUp.work(0, true, 10_000, 0b10, MemberSet.EMPTY, START);
        catchUp.work(9728, true, 10_000, 0b10, MemberSet.EMPTY, START);
        catchUp.work(19_000, true, 30_000, 0b10, MemberSet.EMPTY, START);

        final RecordingOutbox expected = new RecordingOutbox();
        expected.sendFetch(1, 1, 9729);
        expected.sendFetch(1, 9729, 10_000);
        expected.sendFetch(1, 19_001, 20_001);
        assertEquals(expected.take(), outbox.take());
        assertEquals(0, catchUp.work(19_000, true, 30_000, 0b10, MemberSet.EMPTY, START + 299 * MS));
        assertEquals(List.of(), outbox.take());
    }
}
