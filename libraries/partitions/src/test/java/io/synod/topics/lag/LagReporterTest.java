// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.lag;

import java.util.OptionalLong;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.Codec;
import io.synod.LogOptions;
import io.synod.NamedLogs;
import io.synod.Start;
import io.synod.spi.ReplicaContext;
import io.synod.spi.ReplicaHost;
import io.synod.testing.LocalCluster;
import io.synod.topics.Topic;
import io.synod.topics.Topics;
import io.synod.topics.format.TopicLogs;

import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("slow")
@Tag("once")
class LagReporterTest
{
    private static final long DEADLINE_NS = TimeUnit.SECONDS.toNanos(90);

    private final BlockingQueue<Long> lags = new LinkedBlockingQueue<>();
    private volatile OptionalLong localEnd = OptionalLong.empty();

    /** Repeats tasks every few milliseconds, whatever their interval. */
    private final ScheduledExecutorService executor = new ScheduledThreadPoolExecutor(1)
    {
        @Override
        public ScheduledFuture<?> scheduleWithFixedDelay(
            final Runnable task, final long firstDelay, final long delay, final TimeUnit unit)
        {
            return super.scheduleWithFixedDelay(task, 0, 10, TimeUnit.MILLISECONDS);
        }
    };

    private record Context(LagReporterTest test, NamedLogs logs, String logName, int logId, int memberId,
        LogOptions options, boolean isLeader, ScheduledExecutorService executor) implements ReplicaContext
    {
        @Override
        public ReplicaHost host()
        {
            throw new UnsupportedOperationException();
        }

        @Override
        public OptionalLong localEndSequence(final int otherLogId)
        {
            return test.localEnd;
        }

        @Override
        public void reportLag(final String reader, final long commands)
        {
            test.lags.add(commands);
        }

        @Override
        public void onClose(final Runnable action)
        {
            // The test stops the executor.
        }
    }

    private void awaitLag(final OptionalLong end, final long lag) throws InterruptedException
    {
        localEnd = end;
        final long startNs = System.nanoTime();
        while (!Long.valueOf(lag).equals(lags.poll(1, TimeUnit.SECONDS)))
        {
            assertTrue(System.nanoTime() - startNs < DEADLINE_NS, "waited for the lag " + lag);
        }
    }

    @Test
    void asksTheLeaderOnlyIfTheLocalReplicaIsNotCurrentOrIsBehindAnOffset() throws Exception
    {
        try (LocalCluster cluster = LocalCluster.builder(1).namedLogs().start())
        {
            final NamedLogs logs = cluster.node(0).logs();
            final Topic topic = Topics.on(logs).create("t", 1).get();
            for (int index = 0; index < 5; index++)
            {
                topic.producer(Codec.utf8()).send("k", "v").get();
            }
            topic.group("g").reset(Start.sequence(4));
            new LagReporter(new Context(this, logs, "t/groups", 1, 0, LogOptions.defaults(), true, executor),
                new TopicLogs("t")).start();

            awaitLag(OptionalLong.empty(), 2);
            awaitLag(OptionalLong.of(104), 100);
            awaitLag(OptionalLong.of(3), 2);
        }
        finally
        {
            executor.shutdownNow();
        }
    }
}
