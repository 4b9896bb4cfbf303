// SPDX-License-Identifier: Apache-2.0
package io.synod.role;

import java.util.List;

import org.junit.jupiter.api.Test;

import io.synod.testkit.RecordingOutbox;

import static org.junit.jupiter.api.Assertions.assertEquals;

final class CatchUpTest
{
    private static final long PATIENCE = 10;
    private static final Limits LIMITS = new Limits(4, 4096, 1024, 512, 4, 4, 8, 4);
    private static final Timing TIMING = new Timing(10, 50, PATIENCE, 100, 200);

    private final RecordingOutbox outbox = new RecordingOutbox();
    private final CatchUp catchUp = new CatchUp(outbox, LIMITS, new MeasuredLinks(TIMING).times);

    @Test
    void asksAtOnceForWhatOnlyBackFillCanBring()
    {
        assertEquals(1, withHole(4, 0b110, 0b000, 0));
        assertEquals(List.of("fetch -> 1 [5, 13)"), outbox.take());
    }

    @Test
    void waitsForTheLeadersStreamAWhileWhenThereIsNoHole()
    {
        assertEquals(0, withoutHole(4, 0b010, 0));
        assertEquals(0, withoutHole(4, 0b010, 2 * PATIENCE - 1));
        assertEquals(1, withoutHole(4, 0b010, 2 * PATIENCE));
        assertEquals(List.of("fetch -> 1 [5, 13)"), outbox.take());
    }

    @Test
    void waitsAnewWhenTheStreamHasBroughtSomething()
    {
        withoutHole(4, 0b010, 0);
        assertEquals(0, withoutHole(5, 0b010, 2 * PATIENCE));
        assertEquals(0, withoutHole(5, 0b010, 4 * PATIENCE - 1));
        assertEquals(1, withoutHole(5, 0b010, 4 * PATIENCE));
    }

    @Test
    void goesOnFillingWhatItHasBegunWhenTheStreamStaysAway()
    {
        withoutHole(4, 0b010, 0);
        withoutHole(4, 0b010, 2 * PATIENCE);
        for (long slot = 5; slot <= 12; slot++)
        {
            catchUp.onFilled(1, slot, 2 * PATIENCE + 1);
        }
        assertEquals(1, withoutHole(12, 0b010, 2 * PATIENCE + 2));
        assertEquals(List.of("fetch -> 1 [5, 13)", "fetch -> 1 [13, 21)"), outbox.take());
    }

    @Test
    void hasOneRangeUnderWay()
    {
        withHole(4, 0b010, 0, 0);
        catchUp.onFilled(1, 5, 1);
        assertEquals(0, withHole(5, 0b010, 0, 2));
        assertEquals(0, withHole(11, 0b010, 0, 2));
        assertEquals(1, withHole(12, 0b010, 0, 3));
    }

    @Test
    void asksAnotherPeerWhenOneIsSilent()
    {
        withHole(4, 0b1011, 0, 0);
        assertEquals(0, withHole(4, 0b1011, 0, PATIENCE - 1));
        assertEquals(1, withHole(4, 0b1011, 0, PATIENCE));
        assertEquals(1, withHole(4, 0b1011, 0, 2 * PATIENCE));
        assertEquals(1, withHole(4, 0b1011, 0, 3 * PATIENCE));
        assertEquals(
            List.of("fetch -> 0 [5, 13)", "fetch -> 1 [5, 13)", "fetch -> 3 [5, 13)", "fetch -> 0 [5, 13)"),
            outbox.take());
    }

    @Test
    void troublesTheLeaderOnlyIfNobodyElseCanHelp()
    {
        withHole(4, 0b101, 0b001, 0);
        assertEquals(List.of("fetch -> 2 [5, 13)"), outbox.take());
        withHole(4, 0b001, 0b001, PATIENCE);
        assertEquals(List.of("fetch -> 0 [5, 13)"), outbox.take());
    }

    @Test
    void asksNobodyWhenNobodyIsAhead()
    {
        assertEquals(0, withHole(4, 0, 0, 1000));
        assertEquals(List.of(), outbox.take());
    }

    @Test
    void backPressureIsTriedAgainAtOnce()
    {
        outbox.room(0);
        assertEquals(0, withHole(4, 0b010, 0, 0));
        outbox.roomForAll();
        assertEquals(1, withHole(4, 0b010, 0, 0));
    }

