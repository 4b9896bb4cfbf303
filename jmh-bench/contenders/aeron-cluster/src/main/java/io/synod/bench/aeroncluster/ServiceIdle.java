// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.aeroncluster;

import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.YieldingIdleStrategy;

/**
 * Yields on the leader, whose service responds to the client. Backs off on a follower, whose service no client waits
 * for, because there are fewer cores than threads.
 */
record ServiceIdle(EchoService service, IdleStrategy follower) implements IdleStrategy
{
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
