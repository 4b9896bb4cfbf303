// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.load;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;

import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;

import io.synod.bench.load.Load.Kind;
import io.synod.bench.system.Client;
import io.synod.bench.system.Subscribers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class PumpTest
{
    private static final long SECOND_NS = 1_000_000_000L;

    private final Memory client = new Memory();

    @Test
    void aWindowIsFilledAndNoMore()
    {
        final Pump pump = new Pump(client, new Load(Kind.WINDOW, 8, 10, 0, 0, 100, 0), System.nanoTime(), 0);

        pump.doWork(System.nanoTime());
        pump.doWork(System.nanoTime());
        assertEquals(10, client.taken.size());
        client.ackable = 3;
        pump.doWork(System.nanoTime());
        pump.doWork(System.nanoTime());

        assertEquals(13, client.taken.size());
        assertEquals(10, pump.inFlight());
        assertEquals(3, pump.result(0, 0).acks());
    }

    @Test
    void aCommandThatIsLateCountsFromWhenItWasDue()
    {
        final long startNs = System.nanoTime() - SECOND_NS / 2;
        final Pump pump = new Pump(client, new Load(Kind.OPEN, 8, 100, 10, 0, 100, 0), startNs, 0);

        client.ackable = 100;
        pump.doWork(startNs + SECOND_NS / 2);

        // Due at 0, 100 .. 500 ms, and all told now, half a second after the start.
        assertEquals(6, pump.result(0, 0).acks());
        assertTrue(pump.result(0, 0).latencies().getMaxValue() >= SECOND_NS / 2);
        assertTrue(pump.result(0, 0).latencies().getMinValue() < System.nanoTime() - startNs - SECOND_NS / 4);
    }

    @Test
    void aPacedCommandCarriesWhenItWasDueAndTheWarmUpLeavesNoBacklog()
    {
        final Pump pump = new Pump(client, Load.paced(16, 10, Load.UNTIL_WARM, 1), 0, 0);

        pump.measureFrom(5 * SECOND_NS - 1);
        pump.doWork(5 * SECOND_NS + SECOND_NS / 4);

        assertEquals(List.of(0L, 1L, 2L), List.copyOf(client.taken));
        assertEquals(5 * SECOND_NS + SECOND_NS / 5, client.last.getLong(Subscribers.DUE_OFFSET));
    }

    @Test
    void whatIsRefusedStaysDue()
    {
        final long startNs = System.nanoTime();
        final Pump pump = new Pump(client, new Load(Kind.OPEN, 8, 100, 10, 0, 1, 0), startNs, 0);

        client.isFull = true;
        pump.doWork(startNs + SECOND_NS);
        assertEquals(0, client.taken.size());
        client.isFull = false;
        pump.doWork(startNs + SECOND_NS);

        assertEquals(11, client.taken.size());
    }

    @Test
    void whatWasDueBeforeTheEndIsOfferedAfterItAndCountsAsLate()
    {
        final long startNs = System.nanoTime() - 2 * SECOND_NS;
        final Pump pump = new Pump(client, new Load(Kind.OPEN, 8, 100, 10, 0, 1, 0), startNs, 0);
        client.isFull = true;
        pump.doWork(startNs + SECOND_NS);
        assertFalse(pump.isDrained());
        assertEquals(0, pump.inFlight());

        client.isFull = false;
        client.ackable = 100;
        pump.drain();

        assertTrue(pump.isDrained());
        assertEquals(10, pump.result(0, 0).latencies().getTotalCount());
        assertTrue(pump.result(0, 0).latencies().getMinValue() >= SECOND_NS);
        assertEquals(0, pump.result(0, 0).neverAcked());
    }

    @Test
    void whatWasDueAndCouldNotBeOfferedWasNeverAcknowledged()
    {
        final long startNs = System.nanoTime() - 2 * SECOND_NS;
        final Pump pump = new Pump(client, new Load(Kind.OPEN, 8, 100, 10, 0, 1, 0), startNs, 0);
        client.isFull = true;
        pump.doWork(startNs + SECOND_NS);
        pump.drain();

        assertFalse(pump.isDrained());
        assertEquals(10, pump.result(0, 0).neverAcked());
    }

    @Test
    void theClientMaySleepOnlyWhenNoCommandGetsLateByIt()
    {
        final long startNs = System.nanoTime();
        final Pump pump = new Pump(client, new Load(Kind.OPEN, 8, 100, 10, 0, 1, 0), startNs, 0);

        pump.doWork(startNs);
        assertEquals(0, client.sleeps, "it has just offered one");
        pump.doWork(startNs + SECOND_NS / 20);
        assertEquals(1, client.sleeps);
        pump.doWork(startNs + SECOND_NS / 10 - 50_000);
        assertEquals(1, client.sleeps, "the next is due in 50 us");
        client.isFull = true;
        pump.doWork(startNs + SECOND_NS / 10);
        assertEquals(2, client.sleeps, "it is due, and not taken");
    }

    @Test
    void theClientMaySleepWhenTheWindowIsFull()
    {
        final Pump pump = new Pump(client, new Load(Kind.WINDOW, 8, 100, 0, 0, 100, 0), System.nanoTime(), 0);

        pump.doWork(System.nanoTime());
        pump.doWork(System.nanoTime());
        assertEquals(0, client.sleeps, "there was room");
        pump.doWork(System.nanoTime());

        assertEquals(1, client.sleeps);
    }

    @Test
    void warmingUpDoesNotCountAndHasManyUnderWayAtFirst()
    {
        final long startNs = System.nanoTime();
        final Pump pump = new Pump(client, new Load(Kind.WINDOW, 8, 1, 0, 100, 1, 0), startNs, 0);

        pump.doWork(startNs);
        pump.doWork(startNs);
        assertEquals(100, pump.inFlight());
        client.ackable = 100;
        pump.doWork(startNs + 80 * SECOND_NS);
        assertEquals(0, pump.inFlight());
        client.ackable = 0;
        pump.doWork(startNs + 80 * SECOND_NS);
        pump.doWork(startNs + 80 * SECOND_NS);

        assertEquals(1, pump.inFlight());
        assertEquals(0, pump.result(0, 0).acks());
        assertEquals(0, pump.result(0, 0).latencies().getTotalCount());
    }

    @Test
    void aLaterLoadContinuesTheNumbersAndMeasuresWhenItIsTold()
    {
        client.acked = 7;
        final Pump pump = new Pump(client, Load.closed(8, Load.UNTIL_WARM, 100), System.nanoTime(), 7);
        pump.measureFrom(System.nanoTime());
        pump.doWork(System.nanoTime());
        pump.doWork(System.nanoTime());
        assertEquals(7, client.taken.element());
        assertEquals(100, pump.inFlight());

        pump.narrow(System.nanoTime());
        client.ackable = 100;
        pump.doWork(System.nanoTime());
        assertEquals(100, pump.result(0, 0).acks());
        pump.measureFrom(System.nanoTime());
        client.ackable = 1;
        pump.doWork(System.nanoTime());

        assertEquals(108, pump.acks());
        assertEquals(0, pump.inFlight());
        assertEquals(1, pump.result(0, 0).acks());
        assertEquals(1, pump.result(0, 0).latencies().getTotalCount());
        assertEquals(4, pump.result(0, 0).rateSpread(), "all acknowledgements are in one quarter");
    }

    @Test
    void anAckThatComesTwiceIsAFault()
    {
        final Pump pump = new Pump(client, new Load(Kind.WINDOW, 8, 2, 0, 0, 100, 0), System.nanoTime(), 0);
        client.ackable = 1;
        pump.doWork(System.nanoTime());

        assertThrows(IllegalStateException.class, () -> pump.onAck(0));
        assertThrows(IllegalStateException.class, () -> pump.onAck(2));
    }

    @Test
    void recoveryIsTheFirstThatWasOfferedAfterTheKill()
    {
        final long startNs = System.nanoTime() - SECOND_NS;
        final Pump pump = new Pump(client, new Load(Kind.FAIL_OVER, 8, 100, 10, 0, 100, 0), startNs, 0);
        pump.doWork(startNs);
        pump.onLeaderKilled(startNs + SECOND_NS / 4);

        client.ackable = 1;
        pump.doWork(startNs + SECOND_NS / 5);
        assertEquals(0, pump.recoveredNs(), "it was offered before");
        client.ackable = 100;
        pump.doWork(startNs + SECOND_NS / 2);

        assertTrue(pump.recoveredNs() >= SECOND_NS * 3 / 4, "acknowledged a second after the start at the earliest");
    }

    /** Takes commands, and acknowledges as many as it is told to. */
    private static final class Memory implements Client
    {
        private final Queue<Long> taken = new ArrayDeque<>();
        private DirectBuffer last;
        private int ackable;
        private int acked;
        private int sleeps;
        private boolean isFull;

        @Override
        public boolean offer(final long number, final DirectBuffer command, final int length)
        {
            assertEquals(number, command.getLong(0));
            last = command;
            return !isFull && taken.add(number);
        }

        @Override
        public int poll(final Acks acks)
        {
            int count = 0;
            for (final long number : taken)
            {
                if (number >= acked && ackable > 0)
                {
                    acks.onAck(number);
                    acked++;
                    ackable--;
                    count++;
                }
            }
            return count;
        }

        @Override
        public boolean awaitAck(final long atMostNs)
        {
            sleeps++;
            return false;
        }

        @Override
        public void close()
        {
            taken.clear();
        }
    }
}
