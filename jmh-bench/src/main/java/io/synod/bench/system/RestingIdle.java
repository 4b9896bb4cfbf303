// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.system;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.YieldingIdleStrategy;

/**
 * An idle strategy for a member that never sleeps otherwise. While another system has its turn, it sleeps, but polls
 * often enough to keep its cluster and its sessions.
 */
public record RestingIdle(IdleStrategy awake) implements IdleStrategy
{
    /** How long a resting member or client sleeps between polls. */
    public static final long NAP_NS = TimeUnit.MILLISECONDS.toNanos(20);
    public static final IdleStrategy YIELDING = new RestingIdle(YieldingIdleStrategy.INSTANCE);

    private static volatile boolean isResting;

    /** Applies to all threads of this process. */
    public static void setResting(final boolean value)
    {
        isResting = value;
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
        if (isResting)
        {
            LockSupport.parkNanos(NAP_NS);
        }
        else
        {
            awake.idle();
        }
    }

    @Override
    public void reset()
    {
        awake.reset();
    }
}
