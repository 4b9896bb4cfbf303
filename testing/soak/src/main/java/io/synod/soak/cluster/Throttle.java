// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.cluster;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;

import io.synod.testkit.JavaProcess;

/**
 * Starves members of CPU as a container's quota does: each process is stopped for most of the time. It uses signals,
 * which need no privileges and leave nothing behind.
 */
public final class Throttle
{
    private static final int LEAST_RUN_MS = 40;
    private static final int LEAST_STOP_MS = 200;
    /** Each period is up to this many times its least length. */
    private static final int SPREAD = 4;

    private Throttle()
    {
    }

    /** Lets each member run for about a sixth of the time, independently of the others. */
    public static void starve(final List<Member> members, final Duration duration, final Random seeds)
        throws InterruptedException
    {
        // The number of draws depends on the timing, and must not change the later choices of the run.
        final Random random = new Random(seeds.nextLong());
        final long startNs = System.nanoTime();
        final long[] switchMs = new long[members.size()];
        try
        {
            for (long nowMs = 0; nowMs < duration.toMillis(); nowMs = (System.nanoTime() - startNs) / 1_000_000)
            {
                for (int i = 0; i < members.size(); i++)
                {
                    if (nowMs >= switchMs[i])
                    {
                        final int leastMs = toggle(members.get(i).process()) ? LEAST_RUN_MS : LEAST_STOP_MS;
                        switchMs[i] = nowMs + random.nextInt(leastMs, SPREAD * leastMs);
                    }
                }
                TimeUnit.MILLISECONDS.sleep(5);
            }
        }
        finally
        {
            members.stream().map(Member::process).filter(JavaProcess::isPaused).forEach(JavaProcess::resume);
        }
    }

    /** Returns whether the process now runs. */
    private static boolean toggle(final JavaProcess process)
    {
        if (process.isPaused())
        {
            process.resume();
        }
        else
        {
            process.pause();
        }
        return !process.isPaused();
    }
}
