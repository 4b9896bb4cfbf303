// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;

import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;
import org.agrona.concurrent.YieldingIdleStrategy;

import io.synod.annotation.Internal;

/**
 * An idle strategy that yields and polls a few times when there is no work, and then sleeps until it is woken. With
 * more threads than cores, polling for longer would take the CPU from the threads that produce the work. Each sleep has
 * a timeout, because some work arrives without a wake-up.
 */
@Internal
public final class NapIdleStrategy implements IdleStrategy
{
    /** A member has four threads. With at least this many cores, each thread can afford to poll for longer. */
    private static final int MANY_PROCESSORS = 4;
    private static final int FEW_YIELDS = 16;
    private static final int MANY_YIELDS = 70;
    /**
     * After a wait this long, the thread sleeps without polling until {@link #SHORT_WAITS} waits in a row were shorter.
     * One command causes fewer short waits than that, so a thread does not poll between commands that are far apart.
     */
    static final long LONG_WAIT_NS = TimeUnit.MILLISECONDS.toNanos(2);
    static final int SHORT_WAITS = 16;
    /**
     * An average work count from which the steps carry batches; a media driver counts bytes. Other threads then have
     * work, and a wake-up serves a whole batch. So with few cores, the thread sleeps without polling.
     */
    static final int BATCH_WORK = 1024;
    /** About how many steps the average covers. */
    private static final int AVERAGED_STEPS = 16;
    private static final long FIRST_SLEEP_NS = TimeUnit.MILLISECONDS.toNanos(1);

    /**
     * After a yield this slow, the thread sleeps instead of yielding for the next {@link #NO_YIELD_NS}. A yield to a
     * thread that never blocks, such as a JIT compiler, lasts a whole time slice even if work arrives. A sleeping
     * thread gets the CPU back as soon as it is woken.
     */
    private static final long SLOW_YIELD_NS = TimeUnit.MILLISECONDS.toNanos(2);
    private static final long NO_YIELD_NS = TimeUnit.MILLISECONDS.toNanos(50);

    /** After this long without activity, a thread no longer polls before it sleeps. */
    private static final long QUIET_NS = TimeUnit.MILLISECONDS.toNanos(250);

    private final boolean hasFewProcessors;
    private final int maxYields;
    private final Sleeper sleeper;
    private final long maxSleepNs;
    private final NanoClock clock;
    private long noYieldUntilNs;
    private int yields;
    private int averageWork;
    private boolean isIdle;
    private long idleSinceNs;
    /** The length of the current wait, without the step that ends it by finding work. */
    private long waitedNs;
    /** How many waits in a row were short, up to {@link #SHORT_WAITS}. */
    private int shortWaits = SHORT_WAITS;
    private long sleepNs;
    private IntPredicate activity = workCount -> true;
    private long restNs;
    private boolean wasActive = true;
    private long activeNs;

    /**
     * Creates a strategy for one thread, which other threads wake through its sleeper. The sleep timeout starts at a
     * millisecond, and doubles up to {@code maxSleepNs}. That limit bounds how late the thread notices a deadline.
     */
    public NapIdleStrategy(final Sleeper sleeper, final long maxSleepNs)
    {
        this(sleeper, maxSleepNs, SystemNanoClock.INSTANCE, Runtime.getRuntime().availableProcessors());
    }

    NapIdleStrategy(final Sleeper sleeper, final long maxSleepNs, final NanoClock clock, final int processors)
    {
        hasFewProcessors = processors < MANY_PROCESSORS;
        maxYields = hasFewProcessors ? FEW_YIELDS : MANY_YIELDS;
        this.clock = clock;
        noYieldUntilNs = clock.nanoTime();
        this.sleeper = sleeper;
        this.maxSleepNs = maxSleepNs;
        sleepNs = Math.min(FIRST_SLEEP_NS, maxSleepNs);
    }

    /**
     * Lets the thread sleep for as long as it has had no activity, up to {@code longestNs}. It thus also rests between
     * rare commands, such as the five ticks a second of a store with leases. Call this before the thread starts.
     *
     * @param isActivity decides from an iteration's work count whether there was activity. It runs on the idling
     *                   thread, and should ignore routine work such as heartbeats.
     */
    public NapIdleStrategy resting(final long longestNs, final IntPredicate isActivity)
    {
        restNs = longestNs;
        activity = isActivity;
        return this;
    }

    @Override
    public void idle(final int workCount)
    {
        wasActive |= activity.test(workCount);
        if (workCount > 0)
        {
            onWork(workCount);
            reset();
            return;
        }
        final long nowNs = clock.nanoTime();
        idleSinceNs = isIdle ? idleSinceNs : nowNs;
        isIdle = true;
        activeNs = wasActive ? nowNs : activeNs;
        wasActive = false;
        final long quietNs = nowNs - activeNs;
        if (sleeper.isPrepared() || !yieldUntilWoken(quietNs, nowNs) && tryAnnounceSleep())
        {
            sleeper.sleep(Math.max(sleepNs, Math.min(restNs, quietNs)));
            sleepNs = Math.min(2 * sleepNs, maxSleepNs);
        }
        waitedNs = clock.nanoTime() - idleSinceNs;
    }

    @Override
    public void idle()
    {
        idle(0);
    }

    private void onWork(final int workCount)
    {
        averageWork += (workCount - averageWork) / AVERAGED_STEPS;
        if (isIdle)
        {
            isIdle = false;
            shortWaits = waitedNs >= LONG_WAIT_NS ? 0 : Math.min(shortWaits + 1, SHORT_WAITS);
        }
    }

    /**
     * Returns true when there may be work, and false if the thread should sleep instead. Asking the sleeper between two
     * yields costs less than a duty cycle, which visits every stream and replica.
     */
    private boolean yieldUntilWoken(final long quietNs, final long nowNs)
    {
        if (quietNs >= QUIET_NS || shortWaits < SHORT_WAITS || (hasFewProcessors && averageWork >= BATCH_WORK))
        {
            return false;
        }
        long startNs = nowNs;
        while (yields < maxYields && startNs - noYieldUntilNs >= 0)
        {
            yields++;
            YieldingIdleStrategy.INSTANCE.idle();
            final long endNs = clock.nanoTime();
            noYieldUntilNs = endNs + (endNs - startNs >= SLOW_YIELD_NS ? NO_YIELD_NS : 0);
            startNs = endNs;
            if (sleeper.pollWakeUp())
            {
                return true;
            }
        }
        return false;
    }

    /** Returns false if the thread must look for work once more, because a wake-up may have come just before. */
    private boolean tryAnnounceSleep()
    {
        sleeper.prepare();
        return !sleeper.takeWakeUp();
    }

    @Override
    public void reset()
    {
        yields = 0;
        sleepNs = Math.min(FIRST_SLEEP_NS, maxSleepNs);
        sleeper.cancel();
        // The next step finds the work of the wake-ups so far.
        sleeper.takeWakeUp();
    }

    /** Wakes the thread. Any other thread may call this, after it has published the work. */
    public void wake()
    {
        sleeper.wake();
    }

    @Override
    public String alias()
    {
        return "nap";
    }
}
