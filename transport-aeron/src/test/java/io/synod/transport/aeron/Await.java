// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

import static org.junit.jupiter.api.Assertions.fail;

/** Waits for what has to become true by running what makes it true. */
final class Await
{
    private static final long DEADLINE_NS = TimeUnit.SECONDS.toNanos(20);

    private Await()
    {
    }

    /** Returns a duty cycle that leaves the processor to others, for waits on a real timer. */
    static Runnable idling(final Runnable dutyCycle)
    {
        final IdleStrategy idle = new SleepingMillisIdleStrategy(1);
        return () ->
        {
            dutyCycle.run();
            idle.idle();
        };
    }

    static void until(final String what, final Runnable dutyCycle, final BooleanSupplier condition)
    {
        final long startNs = System.nanoTime();
        while (!condition.getAsBoolean())
        {
            if (System.nanoTime() - startNs > DEADLINE_NS)
            {
                fail("after " + TimeUnit.NANOSECONDS.toSeconds(DEADLINE_NS) + " s still not: " + what);
            }
            dutyCycle.run();
        }
    }
}
