// SPDX-License-Identifier: Apache-2.0
package io.synod.client.aeron;

import org.agrona.concurrent.IdleStrategy;

import io.synod.transport.aeron.DriverMode;
import io.synod.transport.aeron.NapIdleStrategy;
import io.synod.transport.aeron.Sleeper;
import io.synod.transport.aeron.Sleepers;
import io.synod.transport.aeron.TransportConfig;
import io.synod.transport.aeron.TransportDriver;

/** The threads that poll connections all the time, and the one that runs the media driver: who wakes whom. */
public final class PollingThreads
{
    /** Nobody wakes a thread when it is time to ask again. */
    private static final long MAX_NAP_NS = 4_000_000L;

    /** Those that poll. */
    private final Sleepers pollers;
    /** Null if those that poll run the driver by turns, or if it has threads of its own. */
    private final Sleeper driverThread;
    private final boolean mayPollersSleep;

    private PollingThreads(final Sleepers pollers, final Sleeper driverThread, final boolean mayPollersSleep)
    {
        this.pollers = pollers;
        this.driverThread = driverThread;
        this.mayPollersSleep = mayPollersSleep;
    }

    /**
     * Of a process that has only clients.
     *
     * @return without a thread yet.
     */
    public static PollingThreads ofClient(final TransportConfig config)
    {
        return new PollingThreads(new Sleepers(), null, config.driverMode() == DriverMode.INVOKER);
    }

    /**
     * Of a process that has a node, whose media driver they use.
     *
     * @return without a thread yet.
     */
    public static PollingThreads ofNode(final TransportDriver driver)
    {
        final boolean isWoken = driver.sleeper() != null;
        return new PollingThreads(isWoken ? driver.localClients() : new Sleepers(), driver.sleeper(), isWoken);
    }

    /**
     * Makes a strategy for a thread that polls one connection all the time.
     *
     * @return lets it sleep until there is something for its connection; null if nobody would wake it, because the
     * media driver has threads of its own, or runs in another process.
     */
    public IdleStrategy newIdleStrategy()
    {
        return mayPollersSleep ? new NapIdleStrategy(pollers.add(), MAX_NAP_NS) : null;
    }

    /**
     * Calls a listener when there may be something for a connection that is polled on a thread with other work.
     *
     * @param listener must neither wait nor throw.
     * @return false if it would never be called, because the media driver has threads of its own, or runs elsewhere.
     */
    public boolean tell(final Runnable listener)
    {
        final boolean isTold = mayPollersSleep && driverThread != null;
        if (isTold)
        {
            pollers.tell(listener);
        }
        return isTold;
    }

    /**
     * Removes a listener.
     *
     * @param listener of {@link #tell}.
     */
    public void forget(final Runnable listener)
    {
        pollers.forget(listener);
    }

    /** The threads that take turns at the sockets of the media driver. */
    Sleepers pollers()
    {
        return pollers;
    }

    /** Those that poll run this driver now; null for none. */
    void onDriver(final TransportDriver driver)
    {
        pollers.listen(driver == null ? null : driver.sleeper());
    }

    /** A request waits in memory to be sent, or taken by the own member. */
    void onRequest()
    {
        if (driverThread != null)
        {
            driverThread.wake();
        }
    }

    /** There are answers, perhaps for another connection than the one that was polled. */
    void onReplies()
    {
        pollers.wakeAll();
    }
}
