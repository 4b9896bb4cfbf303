// SPDX-License-Identifier: Apache-2.0
package io.synod.handle;

import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.Expect;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.II_Result;
import org.openjdk.jcstress.infra.results.ZZ_Result;

/** The parties that drive one connection: the application's threads, the background poller, and a closing thread. */
final class UseLockHandOvers
{
    private UseLockHandOvers()
    {
    }

    /** The application polls while the background poller visits. Each adds 1 to a plain field. */
    @JCStressTest
    @Outcome(id = "1, 0", expect = Expect.ACCEPTABLE, desc = "the visit was refused")
    @Outcome(id = "2, 1", expect = Expect.ACCEPTABLE, desc = "one after the other")
    @Outcome(expect = Expect.FORBIDDEN, desc = "an update was lost, or the visit made the application's poll fail")
    @State
    public static class UseAgainstVisit
    {
        private final UseLock lock = new UseLock();
        private int polls;

        @Actor
        public void application()
        {
            if (lock.tryUse())
            {
                polls++;
                lock.endUse();
            }
        }

        @Actor
        public void backgroundPoller(final II_Result result)
        {
            final boolean isVisiting = lock.tryVisit();
            if (isVisiting)
            {
                polls++;
                lock.endVisit();
            }
            result.r2 = isVisiting ? 1 : 0;
        }

        @Arbiter
        public void count(final II_Result result)
        {
            result.r1 = polls;
        }
    }

    /** The result is whether the poll wrote a field, and what the closing thread then read in it. */
    @JCStressTest
    @Outcome(id = "0, 0", expect = Expect.ACCEPTABLE, desc = "closed before the poll")
    @Outcome(id = "1, 1", expect = Expect.ACCEPTABLE, desc = "closed after the poll")
    @Outcome(expect = Expect.FORBIDDEN, desc = "polled during or after the release, or never released")
    @State
    public static class CloseAgainstUse
    {
        private final UseLock lock = new UseLock();
        private int polls;

        @Actor
        public void application(final II_Result result)
        {
            if (lock.tryUse())
            {
                polls++;
                lock.endUse();
            }
            result.r1 = polls;
        }

        @Actor
        public void closer(final II_Result result)
        {
            result.r2 = lock.close() ? polls : -1;
        }
    }

    /** Two threads poll in turn, and the second one's handler closes the handle. The result is who releases it. */
    @JCStressTest
    @Outcome(id = "false, true", expect = Expect.ACCEPTABLE, desc = "the thread that closed it")
    @Outcome(expect = Expect.FORBIDDEN, desc = "both threads, or neither")
    @State
    public static class HandlerClosesAfterAnotherUse
    {
        private final UseLock lock = new UseLock();

        @Actor
        public void first(final ZZ_Result result)
        {
            result.r1 = lock.tryUse() && lock.endUse();
        }

        @Actor
        @SuppressWarnings("ThreadPriorityCheck")
        public void second(final ZZ_Result result)
        {
            while (!lock.tryUse())
            {
                Thread.yield();
            }
            lock.close();
            result.r2 = lock.endUse();
        }
    }
}
