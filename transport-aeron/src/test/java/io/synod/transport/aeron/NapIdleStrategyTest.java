// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTimeout;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class NapIdleStrategyTest
{
    private static final long MAX_NS = TimeUnit.MILLISECONDS.toNanos(3);

    private final Counting sleeper = new Counting();

    /** The clock advances by this much each time that it is read. */
    private long stepNs;
    private long nowNs;
    private final NapIdleStrategy strategy = new NapIdleStrategy(sleeper, MAX_NS, () -> nowNs += stepNs, 2);

    /** Counts sleeps instead of sleeping. */
    private static final class Counting extends Sleeper
    {
        private int sleeps;
        private long lastNs;
        private int roused;

        @Override
        public void sleep(final long mostNs)
        {
            sleeps++;
            lastNs = mostNs;
        }

        @Override
        void unpark(final Thread sleeping)
        {
            roused++;
        }
    }

    private void idleUntilAnnounced()
    {
        while (!sleeper.isPrepared())
        {
            strategy.idle(0);
        }
    }

    @Test
    void looksOnceMoreBetweenAnnouncingASleepAndSleeping()
    {
        idleUntilAnnounced();
        assertEquals(0, sleeper.sleeps);

        strategy.idle(0);
        assertEquals(1, sleeper.sleeps);
    }

    @Test
    void withFewCoresDoesNotYieldWhileStepsCarryBatches()
    {
        assertEquals(0, yieldsAfterStepsOf(2 * NapIdleStrategy.BATCH_WORK, 2));
        assertTrue(yieldsAfterStepsOf(NapIdleStrategy.BATCH_WORK / 2, 2) > 0);
        assertTrue(yieldsAfterStepsOf(2 * NapIdleStrategy.BATCH_WORK, 8) > 0);
    }

    private static int yieldsAfterStepsOf(final int workCount, final int processors)
    {
        final Counting counting = new Counting();
        final NapIdleStrategy idling = new NapIdleStrategy(counting, MAX_NS, () -> 0, processors);
        for (int step = 0; step < 100; step++)
        {
            idling.idle(workCount);
        }
        int yields = 0;
        for (idling.idle(0); !counting.isPrepared(); idling.idle(0))
        {
            yields++;
        }
        return yields;
    }

    @Test
    void repeatsTheDriversCycleOnlyForAWakeUpOrADatagram() throws IOException
    {
        try (SocketSleeper sockets = new SocketSleeper();
            DatagramChannel socket = DatagramChannel.open())
        {
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)).configureBlocking(false);
            sockets.register(socket);
            final NapIdleStrategy polling = new NapIdleStrategy(sockets, MAX_NS, () -> 0, 2);

            sockets.wake();
            polling.idle(0);
            assertFalse(sockets.isPrepared());
            polling.idle(0);
            assertTrue(sockets.isPrepared());

            socket.send(ByteBuffer.allocate(1), socket.getLocalAddress());
            sockets.sleep(TimeUnit.SECONDS.toNanos(10));
            polling.idle(1);
            polling.idle(0);
            assertFalse(sockets.isPrepared());
        }
    }

    @Test
    void aDriversThreadLooksOnceMoreOnlyIfItWasWokenSinceItsLastStep()
    {
        try (SocketSleeper sockets = new SocketSleeper())
        {
            final NapIdleStrategy quiet = new NapIdleStrategy(sockets, MAX_NS, () -> nowNs, 2)
                .resting(TimeUnit.MINUTES.toNanos(1), workCount -> false);
            quiet.idle(0);
            nowNs += TimeUnit.MINUTES.toNanos(1);

            quiet.idle(1);
            CompletableFuture.runAsync(sockets::wake).join();
            assertTimeout(Duration.ofSeconds(20), () -> quiet.idle(0), "the wake-up was lost");

            sockets.wake();
            quiet.idle(1);
            final AtomicBoolean isWoken = new AtomicBoolean();
            CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS).execute(() ->
            {
                isWoken.set(true);
                sockets.wake();
            });
            quiet.idle(0);
            assertTrue(isWoken.get(), "it has returned for another step, and not slept");
        }
    }

    @Test
    void workKeepsItAwake()
    {
        idleUntilAnnounced();
        strategy.idle(1);

        assertFalse(sleeper.isPrepared());
        strategy.idle(0);
        assertEquals(0, sleeper.sleeps);
    }

    @Test
    void sleepsInsteadOfYieldingForAWhileAfterASlowYield()
    {
        stepNs = TimeUnit.MILLISECONDS.toNanos(3);
        strategy.idle(0);
        stepNs = 0;
        strategy.idle(1);
        waitShortly();
        strategy.idle(0);
        assertTrue(sleeper.isPrepared());

        nowNs += TimeUnit.MILLISECONDS.toNanos(50);
        strategy.idle(1);
        waitShortly();
        strategy.idle(0);
        strategy.idle(0);
        assertFalse(sleeper.isPrepared());
    }

    /** Waits for work that arrives after a time, and returns whether the thread has polled for it. */
    private boolean pollsDuring(final long waitNs)
    {
        strategy.idle(0);
        final boolean hasPolled = !sleeper.isPrepared();
        nowNs += waitNs;
        strategy.idle(0);
        strategy.idle(1);
        return hasPolled;
    }

    @Test
    void pollsOnlyWhileItsRecentWaitsWereShort()
    {
        strategy.idle(0);
        nowNs += NapIdleStrategy.LONG_WAIT_NS;
        strategy.idle(1);
        assertTrue(pollsDuring(NapIdleStrategy.LONG_WAIT_NS - 1), "a long step of work is no wait");
        assertTrue(pollsDuring(NapIdleStrategy.LONG_WAIT_NS));
        for (int waits = 1; waits <= 2 * NapIdleStrategy.SHORT_WAITS; waits++)
        {
            assertFalse(pollsDuring(waits == NapIdleStrategy.SHORT_WAITS ? NapIdleStrategy.LONG_WAIT_NS : 1));
        }
        assertTrue(pollsDuring(1));
    }

    private void waitShortly()
    {
        for (int waits = 0; waits < NapIdleStrategy.SHORT_WAITS; waits++)
        {
            pollsDuring(0);
        }
    }

    @Test
    void sleepsLongerAfterASilence()
    {
        idleUntilAnnounced();
        for (final int ms : new int[]{1, 2, 3, 3})
        {
            strategy.idle(0);
            assertEquals(TimeUnit.MILLISECONDS.toNanos(ms), sleeper.lastNs);
        }
        strategy.idle(1);
        idleUntilAnnounced();
        strategy.idle(0);
        assertEquals(TimeUnit.MILLISECONDS.toNanos(1), sleeper.lastNs);
    }

    @Test
    void wakesRarelyBetweenRareCommands()
    {
        strategy.resting(TimeUnit.MILLISECONDS.toNanos(100), workCount -> workCount > 0);
        strategy.idle(1);
        idleUntilAnnounced();
        while (nowNs < TimeUnit.MILLISECONDS.toNanos(200))
        {
            strategy.idle(0);
            assertTrue(sleeper.lastNs <= Math.max(MAX_NS, nowNs), "a deadline is at most doubled");
            nowNs += sleeper.lastNs;
        }
        assertTrue(sleeper.sleeps < 10, sleeper.sleeps + " sleeps");
    }

    @Test
    void restsWhileItHasOnlyRoutineWork()
    {
        final long restNs = TimeUnit.MILLISECONDS.toNanos(50);
        strategy.resting(restNs, workCount -> workCount > 1);
        strategy.idle(0);
        nowNs += TimeUnit.MILLISECONDS.toNanos(250);
        strategy.idle(1);
        waitShortly();

        strategy.idle(1);
        strategy.idle(0);
        assertTrue(sleeper.isPrepared(), "it does not poll");
        strategy.idle(0);
        assertEquals(restNs, sleeper.lastNs);

        strategy.idle(2);
        strategy.idle(0);
        assertFalse(sleeper.isPrepared(), "it polls again");
        idleUntilAnnounced();
        strategy.idle(0);
        assertEquals(TimeUnit.MILLISECONDS.toNanos(1), sleeper.lastNs);
    }

    @Test
    void wakesNoThreadThatIsAwakeNorItself() throws InterruptedException
    {
        final Thread other = new Thread(strategy::wake);
        idleUntilAnnounced();
        strategy.wake();
        assertEquals(0, sleeper.roused);
        assertFalse(sleeper.isPrepared());

        idleUntilAnnounced();
        other.start();
        other.join();
        assertEquals(1, sleeper.roused);
        assertTrue(sleeper.isPrepared());
    }
}
