// SPDX-License-Identifier: Apache-2.0
package io.synod.handle;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Who closes all waits for what others are closing, and never for itself. */
@Timeout(value = 1, threadMode = Timeout.ThreadMode.SEPARATE_THREAD, unit = TimeUnit.MINUTES)
final class OpenHandlesTest
{
    private static final long LONG_NS = TimeUnit.MINUTES.toNanos(2);

    /** One that lets go when it is told to, and not when it is closed. */
    private static final class Line implements Handle
    {
        private volatile Thread handling;
        private final CountDownLatch closed = new CountDownLatch(1);

        @Override
        public boolean isHandling()
        {
            return handling == Thread.currentThread();
        }

        @Override
        public void close()
        {
            closed.countDown();
        }
    }

    private final Line line = new Line();

    private OpenHandles opened(final long deadlineNs)
    {
        final OpenHandles opened = new OpenHandles(deadlineNs);
        opened.add(line);
        return opened;
    }

    @Test
    void whatAnotherThreadClosesIsWaitedFor() throws InterruptedException
    {
        final OpenHandles opened = opened(LONG_NS);
        final Thread closer = new Thread(opened::closeAll, "closer");
        closer.start();
        line.closed.await();
        closer.join(100);
        assertTrue(closer.isAlive(), "it has not let go");

        opened.remove(line);
        closer.join();
    }

    @Test
    void aHandlerDoesNotWaitForItself()
    {
        final OpenHandles opened = opened(LONG_NS);
        line.handling = Thread.currentThread();
        assertTrue(opened.isHandling());

        opened.closeAll();

        assertEquals(0, line.closed.getCount());
    }

    @Test
    void aHandlerWaitsForTheOthers() throws InterruptedException
    {
        final OpenHandles opened = opened(LONG_NS);
        final Line other = new Line();
        opened.add(other);
        final Thread closer = new Thread(() ->
        {
            line.handling = Thread.currentThread();
            opened.closeAll();
        }, "closer");
        closer.start();
        other.closed.await();
        closer.join(100);
        assertTrue(closer.isAlive(), "the other has not let go");

        opened.remove(other);
        closer.join();
    }

    @Test
    void whatNeverLetsGoIsNotWaitedForForEver()
    {
        final OpenHandles opened = opened(1_000_000L);

        opened.closeAll();

        assertEquals(0, line.closed.getCount());
        assertFalse(opened.isHandling());
    }
}
