// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.util.concurrent.atomic.AtomicBoolean;

import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Expect;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.ZZ_Result;

/** How a caller wakes the client's I/O thread. It is in the transport's package so that it can observe the wake-up. */
final class SleeperHandOvers
{
    private SleeperHandOvers()
    {
    }

    /** The result is whether the thread saw the work in its last check, and whether it was woken. */
    @JCStressTest
    @Outcome(id = "false, false", expect = Expect.FORBIDDEN, desc = "it sleeps although it has work")
    @Outcome(expect = Expect.ACCEPTABLE, desc = "it finds the work")
    @State
    public static class WakeAgainstSleep
    {
        private final AtomicBoolean hasWork = new AtomicBoolean();
        private boolean isWoken;
        private final Sleeper sleeper = new Sleeper()
        {
            @Override
            void unpark(final Thread sleeping)
            {
                isWoken = true;
            }
        };

        @Actor
        public void ioThread(final ZZ_Result result)
        {
            sleeper.prepare();
            result.r1 = hasWork.getAcquire();
        }

        @Actor
        public void caller(final ZZ_Result result)
        {
            hasWork.setRelease(true);
            sleeper.wake();
            result.r2 = isWoken;
        }
    }
}