    @Test
    void theLastMemberIdIsAPeerToo()
    {
        withHole(4, 1L << 63, 0, 0);
        withHole(4, 1L << 63 | 1, 0, PATIENCE);
        assertEquals(List.of("fetch -> 63 [5, 13)", "fetch -> 0 [5, 13)"), outbox.take());
    }

    @Test
    void givesTheStreamTimeOnceAHoleIsFilled()
    {
        final MeasuredLinks measured = new MeasuredLinks(TIMING);
        final CatchUp distant = new CatchUp(outbox, LIMITS, measured.times);
        measured.decided(100);
        measured.hear(1, 2, 0, 1000);
        distant.work(4, true, 13, 0b110, 0b010, 1000);
        distant.onFilled(2, 11, 1000 + 2 * PATIENCE);
        distant.work(11, true, 13, 0b110, 0b010, 1000 + 2 * PATIENCE);
        distant.onFilled(2, 12, 1001 + 2 * PATIENCE);

        assertEquals(0, distant.work(12, false, 13, 0b110, 0b010, 1001 + 2 * PATIENCE));
        assertEquals(1, distant.work(12, false, 13, 0b110, 0b010, 1000 + 4 * PATIENCE));
    }

    @Test
    void givesTheStreamTimeAfterALongResponseOfTheLeader()
    {
        assertEquals(1, fetchesAfterResponseOfLeader(2 * PATIENCE - 1));
        assertEquals(0, fetchesAfterResponseOfLeader(2 * PATIENCE));
    }

    @Test
    void doesNotFetchWhileTheStreamBringsEntriesThatDecideNothingYet()
    {
        final MeasuredLinks measured = new MeasuredLinks(TIMING);
        final CatchUp distant = new CatchUp(outbox, LIMITS, measured.times);
        measured.decided(100);
        measured.hear(1, 2, 0, 1000);
        distant.work(4, false, 0, 0b110, 0b010, 1000);
        distant.onStreamed(1, 1000 + PATIENCE);

        assertEquals(0, distant.work(4, false, 0, 0b110, 0b010, 1000 + 2 * PATIENCE));
        assertEquals(1, distant.work(4, false, 0, 0b110, 0b010, 1000 + 3 * PATIENCE));
    }

    @Test
    void stopsTheResponseOfAPeerWhenItAsksAnotherForTheSameSlots()
    {
        final MeasuredLinks measured = new MeasuredLinks(TIMING);
        final CatchUp distant = new CatchUp(outbox, LIMITS, measured.times);
        measured.decided(100);
        measured.hear(1, 2, 0, 1000);
        measured.hear(2, 2, 0, 1000);
        distant.work(4, true, 50, 0b110, 0, 1000);
        assertEquals(List.of("fetch -> 1 [5, 13)"), outbox.take());

        distant.work(4, true, 50, 0b110, 0, 1000 + PATIENCE);
        assertEquals(List.of("fetch -> 2 [5, 13)", "fetch -> 1 [5, 6)"), outbox.take(), "after a timeout");

        distant.onOther(2, 6, 4, 1001 + PATIENCE);
        distant.work(4, true, 50, 0b110, 0, 1001 + PATIENCE);
        assertEquals(List.of("fetch -> 1 [5, 13)", "fetch -> 2 [5, 6)"), outbox.take(), "after a skipped slot");

        distant.work(12, true, 50, 0b110, 0, 1002 + PATIENCE);
        assertEquals(List.of("fetch -> 2 [13, 21)"), outbox.take(), "after a whole response");
    }

    private int fetchesAfterResponseOfLeader(final long durationNs)
    {
        final MeasuredLinks measured = new MeasuredLinks(TIMING);
        final CatchUp distant = new CatchUp(outbox, LIMITS, measured.times);
        final long askedNs = 1000 + 2 * PATIENCE;
        measured.decided(100);
        measured.hear(1, 2, 0, 1000);
        distant.work(4, false, 0, 0b010, 0b010, 1000);
        assertEquals(1, distant.work(4, false, 0, 0b010, 0b010, askedNs));
        distant.onFilled(1, 12, askedNs + durationNs);
        return distant.work(12, false, 0, 0b010, 0b010, askedNs + durationNs);
    }

    private int withHole(final long decidedThrough, final long ahead, final long leader, final long nowNs)
    {
        return catchUp.work(decidedThrough, true, 0, ahead, leader, nowNs);
    }

    private int withoutHole(final long decidedThrough, final long ahead, final long nowNs)
    {
        return catchUp.work(decidedThrough, false, 0, ahead, 0, nowNs);
    }
}
