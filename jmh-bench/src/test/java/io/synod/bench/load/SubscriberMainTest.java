// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.load;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.synod.bench.system.Client;
import io.synod.bench.system.ClusterSetup;
import io.synod.bench.system.Contender;
import io.synod.bench.system.Member;
import io.synod.bench.system.Subscribers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class SubscriberMainTest
{
    private static final long HOUR_NS = TimeUnit.HOURS.toNanos(1);

    private final long startNs = System.nanoTime();
    private final Script system = new Script();
    private final SubscriberMain process = new SubscriberMain(system, null, 0);

    /** A system whose subscribers get what the test delivers, and at each poll the next of {@link #queued}. */
    private static final class Script implements Contender, Subscribers
    {
        private final Queue<Long> queued = new ArrayDeque<>();
        private List<? extends Handler> handlers;
        private boolean isClosed;

        @Override
        public Subscribers subscribe(
            final ClusterSetup setup, final int processId, final long firstNumber, final List<? extends Handler> all)
        {
            handlers = all;
            return this;
        }

        void deliver(final long number, final long dueNs)
        {
            handlers.forEach(each -> each.onCommand(number, dueNs));
        }

        @Override
        public void poll()
        {
            deliver(queued.remove(), System.nanoTime());
        }

        @Override
        public void close()
        {
            isClosed = true;
        }

        @Override
        public String name()
        {
            return "script";
        }

        @Override
        public String settings(final ClusterSetup setup)
        {
            return "";
        }

        @Override
        public Member startMember(final ClusterSetup setup, final int memberId)
        {
            throw new UnsupportedOperationException();
        }

        @Override
        public Client connect(final ClusterSetup setup)
        {
            throw new UnsupportedOperationException();
        }
    }

    @Test
    void eachMeasuredCommandIsTimedOnceFromWhenItWasDue() throws Exception
    {
        process.respond("SUBSCRIBE 10 3");
        system.deliver(10, startNs);
        process.respond("BEGIN " + (startNs - HOUR_NS));
        system.deliver(11, startNs - 2 * HOUR_NS);
        LongStream.range(12, 19).forEach(number -> system.deliver(number, startNs - HOUR_NS));

        assertEquals("5", process.respond("END " + (startNs - HOUR_NS + 5)));
        final Histogram delaysNs = Histograms.parse(process.respond("FINISH 19"));

        assertEquals(7, delaysNs.getTotalCount());
        assertTrue(delaysNs.getValueAtPercentile(0) > 0.99 * HOUR_NS);
        assertTrue(system.isClosed);
    }

    @Test
    void subscribersThatKeepUpMustGetTheLastCommandsToo() throws Exception
    {
        process.respond("SUBSCRIBE 0 2");
        system.queued.addAll(List.of(0L, 1L, 2L));

        process.respond("END " + startNs);
        process.respond("FINISH 3");

        assertEquals(List.of(), List.copyOf(system.queued));
    }

    @Test
    void theSlowestSubscriberDecidesWhetherTheyFallBehind() throws Exception
    {
        process.respond("SUBSCRIBE 0 2");
        process.respond("BEGIN " + startNs);
        system.deliver(0, startNs);
        system.handlers.get(0).onCommand(1, startNs + HOUR_NS);

        assertEquals(Long.toString(HOUR_NS), process.respond("END " + (startNs + HOUR_NS)));
        assertTrue(system.isClosed);
        assertEquals(1, Histograms.parse(process.respond("FINISH 2")).getTotalCount());
    }

    @ParameterizedTest
    @CsvSource({"2, 0", "0, 0", "2, 1", "0, 1"})
    void aSkippedOrRepeatedCommandFailsTheRunEvenIfTheSubscribersFallBehind(final long second, final int lagHours)
        throws Exception
    {
        process.respond("SUBSCRIBE 0 2");
        system.deliver(0, startNs);
        system.handlers.get(0).onCommand(1, startNs);
        system.handlers.get(1).onCommand(second, startNs);
        process.respond("END " + (startNs + lagHours * HOUR_NS));

        assertEquals("a subscriber got command " + second + " instead of 1",
            assertThrows(RunFailure.class, () -> process.respond("FINISH 2")).getMessage());
    }

    @Test
    void aReplayChecksTheOrderToo() throws Exception
    {
        system.queued.addAll(List.of(5L, 6L, 7L, 5L, 7L));

        assertTrue(Long.parseLong(process.respond("REPLAY 5 8")) >= 0);
        assertThrows(RunFailure.class, () -> process.respond("REPLAY 5 8"));
    }
}
