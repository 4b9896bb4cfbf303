// SPDX-License-Identifier: Apache-2.0
package io.synod.process;

import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;

import io.synod.transport.aeron.NapIdleStrategy;
import io.synod.transport.aeron.Sleeper;

/**
 * An idle strategy that uses the configured strategy for {@link #AWAKE_NS} after the last work, and then sleeps until
 * another thread wakes it. Some threads, such as a follower's applier, have little to do. If they kept yielding instead
 * of sleeping, they would delay the busy threads whenever there are more threads than cores.
 */
final class WokenIdleStrategy implements IdleStrategy
{
    /** How long a thread stays awake after its last work: longer than the gap between queries sent one at a time. */
    private static final long AWAKE_NS = 2_000_000L;

    /** Bounds the sleep, because some kinds of work do not wake the thread. */
    static final long MAX_SLEEP_NS = 8_000_000L;

    /** The longest sleep of a thread that has had no work for at least that long. */
    private static final long REST_NS = 100_000_000L;

    private final IdleStrategy awake;
    private final IdleStrategy asleep;
    private boolean isIdle;
    private long sinceNs;

    private WokenIdleStrategy(final IdleStrategy awake, final IdleStrategy asleep)
    {
        this.awake = awake;
        this.asleep = asleep;
    }

    /**
     * Creates a strategy for one thread, which other threads wake through the sleeper. If the configured strategy would
     * sleep anyway, it is not used: the thread sleeps on the sleeper at once.
     */
    static IdleStrategy of(final IdleStrategy configured, final Sleeper sleeper)
    {
        final IdleStrategy asleep = new NapIdleStrategy(sleeper, MAX_SLEEP_NS).resting(REST_NS, count -> count > 0);
        return configured instanceof BackoffIdleStrategy ? asleep : new WokenIdleStrategy(configured, asleep);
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
        final long nowNs = System.nanoTime();
        if (!isIdle)
        {
            isIdle = true;
            sinceNs = nowNs;
        }
        if (nowNs - sinceNs < AWAKE_NS)
        {
            awake.idle();
        }
        else
        {
            asleep.idle();
        }
    }

    @Override
    public void reset()
    {
        isIdle = false;
        awake.reset();
        asleep.idle(1);
    }

    @Override
    public String alias()
    {
        return "woken-" + awake.alias();
    }
}
