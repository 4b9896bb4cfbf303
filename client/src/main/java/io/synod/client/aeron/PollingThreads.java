// SPDX-License-Identifier: Apache-2.0
package io.synod.client.aeron;

import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;

import io.synod.transport.aeron.DriverMode;
import io.synod.transport.aeron.NapIdleStrategy;
import io.synod.transport.aeron.Sleeper;
import io.synod.transport.aeron.Sleepers;
import io.synod.transport.aeron.TransportConfig;
import io.synod.transport.aeron.TransportDriver;

/**
 * Coordinates wake-ups between the threads that poll connections continuously and the media driver's thread.
 *
 * @param pollers      the polling threads, which take turns watching the sockets of the media driver.
 * @param driverThread null if the polling threads take turns running the driver, or if it has dedicated threads.
 */
public record PollingThreads(Sleepers pollers, Sleeper driverThread, boolean mayPollersSleep)
{
    /** The longest sleep. It is short, because nothing wakes a thread when a retry is due. */
    private static final long MAX_NAP_NS = 4_000_000L;

    /** Creates an idle strategy for a blocking call that polls its own connection. It parks for up to a millisecond. */
    public static IdleStrategy newBlockingIdleStrategy()
    {
        return new BackoffIdleStrategy(0, 1, 1_000, 1_000_000);
    }

    public static PollingThreads ofClient(final TransportConfig config)
    {
        return new PollingThreads(new Sleepers(), null, config.driverMode() == DriverMode.INVOKER);
    }

    /** Creates the instance for a process whose clients use a node's media driver. */
    public static PollingThreads ofNode(final TransportDriver driver)
    {
        final boolean isWoken = driver.sleeper() != null;
        return new PollingThreads(isWoken ? driver.localClients() : new Sleepers(), driver.sleeper(), isWoken);
    }

    /**
     * Creates an idle strategy for a thread that polls one connection continuously.
     *
     * @return a strategy that sleeps until the connection has work; null if nothing would wake the thread, because the
     *     media driver has dedicated threads or runs in another process.
     */
    public IdleStrategy newIdleStrategy()
    {
        return mayPollersSleep ? new NapIdleStrategy(pollers.add(), MAX_NAP_NS) : null;
    }

    /**
     * Registers a listener that is called when a connection may have work. Use this for a thread that does other work
     * besides polling.
     *
     * @param listener must neither block nor throw.
     * @return false if it would never be called, because the media driver has dedicated threads or runs elsewhere.
     */
    public boolean addListener(final Runnable listener)
    {
        final boolean isNotified = mayPollersSleep && driverThread != null;
        if (isNotified)
        {
            pollers.addListener(listener);
        }
        return isNotified;
    }

    public void removeListener(final Runnable listener)
    {
        pollers.removeListener(listener);
    }

    /** Sets the driver that the polling threads run; null for none. */
    void onDriver(final TransportDriver driver)
    {
        pollers.listen(driver == null ? null : driver.sleeper());
    }

    /** Wakes the driver's thread, because a request is waiting to be sent or to be read by the local member. */
    void onRequest()
    {
        if (driverThread != null)
        {
            driverThread.wake();
        }
    }
}
