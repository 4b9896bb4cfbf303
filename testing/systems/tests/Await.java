// SPDX-License-Identifier: Apache-2.0
package bank;

import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

import static org.junit.jupiter.api.Assertions.assertTrue;

final class Await
{
    private Await()
    {
    }

    static void until(final String what, final Callable<Boolean> condition) throws Exception
    {
        final IdleStrategy idle = new SleepingMillisIdleStrategy(100);
        final long startNs = System.nanoTime();
        while (!condition.call())
        {
            assertTrue(System.nanoTime() - startNs < TimeUnit.SECONDS.toNanos(90), "timed out: " + what);
            idle.idle();
        }
    }
}
