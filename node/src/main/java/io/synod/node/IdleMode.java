// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.BusySpinIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.YieldingIdleStrategy;


/** How a thread waits while it has no work. */
public enum IdleMode
{
    /**
     * Polls a few more times, and then sleeps until work arrives, or for up to a millisecond if nothing can wake the
     * thread. Uses almost no CPU when idle.
     */
    BACKOFF
    {
        @Override
        public IdleStrategy newStrategy()
        {
            return new BackoffIdleStrategy(SPINS, YIELDS, MIN_PARK_NS, MAX_PARK_NS);
        }
    },

    /** Yields the CPU to other threads, but never sleeps. Suits steady load on few cores. */
    YIELD
    {
        @Override
        public IdleStrategy newStrategy()
        {
            return new YieldingIdleStrategy();
        }
    },

    /** Busy-spins. This has the lowest latency, provided that each thread has a dedicated core. */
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

    /** Creates an idle strategy for one thread. Strategies are stateful, so each call returns a new one. */
    public abstract IdleStrategy newStrategy();
}
