// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.aeroncluster;

import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.YieldingIdleStrategy;

/**
 * Yields on the leader, whose service responds to the client. Backs off on a follower, whose service no client waits
 * for, because there are fewer cores than threads.
 */
final class ServiceIdle implements IdleStrategy
{
    private static final long MIN_PARK_NS = 1_000;
    private static final long MAX_PARK_NS = 100_000;

    private final EchoService service;
    private final IdleStrategy follower = new BackoffIdleStrategy(10, 20, MIN_PARK_NS, MAX_PARK_NS);

    ServiceIdle(final EchoService service)
    {
        this.service = service;
    }

    @Override
    public void idle(final int workCount)
    {
        if (workCount > 0)
        {
            reset();
        }
        else
        {
            idle();
        }
    }

    @Override
    public void idle()
    {
        if (service.isLeader())
        {
            YieldingIdleStrategy.INSTANCE.idle();
        }
        else
        {
            follower.idle();
        }
    }

    @Override
    public void reset()
    {
        follower.reset();
    }
}
