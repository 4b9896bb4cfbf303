// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.logs;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.BiConsumer;

import io.synod.Codec;
import io.synod.bench.load.Child;
import io.synod.bench.load.RunFailure;
import io.synod.bench.run.harness.Cluster;
import io.synod.bench.run.harness.Scenario;
import io.synod.bench.synod.ConsumerMain;
import io.synod.topics.Producer;
import io.synod.topics.RecordId;
import io.synod.topics.Topic;
import io.synod.topics.TopicListener;
import io.synod.topics.Topics;

import static io.synod.bench.run.harness.Text.format;
import static io.synod.bench.run.harness.Text.secondsSince;
import static io.synod.bench.run.logs.LogsClient.await;

/** Kills one of a topic's two consumers, and measures how long the other takes to resume its partitions. */
record KilledConsumer(BiConsumer<String, String> rows)
{
    private static final int PARTITIONS = 16;
    private static final int KILLS = 3;

    void measure(final Cluster cluster) throws InterruptedException
    {
        final Topic topic = await(Topics.on(cluster.client().logs()).create(ConsumerMain.TOPIC, PARTITIONS));
        final Producer<byte[]> producer = topic.producer(Codec.bytes());
        final AtomicLongArray handled = new AtomicLongArray(PARTITIONS);
        final StringJoiner seconds = new StringJoiner(", ");
        try (TopicListener survivor = topic.listen(
            ConsumerMain.OPTIONS, Codec.bytes(), record -> handled.set(record.partition(), record.sequence())))
        {
            for (int kill = 0; kill < KILLS; kill++)
            {
                final Child victim = cluster.start(ConsumerMain.class, "consumer-" + kill, "");
                victim.await(ConsumerMain.ASSIGNED, Child.TIMEOUT);
                victim.letRun(Duration.ofSeconds(1));
                final long killedNs = System.nanoTime();
                victim.kill();
                final List<CompletableFuture<RecordId>> sent = new ArrayList<>();
                for (int each = 0; each < PARTITIONS; each++)
                {
                    sent.add(producer.send(null, new byte[Scenario.PAYLOAD]));
                }
                for (final CompletableFuture<RecordId> each : sent)
                {
                    awaitHandled(await(each), handled, survivor, killedNs);
                }
                seconds.add(format("%.2f s", secondsSince(killedNs)));
            }
        }
        rows.accept("consumer with a lease of " + ConsumerMain.LEASE.toSeconds() + " s killed: all partitions resume",
            seconds.toString());
    }

    private static void awaitHandled(
        final RecordId record, final AtomicLongArray handled, final TopicListener survivor, final long killedNs)
        throws InterruptedException
    {
        while (handled.get(record.partition()) < record.sequence())
        {
            if (survivor.completion().isDone() || System.nanoTime() - killedNs > Child.TIMEOUT.toNanos())
            {
                throw new RunFailure("partition " + record.partition() + " has not resumed");
            }
            TimeUnit.MILLISECONDS.sleep(1);
        }
    }
}
