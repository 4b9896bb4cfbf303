// SPDX-License-Identifier: Apache-2.0
package io.synod.messaging;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Test;

import io.synod.LogOptions;
import io.synod.OrderedLog;
import io.synod.node.SynodClient;
import io.synod.testing.LocalCluster;

/** Compares an atomic append to two logs with a single append, on three members in this JVM. Run it by name. */
class AtomicAppendBenchmark
{
    private static final long RUN_NS = TimeUnit.SECONDS.toNanos(Integer.getInteger("synod.seconds", 4));
    private static final int IN_FLIGHT = 256;

    @Test
    void compare() throws Exception
    {
        try (LocalCluster cluster = LocalCluster.builder(3).namedLogs().option("durability", "flushed").start())
        {
            final SynodClient client = cluster.newClient();
            final AtomicAppender appender = AtomicAppender.open(client.logs(), "appender").get();
            client.logs().create("a", appender.targetOptions(LogOptions.defaults())).get();
            client.logs().create("b", appender.targetOptions(LogOptions.defaults())).get();
            client.logs().create("plain", LogOptions.defaults()).get();
            final OrderedLog plain = client.log("plain");
            final byte[] command = new byte[100];
            final AtomicBatch batch = new AtomicBatch().add("a", command).add("b", command);
            for (int round = 0; round < 4; round++)
            {
                System.out.printf("atomic append: %,.0f a second%n", rate(() -> appender.append(batch)));
            }
            System.out.printf("median: single append %,d us, atomic append %,d us%n",
                medianUs(() -> plain.append(command)), medianUs(() -> appender.append(batch)));
        }
    }

    private static double rate(final Callable<CompletableFuture<?>> request) throws Exception
    {
        final Deque<CompletableFuture<?>> inFlight = new ArrayDeque<>();
        final long startNs = System.nanoTime();
        long count = 0;
        for (; System.nanoTime() - startNs < RUN_NS; count++)
        {
            inFlight.add(request.call());
            if (inFlight.size() == IN_FLIGHT)
            {
                inFlight.remove().get();
            }
        }
        inFlight.forEach(CompletableFuture::join);
        return count * 1e9 / (System.nanoTime() - startNs);
    }

    private static long medianUs(final Callable<CompletableFuture<?>> request) throws Exception
    {
        final long[] tookNs = new long[1000];
        for (int i = 0; i < tookNs.length; i++)
        {
            final long startNs = System.nanoTime();
            request.call().get();
            tookNs[i] = System.nanoTime() - startNs;
        }
        Arrays.sort(tookNs);
        return TimeUnit.NANOSECONDS.toMicros(tookNs[tookNs.length / 2]);
    }
}
