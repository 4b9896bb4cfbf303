// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.synod;

import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

import com.sun.management.ThreadMXBean;

import io.synod.CommandHandler;
import io.synod.OrderedLog;
import io.synod.Start;
import io.synod.Subscription;

/** Measures what the ways to read a log cost: CPU time while idle, latency, and throughput. */
public final class ReadCosts
{
    private static final int LIMIT = 1024;
    private static final int PAYLOAD = 100;
    private static final long GAP_NS = 2_000_000;
    private static final Duration DEADLINE = Duration.ofMinutes(1);
    private static final Duration WAIT = Duration.ofSeconds(1);
    private static final ThreadMXBean THREADS = (ThreadMXBean)ManagementFactory.getThreadMXBean();

    private final OrderedLog writer;
    private final OrderedLog reader;
    private final Set<Long> otherThreads;

    /** A way to read. */
    public enum Way
    {
        SPINNING_POLL, BLOCKING_POLL, LISTENER, NAMED_LISTENER
    }

    /** The result of reading a backlog. */
    public record Rate(double commandsPerSecond, double bytesPerCommand)
    {
    }

    /** Call this after the writer's first append: threads that start later count as the cost of reading. */
    public ReadCosts(final OrderedLog writer, final OrderedLog reader)
    {
        this.writer = writer;
        this.reader = reader;
        otherThreads = Arrays.stream(THREADS.getAllThreadIds()).boxed().collect(Collectors.toSet());
    }

    /** Appends commands, and returns the last sequence. */
    public static long fill(final OrderedLog log, final int count) throws InterruptedException, ExecutionException
    {
        final byte[] command = new byte[PAYLOAD];
        CompletableFuture<Long> last = log.append(command);
        for (int i = 1; i < count; i++)
        {
            last = log.append(command);
        }
        return last.get();
    }

    /** Returns the share of a core that all threads of an idle reader use together. */
    public double idleShare(final Way way, final Duration time) throws Exception
    {
        final CountDownLatch served = new CountDownLatch(1);
        final AutoCloseable reading = start(way, fill(writer, 1), (s, t, id, b, o, l) -> served.countDown());
        try (reading)
        {
            await(served);
            TimeUnit.SECONDS.sleep(1);
            final Map<Long, Long> before = cpuTimes();
            final long startNs = System.nanoTime();
            TimeUnit.NANOSECONDS.sleep(time.toNanos());
            final long usedNs = cpuTimes().entrySet().stream()
                .mapToLong(thread -> Math.max(0, thread.getValue() - before.getOrDefault(thread.getKey(), 0L))).sum();
            return usedNs / (double)(System.nanoTime() - startNs);
        }
    }

    private Map<Long, Long> cpuTimes()
    {
        final Map<Long, Long> times = new HashMap<>();
        Arrays.stream(THREADS.getAllThreadIds()).filter(id -> !otherThreads.contains(id))
            .forEach(id -> times.put(id, THREADS.getThreadCpuTime(id)));
        return times;
    }

    /** Returns the median time from append to the handler. Commands are far enough apart for all threads to sleep. */
    public long medianLatencyNs(final Way way, final int count) throws Exception
    {
        final long first = fill(writer, 1);
        final long[] latencies = new long[count];
        final CountDownLatch served = new CountDownLatch(1);
        final CountDownLatch done = new CountDownLatch(count);
        final AutoCloseable reading = start(way, first, (sequence, timeNs, sessionId, buffer, offset, length) ->
        {
            if (sequence > first)
            {
                latencies[(int)(sequence - first - 1)] =
                    System.nanoTime() - buffer.getLong(offset, ByteOrder.BIG_ENDIAN);
                done.countDown();
            }
            served.countDown();
        });
        try (reading)
        {
            await(served);
            for (int i = 0; i < count; i++)
            {
                LockSupport.parkNanos(GAP_NS);
                writer.append(ByteBuffer.allocate(PAYLOAD).putLong(System.nanoTime()).array()).get();
            }
            await(done);
        }
        Arrays.sort(latencies);
        return latencies[count / 2];
    }

    /** Reads the log up to a sequence, and measures from the first command on. */
    public Rate rate(final Way way, final long last) throws Exception
    {
        final long[] elapsedNs = new long[1];
        final long[] allocated = new long[1];
        final long[] checksum = new long[1];
        final CountDownLatch done = new CountDownLatch(1);
        final AutoCloseable reading = start(way, 1, (sequence, timeNs, sessionId, buffer, offset, length) ->
        {
            checksum[0] += buffer.getLong(offset);
            if (sequence == 1 || sequence == last)
            {
                allocated[0] = THREADS.getCurrentThreadAllocatedBytes() - allocated[0];
                elapsedNs[0] = System.nanoTime() - elapsedNs[0];
            }
            if (sequence == last)
            {
                done.countDown();
            }
        });
        try (reading)
        {
            await(done);
        }
        return new Rate((last - 1) * 1e9 / elapsedNs[0], allocated[0] / (double)last);
    }

    private static void await(final CountDownLatch latch) throws InterruptedException, TimeoutException
    {
        if (!latch.await(DEADLINE.toSeconds(), TimeUnit.SECONDS))
        {
            throw new TimeoutException("the reader did not get its commands within " + DEADLINE.toSeconds() + " s");
        }
    }

    private AutoCloseable start(final Way way, final long from, final CommandHandler handler)
    {
        final Start start = Start.sequence(from);
        return switch (way)
        {
            case LISTENER -> reader.listen(start, handler);
            case NAMED_LISTENER -> reader.listen("bench-" + System.nanoTime(), start, handler);
            case SPINNING_POLL, BLOCKING_POLL -> poll(reader.subscribe(start, handler), way == Way.BLOCKING_POLL);
        };
    }

    private static AutoCloseable poll(final Subscription subscription, final boolean isBlocking)
    {
        final FutureTask<Long> polling = new FutureTask<>(() ->
        {
            long count = 0;
            while (!Thread.currentThread().isInterrupted())
            {
                count += isBlocking ? subscription.poll(LIMIT, WAIT) : subscription.poll(LIMIT);
            }
            return count;
        });
        final Thread thread = new Thread(polling, "bench-poller");
        thread.start();
        return () ->
        {
            try (subscription)
            {
                if (!polling.cancel(true))
                {
                    // Throws what has ended it.
                    polling.get();
                }
                thread.join();
            }
        };
    }
}
