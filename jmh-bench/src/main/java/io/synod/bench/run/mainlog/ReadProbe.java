// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.mainlog;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import com.sun.management.ThreadMXBean;
import org.agrona.DirectBuffer;

import io.synod.CommandHandler;
import io.synod.OrderedLog;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.bench.load.RunFailure;
import io.synod.bench.run.harness.Median;
import io.synod.bench.run.harness.Scenario;

/**
 * Measures one {@link Way} of reading a log, for {@code synod bench listener}. It reads the log from its start to
 * measure throughput, then measures the latency of single commands, and finally the CPU time while idle.
 */
final class ReadProbe implements CommandHandler
{
    private static final int POLL_LIMIT = 1024;
    /** The pause between two commands. It is long enough for all threads to fall asleep. */
    private static final long GAP_NS = 2_000_000;
    private static final ThreadMXBean THREADS = (ThreadMXBean)ManagementFactory.getThreadMXBean();

    enum Way
    {
        SPINNING_POLL, BLOCKING_POLL, LISTENER, NAMED_LISTENER
    }

    final Way way;
    double rate;
    double bytesPerCommand;
    double latencyNs;
    /** The share of a core that all the reader's threads use while no commands arrive. */
    double idleShare;

    private final OrderedLog writer;
    private final long last;
    /** The times at which the command with the sequence {@code last} and each later command were handled. */
    private final BlockingQueue<Long> handledNs = new LinkedBlockingQueue<>();
    private long firstNs;
    private long firstAllocated;

    ReadProbe(final Way way, final OrderedLog writer) throws InterruptedException, ExecutionException
    {
        this.way = way;
        this.writer = writer;
        last = writer.append(new byte[Scenario.PAYLOAD]).get();
    }

    @Override
    public void onCommand(
        final long sequence, final long timeNs, final long sessionId, final DirectBuffer buffer, final int offset,
        final int length)
    {
        if (sequence == 1)
        {
            firstAllocated = THREADS.getCurrentThreadAllocatedBytes();
            firstNs = System.nanoTime();
        }
        else if (sequence == last)
        {
            bytesPerCommand = (THREADS.getCurrentThreadAllocatedBytes() - firstAllocated) / (double)last;
        }
        if (sequence >= last)
        {
            handledNs.add(System.nanoTime());
        }
    }

    void run(final OrderedLog reader, final int samples, final int idleSeconds) throws Exception
    {
        final Set<Long> otherThreads = LongStream.of(THREADS.getAllThreadIds()).boxed().collect(Collectors.toSet());
        final AutoCloseable reading = switch (way)
        {
            case LISTENER -> reader.listen(Start.sequence(1), this);
            case NAMED_LISTENER -> reader.listen("bench-" + last, Start.sequence(1), this);
            case SPINNING_POLL, BLOCKING_POLL -> poll(reader.subscribe(Start.beginning(), this));
        };
        try (reading)
        {
            rate = (last - 1) * 1e9 / (awaitHandled() - firstNs);
            final List<Long> latenciesNs = new ArrayList<>();
            while (latenciesNs.size() < samples)
            {
                LockSupport.parkNanos(GAP_NS);
                final long startNs = System.nanoTime();
                writer.append(new byte[Scenario.PAYLOAD]).get();
                latenciesNs.add(awaitHandled() - startNs);
            }
            latencyNs = Median.of(latenciesNs, Long::doubleValue);
            // The reader's threads need a moment to become idle.
            TimeUnit.SECONDS.sleep(Math.min(1, idleSeconds));
            final long[] threads =
                LongStream.of(THREADS.getAllThreadIds()).filter(id -> !otherThreads.contains(id)).toArray();
            final long[] beforeNs = THREADS.getThreadCpuTime(threads);
            TimeUnit.SECONDS.sleep(idleSeconds);
            final long[] afterNs = THREADS.getThreadCpuTime(threads);
            idleShare = IntStream.range(0, threads.length).mapToLong(i -> Math.max(0, afterNs[i] - beforeNs[i])).sum() /
                (1e9 * idleSeconds);
        }
    }

    private long awaitHandled() throws InterruptedException
    {
        return Optional.ofNullable(handledNs.poll(1, TimeUnit.MINUTES))
            .orElseThrow(() -> new RunFailure("the reader did not get its commands within a minute"));
    }

    /** Polls the subscription on a new thread, until the returned object is closed. */
    private AutoCloseable poll(final Subscription subscription)
    {
        final Duration wait = Duration.ofSeconds(1);
        final FutureTask<Long> polling = new FutureTask<>(() ->
        {
            long count = 0;
            while (!Thread.currentThread().isInterrupted())
            {
                count += way == Way.BLOCKING_POLL ? subscription.poll(POLL_LIMIT, wait) : subscription.poll(POLL_LIMIT);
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
                    // Rethrows the exception that has ended the polling.
                    polling.get();
                }
                thread.join();
            }
        };
    }
}
