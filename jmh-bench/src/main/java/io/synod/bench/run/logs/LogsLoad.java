// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.logs;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingIdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.AckHandler;
import io.synod.Acknowledged;
import io.synod.Appender;
import io.synod.OrderedLog;
import io.synod.bench.load.RunFailure;
import io.synod.bench.run.harness.Scenario;

/** Keeps commands in flight on each of several logs. The calling thread drives all logs; none waits for another. */
final class LogsLoad implements AutoCloseable
{
    private static final long CONNECT_NS = TimeUnit.MINUTES.toNanos(1);

    /** The sleep between polls. A client that spins would take a quarter of the CPU time from the members. */
    private static final long SLEEP_NS = TimeUnit.MICROSECONDS.toNanos(50);
    private static final long PACED_SLEEP_NS = TimeUnit.MICROSECONDS.toNanos(200);

    private final UnsafeBuffer command = new UnsafeBuffer(new byte[Scenario.PAYLOAD]);
    private final List<Writer> writers = new ArrayList<>();
    private final int windowEach;
    private IdleStrategy idle = new SleepingIdleStrategy(SLEEP_NS);
    private long intervalNs;
    private long nowNs;
    private long acks;

    /** Opens an appender on each log, and waits until all are connected. */
    LogsLoad(final List<OrderedLog> logs, final int windowEach)
    {
        this.windowEach = windowEach;
        logs.forEach(log -> writers.add(new Writer(log.newAppender())));
        runUntil(() -> writers.stream().allMatch(writer -> writer.appender.isConnected()), "the logs have no leaders");
    }

    /** Limits the total rate. The logs' send times are staggered, so that each command is sent separately. */
    void pace(final int commandsPerSecond)
    {
        intervalNs = TimeUnit.SECONDS.toNanos(writers.size()) / commandsPerSecond;
        idle = new SleepingIdleStrategy(PACED_SLEEP_NS);
        for (int index = 0; index < writers.size(); index++)
        {
            writers.get(index).dueNs = nowNs + intervalNs * index / writers.size();
        }
    }

    /** Runs the load for the given time, and returns the number of commands acknowledged during it. */
    long run(final Duration time)
    {
        final long before = acks;
        final long startNs = System.nanoTime();
        do
        {
            doWork();
        }
        while (nowNs - startNs < time.toNanos());
        return acks - before;
    }

    /** Runs until each log has acknowledged a command that was offered after this call. */
    void runUntilAllRespond()
    {
        writers.forEach(writer -> writer.markId = writer.offeredId);
        runUntil(() -> writers.stream().allMatch(writer -> writer.ackedId > writer.markId), "a log does not respond");
    }

    private void runUntil(final BooleanSupplier isDone, final String problem)
    {
        final long startNs = System.nanoTime();
        do
        {
            doWork();
            if (nowNs - startNs > CONNECT_NS)
            {
                throw new RunFailure(problem + " after a minute");
            }
        }
        while (!isDone.getAsBoolean());
    }

    IntStream leaders()
    {
        return writers.stream().mapToInt(writer -> writer.appender.leaderMemberId()).filter(leader -> leader >= 0);
    }

    private void doWork()
    {
        nowNs = System.nanoTime();
        int workCount = 0;
        for (final Writer writer : writers)
        {
            workCount += writer.work();
        }
        idle.idle(workCount);
    }

    @Override
    public void close()
    {
        writers.forEach(writer -> writer.appender.close());
    }

    private final class Writer implements AckHandler
    {
        private final Appender appender;
        private long dueNs = System.nanoTime();
        private long offeredId;
        private long ackedId;
        private long markId;

        Writer(final Appender appender)
        {
            this.appender = appender;
        }

        int work()
        {
            int workCount = appender.poll(this);
            while (appender.inFlight() < windowEach && nowNs - dueNs >= 0)
            {
                final long requestId = appender.offer(command, 0, command.capacity());
                if (requestId < 0)
                {
                    break;
                }
                offeredId = requestId;
                dueNs += intervalNs;
                workCount++;
            }
            return workCount;
        }

        @Override
        public void onAck(final long requestId, final long sequence, final Acknowledged durability)
        {
            ackedId = requestId;
            acks++;
        }
    }
}
