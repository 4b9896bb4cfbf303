// SPDX-License-Identifier: Apache-2.0
package io.synod.process;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.synod.process.BatchDelay.ENOUGH_UNDER_WAY;
import static io.synod.process.BatchDelay.GATHER_NS;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** When a member polls its clients, by a clock that may begin anywhere and passes its end here. */
final class BatchDelayTest
{
    private static final long POLLED_NS = Long.MAX_VALUE - GATHER_NS / 2;

    private final BatchDelay delay = new BatchDelay();

    @BeforeEach
    void polledOnce()
    {
        assertTrue(polls(POLLED_NS, 0));
    }

    @Test
    void theWaitGrowsWithManyEntriesInFlight()
    {
        assertFalse(polls(after(4 * GATHER_NS - 1), 4 * BatchDelay.SLOTS_PER_GATHER));
        assertTrue(polls(after(4 * GATHER_NS), 4 * BatchDelay.SLOTS_PER_GATHER));
        assertTrue(polls(after(20 * GATHER_NS), 65_536));
    }

    /** Whether the member polls now; it then finds a frame. */
    private boolean polls(final long nowNs, final long undecidedSlots)
    {
        final boolean isWaiting = delay.isWaiting(nowNs, undecidedSlots);
        delay.onPolled(nowNs, isWaiting ? 0 : 1);
        return !isWaiting;
    }

    @Test
    void aPollThatFindsNothingBeginsNoWait()
    {
        delay.onPolled(after(GATHER_NS), 0);

        assertFalse(delay.isWaiting(after(GATHER_NS + 1), ENOUGH_UNDER_WAY));
    }

    private static long after(final long ns)
    {
        return POLLED_NS + ns;
    }

    @ParameterizedTest
    @ValueSource(longs = { 0, 1, ENOUGH_UNDER_WAY - 1 })
    void aLeaderWithFewEntriesUnderWayPollsAtOnce(final long undecidedSlots)
    {
        assertTrue(polls(after(0), undecidedSlots));
        assertTrue(polls(after(1), undecidedSlots));
    }

    @ParameterizedTest
    @ValueSource(longs = { ENOUGH_UNDER_WAY, ENOUGH_UNDER_WAY + 1, 2 * BatchDelay.SLOTS_PER_GATHER - 1 })
    void aLeaderWithEnoughUnderWayDoesNotPollAgainBeforeTheTime(final long undecidedSlots)
    {
        assertFalse(polls(after(0), undecidedSlots));
        assertFalse(polls(after(GATHER_NS - 1), undecidedSlots));
        assertTrue(polls(after(GATHER_NS), undecidedSlots));
    }

    @Test
    void theTimeRunsFromTheLastPoll()
    {
        assertTrue(polls(after(GATHER_NS), ENOUGH_UNDER_WAY));

        assertFalse(polls(after(2 * GATHER_NS - 1), ENOUGH_UNDER_WAY));
        assertTrue(polls(after(2 * GATHER_NS), ENOUGH_UNDER_WAY));
    }

    @Test
    void anAnswerOfNoIsNoPoll()
    {
        assertFalse(polls(after(GATHER_NS - 1), ENOUGH_UNDER_WAY));

        assertTrue(polls(after(GATHER_NS), ENOUGH_UNDER_WAY));
    }

    @Test
    void aLeaderPollsAtOnceWhenEntriesAreDecided()
    {
        assertFalse(polls(after(1), ENOUGH_UNDER_WAY));

        assertTrue(polls(after(1), ENOUGH_UNDER_WAY - 1));
    }
}
