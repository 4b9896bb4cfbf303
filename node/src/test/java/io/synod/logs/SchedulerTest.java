// SPDX-License-Identifier: Apache-2.0
package io.synod.logs;

import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import io.synod.transport.aeron.Sleeper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Which tasks a shared thread visits, in virtual time. */
final class SchedulerTest
{
    private static final long TICK_NS = 10;
    private static final long SWEEP_NS = 10_000;

    private final AtomicLong wakeUps = new AtomicLong();
    private final Sleeper thread = new Sleeper()
    {
        @Override
        public void wake()
        {
            wakeUps.incrementAndGet();
        }
    };
    private final Scheduler scheduler = new Scheduler(thread, TICK_NS, SWEEP_NS, 64);
    private long nowNs = Long.MAX_VALUE - SWEEP_NS / 2;

    private final class Counted extends Task
    {
        private final AtomicLong pending = new AtomicLong();
        private long done;
        private int visits;
        private boolean hasTimers;

        Counted()
        {
            super(scheduler);
            wake();
        }

        @Override
        int work(final long timeNs)
        {
            visits++;
            if (pending.get() == 0)
            {
                return 0;
            }
            pending.decrementAndGet();
            done++;
            return 1;
        }

        @Override
        boolean needsTicks(final long timeNs)
        {
            return hasTimers;
        }

        @Override
        void onThreadEnd()
        {
            visits = -1;
        }
    }

    private void run(final long ns)
    {
        for (long i = 0; i < ns; i++)
        {
            scheduler.work(nowNs++);
        }
    }

    @Test
    void oneWakeUpCoversTheTasksOfTheDeferringThreadButOtherThreadsDoNotWait()
    {
        scheduler.deferWakeUps();
        final List<Counted> tasks = List.of(new Counted(), new Counted(), new Counted());
        assertEquals(0, wakeUps.get());

        scheduler.flushWakeUp();
        scheduler.flushWakeUp();
        assertEquals(1, wakeUps.get());
        scheduler.work(nowNs);
        tasks.forEach(task -> assertEquals(1, task.visits));

        CompletableFuture.runAsync(tasks.get(0)::wake, task -> new Thread(task).start()).join();
        assertEquals(2, wakeUps.get());
    }

    @Test
    void anIdleTaskIsVisitedOnlyByTheSweep()
    {
        final List<Counted> idle = Stream.generate(Counted::new).limit(100).toList();
        final Counted timed = new Counted();
        timed.hasTimers = true;

        run(2 * SWEEP_NS + SWEEP_NS / 10);

        idle.forEach(task -> assertTrue(task.visits >= 3 && task.visits <= 4, task.visits + " visits"));
        assertTrue(timed.visits >= 2 * SWEEP_NS / TICK_NS, timed.visits + " visits");
    }

    @Test
    void aCrowdOfTasksGetsItsTicksLessOften()
    {
        final List<Counted> crowd = Stream.generate(Counted::new).limit(200).toList();
        crowd.forEach(task -> task.hasTimers = true);

        run(300 * TICK_NS);

        crowd.forEach(task -> assertTrue(task.visits >= 95 && task.visits <= 110, task.visits + " visits"));
    }

    @Test
    void aTaskThatAlwaysHasWorkTakesTurnsWithTheOthers()
    {
        final List<Counted> busy = Stream.generate(Counted::new).limit(200).toList();
        busy.forEach(task -> task.pending.set(Long.MAX_VALUE));

        run(100);

        final LongSummaryStatistics done = busy.stream().mapToLong(task -> task.done).summaryStatistics();
        assertTrue(done.getMin() > 0 && done.getMax() - done.getMin() <= 1, done.toString());
    }

    @Test
    void noWakeIsLost()
    {
        final int rounds = 5_000;
        final List<Counted> tasks = Stream.generate(Counted::new).limit(4).toList();
        final CompletableFuture<Void> waking = CompletableFuture.runAsync(() -> IntStream.range(0, rounds)
            .forEach(round -> tasks.forEach(task ->
            {
                task.pending.incrementAndGet();
                task.wake();
            })));

        // Time stands still, so that no sweep can make up for a lost wake.
        while (!waking.isDone() || scheduler.work(nowNs) > 0)
        {
            scheduler.work(nowNs);
        }

        tasks.forEach(task -> assertEquals(rounds, task.done));
    }

    @Test
    void anEndedTaskIsNeverCalledAgain()
    {
        final Counted ended = new Counted();
        final Counted running = new Counted();
        ended.hasTimers = true;
        run(1);
        ended.isEnded = true;
        ended.wake();

        run(2 * SWEEP_NS);
        scheduler.onThreadEnd();

        assertEquals(1, ended.visits);
        assertEquals(-1, running.visits);
    }
}
