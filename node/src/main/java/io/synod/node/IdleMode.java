// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.BusySpinIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.YieldingIdleStrategy;

import io.synod.client.aeron.PollingThreads;

/** How a thread waits while it has no work. */
public enum IdleMode
{
    /**
     * Looks for work a few times more, and then sleeps until there is some, or for up to a millisecond where nobody
     * would wake the thread. Uses next to no processor time when idle.
     */
    BACKOFF
    {
        @Override
        public IdleStrategy newStrategy()
        {
            return new BackoffIdleStrategy(SPINS, YIELDS, MIN_PARK_NS, MAX_PARK_NS);
        }
    },

    /** Yields the processor to other threads, but never sleeps: for steady load on few cores. */
    YIELD
    {
        @Override
        public IdleStrategy newStrategy()
        {
            return new YieldingIdleStrategy();
        }
    },

    /** Spins without a pause: the lowest latency, if each thread has a core of its own. */
    SPIN
    {
        @Override
        public IdleStrategy newStrategy()
        {
            return new BusySpinIdleStrategy();
        }
    };

    private static final int SPINS = 20;
    private static final int YIELDS = 50;
    private static final long MIN_PARK_NS = 1_000;
    private static final long MAX_PARK_NS = 1_000_000;

    /**
     * Makes a strategy for one thread.
     *
     * @return a new one for each call, as strategies have state.
     */
    public abstract IdleStrategy newStrategy();

    /** Makes a strategy for a thread that waits for answers. */
    IdleStrategy newStrategy(final PollingThreads threads)
    {
        final IdleStrategy woken = this == BACKOFF ? threads.newIdleStrategy() : null;
        return woken == null ? newStrategy() : woken;
    }
}
