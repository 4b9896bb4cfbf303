// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import org.agrona.concurrent.AgentTerminationException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.transport.driver.RunningClock;

import static io.synod.transport.aeron.TransportConfigs.withExternalDriver;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A driver and its clients after a pause of their process, and without the wall clock. */
@Tag("slow")
class ClocksTest
{
    private static final long HOUR_NS = TimeUnit.HOURS.toNanos(1);

    /** Added to the system's clock: that goes on while a process is stopped. */
    private final AtomicLong pausedNs = new AtomicLong();

    private long nanoTime()
    {
        return System.nanoTime() + pausedNs.get();
    }

    private TransportDriver launch(final TransportConfig config)
    {
        return TransportDriver.launch(config, this::nanoTime, error -> {});
    }

    private static void workFor(final long durationMs, final TransportDriver... drivers)
    {
        final long startNs = System.nanoTime();
        Await.until("time goes by", Await.idling(() ->
        {
            for (final TransportDriver driver : drivers)
            {
                driver.doWork();
            }
        }), () -> System.nanoTime() - startNs >= TimeUnit.MILLISECONDS.toNanos(durationMs));
    }

    @Test
    void aDriverAndItsClientsGoOnAfterAPauseOfAnHour()
    {
        try (TransportDriver driver = launch(TransportConfig.defaults());
            TransportDriver client = launch(withExternalDriver(TransportConfig.defaults(), driver.directory())))
        {
            // Twice the second after which Aeron looks for the dead.
            for (int i = 0; i < 2; i++)
            {
                workFor(1_200, driver, client);
                pausedNs.addAndGet(HOUR_NS);
            }
            workFor(2_200, client, driver);
        }
    }

    @Test
    void aClientThatAloneStoodStillForMoreThanAMinuteIsToldSo()
    {
        final AtomicLong clientPausedNs = new AtomicLong();
        try (TransportDriver driver = launch(TransportConfig.defaults());
            TransportDriver client = TransportDriver.launch(
                withExternalDriver(TransportConfig.defaults(), driver.directory()),
                () -> System.nanoTime() + clientPausedNs.get(), error -> {}))
        {
            assertTrue(client.aeron().asyncAddSubscription("aeron:ipc", 1) != 0);
            workFor(1_200, driver, client);
            // Its driver works on, each time after a second that was no pause.
            for (int i = 0; i < 70; i++)
            {
                pausedNs.addAndGet(RunningClock.MAX_GAP_NS);
                driver.doWork();
            }
            clientPausedNs.addAndGet(HOUR_NS);
            assertThrows(AgentTerminationException.class, client::doWork);
        }
    }

    @Test
    void timeGoesOnByTheDurationInWhichTheProcessRan()
    {
        final AtomicLong sourceNs = new AtomicLong(-5);
        final RunningClock clock = new RunningClock(sourceNs::get, 1_000);
        assertEquals(-5, clock.nanoTime());
        assertEquals(1_000, clock.time());
        for (int i = 0; i < 28; i++)
        {
            sourceNs.addAndGet(TimeUnit.MILLISECONDS.toNanos(250));
            clock.nanoTime();
        }
        assertEquals(8_000, clock.time());
        sourceNs.addAndGet(RunningClock.MAX_GAP_NS);
        assertEquals(9_000, clock.time());
        sourceNs.addAndGet(HOUR_NS);
        assertEquals(10_000, clock.time());
        sourceNs.addAndGet(3);
        assertEquals(-5 + TimeUnit.SECONDS.toNanos(9) + 3, clock.nanoTime());
    }

    /** Others that read the clock at the same time, before and after the pause, see no time go back. */
    @Test
    void timeNeverGoesBackForAnyThread() throws InterruptedException
    {
        final RunningClock clock = new RunningClock(this::nanoTime, 0);
        final boolean[] isRight = new boolean[3];
        final Thread[] readers = new Thread[isRight.length];
        for (int i = 0; i < readers.length; i++)
        {
            final int index = i;
            readers[i] = new Thread(() -> isRight[index] = isSteady(clock));
            readers[i].start();
        }
        for (final Thread reader : readers)
        {
            while (reader.isAlive())
            {
                pausedNs.addAndGet(HOUR_NS);
                reader.join(1);
            }
        }
        for (final boolean right : isRight)
        {
            assertTrue(right);
        }
    }

    private static boolean isSteady(final RunningClock clock)
    {
        long lastNs = clock.nanoTime();
        for (int i = 0; i < 1_000_000; i++)
        {
            final long nowNs = clock.nanoTime();
            // While this thread is stalled, the others may count a second for each of hundreds of pauses.
            if (nowNs - lastNs < 0 || nowNs - lastNs >= HOUR_NS)
            {
                return false;
            }
            lastNs = nowNs;
        }
        return true;
    }
}
