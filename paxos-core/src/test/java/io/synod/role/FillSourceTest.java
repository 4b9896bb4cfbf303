// SPDX-License-Identifier: Apache-2.0
package io.synod.role;

import java.util.List;

import org.junit.jupiter.api.Test;

import io.synod.memory.MemoryJournal;
import io.synod.protocol.Ballot;
import io.synod.testkit.Entries;
import io.synod.testkit.RecordingOutbox;

import static org.junit.jupiter.api.Assertions.assertEquals;

final class FillSourceTest
{
    private static final long BALLOT = Ballot.pack(1, 0);
    private static final Limits LIMITS = new Limits(4, 4096, 1024, 512, 4, 4, 12, 4);

    private final MemoryJournal journal = new MemoryJournal();
    private final RecordingOutbox outbox = new RecordingOutbox();
    private final FillSource fills = new FillSource(journal, outbox, LIMITS);

    @Test
    void answersAFetchWithTheEntriesThatItHolds()
    {
        store(3);
        fills.onFetch(2, 2, 4);
        assertEquals(2, fills.work(3));
        assertEquals(List.of("fill -> 2 2@1.0 decided 3", "fill -> 2 3@1.0 decided 3"), outbox.take());
        assertEquals(0, fills.work(3));
    }

    @Test
    void servesAFewAStepAndNoMoreThanItsLimitAtOnce()
    {
        final int limit = LIMITS.fetchSlots() * LinkTimes.MAX_FETCH_FACTOR;
        store(1000);
        fills.onFetch(2, 1, 1000);
        for (int sent = 0; sent < limit; sent += 8)
        {
            assertEquals(8, fills.work(1000));
        }
        assertEquals(0, fills.work(1000));
        assertEquals("fill -> 2 " + limit + "@1.0 decided 1000", outbox.take().get(limit - 1));
    }

    @Test
    void abandonsTheRangeOfAPeerWhoseLinkIsDown()
    {
        final Timing timing = Timing.defaults();
        final MeasuredLinks links = new MeasuredLinks(timing);
        links.hear(2, 1, 0, 0);
        store(40);
        fills.onFetch(2, 1, 40);
        fills.abandonLost(links.times, timing.leaderTimeoutNs() - 1);
        assertEquals(8, fills.work(40));

        fills.abandonLost(links.times, timing.leaderTimeoutNs());

        assertEquals(0, fills.work(40));
    }

    @Test
    void reportsEntriesInFlightUntilThePeerHasThem()
    {
        store(4);
        fills.onFetch(2, 1, 5);
        assertEquals(0, fills.sendingLength(2, 0));

        fills.work(4);

        assertEquals(1, fills.sendingLength(2, 3));
        assertEquals(0, fills.sendingLength(2, 4));
        assertEquals(0, fills.sendingLength(1, 0));
        assertEquals(0, fills.takeUninformed(), "short entries need no heartbeat");
    }

    @Test
    void backPressureLeavesItStanding()
    {
        store(3);
        fills.onFetch(2, 1, 4);
        outbox.room(1);
        assertEquals(1, fills.work(3));
        assertEquals(0, fills.work(3));
        outbox.roomForAll();
        assertEquals(2, fills.work(3));
        assertEquals("[fill -> 2 1@1.0 decided 3, fill -> 2 2@1.0 decided 3, fill -> 2 3@1.0 decided 3]",
            outbox.take().toString());
    }

    @Test
    void aNewFetchTakesThePlaceOfTheOldOne()
    {
        store(20);
        fills.onFetch(2, 1, 20);
        fills.onFetch(2, 15, 16);
        assertEquals(1, fills.work(20));
        assertEquals(List.of("fill -> 2 15@1.0 decided 20"), outbox.take());
    }

    @Test
    void servesPeersSideBySide()
    {
        store(20);
        fills.onFetch(1, 1, 3);
        fills.onFetch(63, 5, 6);
        assertEquals(3, fills.work(20));
        assertEquals("fill -> 63 5@1.0 decided 20", outbox.take().get(2));
    }

    @Test
    void leavesOutWhatItDoesNotHold()
    {
        journal.appendAccept(1, 0, Entries.noOp(3, BALLOT));
        journal.place(3);
        fills.onFetch(2, 1, 10);
        assertEquals(1, fills.work(0));
        assertEquals(List.of("fill -> 2 3@1.0 decided 0"), outbox.take());
    }

    @Test
    void aRangeOfNothingIsNoWork()
    {
        store(3);
        fills.onFetch(2, 3, 3);
        fills.onFetch(1, 4, 9);
        fills.onFetch(0, -9, -5);
        assertEquals(0, fills.work(3));
        assertEquals(List.of(), outbox.take());
    }

    private void store(final int count)
    {
        for (long slot = 1; slot <= count; slot++)
        {
            journal.appendAccept(1, 0, Entries.noOp(slot, BALLOT));
            journal.place(slot);
        }
    }
}
