// SPDX-License-Identifier: Apache-2.0
package io.synod.client.loop;

import java.util.concurrent.atomic.AtomicBoolean;

import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.Expect;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.II_Result;
import org.openjdk.jcstress.infra.results.Z_Result;

/** Records and signals between the application's threads and the loop. */
final class LoopHandOvers
{
    /** Two records of this length fill the smallest ring. */
    private static final int LENGTH = 120;

    private LoopHandOvers()
    {
    }

    private static void add(final RecordRing ring, final int digit)
    {
        final int at = ring.claim(digit, LENGTH);
        ring.claimed().setMemory(at, LENGTH, (byte)digit);
        ring.publish();
    }

    /** Appends the digit of each record to a number, or 9 if the record is damaged. */
    private static int take(final RecordRing ring, final int before)
    {
        int digits = before;
        while (ring.hasNext())
        {
            final boolean isIntact = ring.length() == LENGTH && ring.buffer().getByte(ring.offset()) == ring.type() &&
                ring.buffer().getByte(ring.offset() + LENGTH - 1) == ring.type();
            digits = 10 * digits + (isIntact ? ring.type() : 9);
            ring.next();
            ring.release();
        }
        return digits;
    }

    /** The third record either reuses the space of the first, or makes the ring grow. */
    @JCStressTest
    @Outcome(id = { "12, 1234", "123, 1234", "1234, 1234" }, expect = Expect.ACCEPTABLE, desc = "each once, in order")
    @Outcome(expect = Expect.FORBIDDEN, desc = "a record is lost, repeated, incomplete or out of order")
    @State
    public static class AddAgainstTake
    {
        private final RecordRing ring = new RecordRing();

        public AddAgainstTake()
        {
            add(ring, 1);
            add(ring, 2);
        }

        @Actor
        public void producer()
        {
            add(ring, 3);
            add(ring, 4);
        }

        @Actor
        public void consumer(final II_Result result)
        {
            result.r1 = take(ring, 0);
        }

        @Arbiter
        public void takeRest(final II_Result result)
        {
            result.r2 = take(ring, result.r1);
        }
    }

    @JCStressTest
    @Outcome(id = { "123, 1234", "1234, 1234" }, expect = Expect.ACCEPTABLE, desc = "each record once, in order")
    @Outcome(expect = Expect.FORBIDDEN, desc = "a record was freed before it was read, or is read from the old buffer")
    @State
    public static class TrimAgainstTake
    {
        private final RecordRing ring = new RecordRing();

        public TrimAgainstTake()
        {
            add(ring, 1);
            add(ring, 2);
            add(ring, 3);
            ring.trimIfIdle(0);
        }

        @Actor
        public void producer()
        {
            ring.trimIfIdle(Long.MAX_VALUE);
            add(ring, 4);
        }

        @Actor
        public void consumer(final II_Result result)
        {
            result.r1 = take(ring, 0);
        }

        @Arbiter
        public void takeRest(final II_Result result)
        {
            result.r2 = take(ring, result.r1);
        }
    }

    /** Remembers whether a visit has seen the work. */
    private static final class Observer extends HandleTask
    {
        private final AtomicBoolean hasWork = new AtomicBoolean();
        private boolean hasSeenWork;

        private Observer(final ClientLoop loop)
        {
            super(loop, null);
        }

        @Override
        protected void onTime(final long nowNs)
        {
            throw new UnsupportedOperationException("this task has no connection");
        }

        @Override
        protected int work(final long nowNs)
        {
            hasSeenWork = hasWork.getAcquire();
            return 0;
        }

        @Override
        protected boolean isBusy()
        {
            return false;
        }
    }

    /** A caller adds work while the loop takes an earlier signal. */
    @JCStressTest
    @Outcome(id = "true", expect = Expect.ACCEPTABLE, desc = "this step or the next finds the work")
    @Outcome(expect = Expect.FORBIDDEN, desc = "the work waits for a timer")
    @State
    public static class SignalAgainstStep
    {
        private final Schedule schedule = new Schedule(1, 0);
        private final Observer task = new Observer(null);

        public SignalAgainstStep()
        {
            schedule.signal(task);
        }

        @Actor
        public void loop()
        {
            schedule.takeSignals();
            schedule.visitReady(ready -> ready.work(0));
        }

        @Actor
        public void caller()
        {
            task.hasWork.setRelease(true);
            schedule.signal(task);
        }

        @Arbiter
        public void stepAgain(final Z_Result result)
        {
            loop();
            result.r1 = task.hasSeenWork;
        }
    }

    @JCStressTest
    @Outcome(id = "true", expect = Expect.ACCEPTABLE, desc = "one of the two threads fails the task")
    @Outcome(expect = Expect.FORBIDDEN, desc = "the caller waits for a loop that has ended")
    @State
    public static class SignalAgainstEnd
    {
        private final ClientLoop loop = new FakeTransport().newLoop();
        private final Observer task = new Observer(loop);

        @Actor
        public void host()
        {
            loop.end(null);
        }

        @Actor
        public void caller()
        {
            task.signal();
        }

        @Arbiter
        public void check(final Z_Result result)
        {
            result.r1 = task.isFinished() && task.hasFailed();
        }
    }
}
