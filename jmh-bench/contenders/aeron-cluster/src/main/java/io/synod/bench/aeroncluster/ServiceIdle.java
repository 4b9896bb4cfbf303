// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.aeroncluster;

import org.agrona.concurrent.IdleStrategy;

import io.synod.bench.system.RestingIdle;

/**
 * The idle strategy of the service's thread. On the leader it yields, because the service there responds to the client.
 * On a follower no client is waiting, so it backs off to leave the few cores to other threads.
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
            RestingIdle.YIELDING.idle();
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
