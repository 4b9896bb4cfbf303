// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.Codec;
import io.synod.LogOptions;
import io.synod.messaging.AtomicAppender;
import io.synod.node.SynodClient;
import io.synod.processes.ProcessCluster;
import io.synod.testkit.JavaProcess;
import io.synod.topics.ConsumerOptions;
import io.synod.topics.NumberedProducer;
import io.synod.topics.Producer;
import io.synod.topics.ProducerRecord;
import io.synod.topics.Topic;
import io.synod.topics.TopicConsumer;
import io.synod.topics.TopicListener;
import io.synod.topics.TopicRecord;
import io.synod.topics.Topics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A process sends numbered records to one topic, and copies them to another. It is killed, and so is a leader. */
@Tag("slow")
@Tag("once")
@Timeout(value = 4, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class KilledPipelineTest
{
    /** All earlier records are acknowledged before a multiple of this is sent. */
    private static final int WINDOW = 1000;
    private static final int MOST = 40 * WINDOW;

    @TempDir
    private Path directory;
    private final TreeSet<Long> copies = new TreeSet<>();
    private final Map<String, Long> lastOfKey = new HashMap<>();

    public static void main(final String[] args) throws Exception
    {
        final SynodClient client = SynodClient.builder(args[0]).connect();
        final TopicListener copier = copy(client);
        send(Topics.on(client.logs()).open("in").get(), 1, MOST, () -> {});
        copier.completion().get();
    }

    /** The group never commits in time, so only the appender knows what a killed instance has done. */
    private static TopicListener copy(final SynodClient client) throws Exception
    {
        final Topics topics = Topics.on(client.logs());
        final Producer<String> out = topics.open("out").get().producer(Codec.utf8());
        return topics.open("in").get().transform(
            ConsumerOptions.group("copier").withLease(Duration.ofSeconds(2)).withCommitInterval(Duration.ofHours(1)),
            Codec.utf8(), AtomicAppender.open(client.logs(), "appender").get(),
            record -> List.of(out.encode(record.toProducerRecord())));
    }

    private static void send(final Topic topic, final long first, final long last, final Runnable midway)
        throws Exception
    {
        final List<CompletableFuture<?>> sent = new ArrayList<>();
        try (NumberedProducer<String> producer = topic.openProducer("importer", Codec.utf8()))
        {
            for (long number = first; number <= last; number++)
            {
                sent.add(producer.send(number, ProducerRecord.of("key" + number % 17, Long.toString(number))));
                if (number == last - WINDOW / 2)
                {
                    midway.run();
                }
                if (number % WINDOW == 0)
                {
                    CompletableFuture.allOf(sent.toArray(CompletableFuture<?>[]::new)).get();
                    sent.clear();
                }
            }
        }
    }

    private void onCopy(final TopicRecord<String> record)
    {
        final long number = Long.parseLong(record.value());
        assertTrue(copies.add(number), () -> number + " is there twice");
        assertTrue(lastOfKey.merge(record.key(), number, Math::max) == number, () -> number + " is out of order");
    }

    @Test
    void eachRecordIsInBothTopicsOnceAndInOrder() throws Exception
    {
        final JavaProcess child = new JavaProcess("the pipeline", directory.resolve("pipeline.log"));
        try (ProcessCluster cluster =
            ProcessCluster.of(() -> (command, reply) -> {}).option("namedLogs", "true").start();
            SynodClient client = cluster.newClient())
        {
            final Topics topics = Topics.on(client.logs());
            final Topic in = topics.create("in", 3).get();
            final Topic out = topics.create("out", 2,
                AtomicAppender.open(client.logs(), "appender").get().targetOptions(LogOptions.defaults())).get();
            try (TopicConsumer reader = out.consumer(ConsumerOptions.noGroup(), Codec.utf8(), this::onCopy))
            {
                child.start(JavaProcess.small(List.of(), KilledPipelineTest.class, cluster.members()));
                while (copies.size() < 2 * WINDOW)
                {
                    assertFalse(child.hasDied(), child::toString);
                    reader.poll(WINDOW, Duration.ofMillis(100));
                }
                child.kill();

                final long acknowledged = Math.max(0, countOf(in) / WINDOW - 1) * WINDOW;
                final long last = acknowledged + 4 * WINDOW;
                final int leader = client.logs().describe("in/1").get().leader().orElseThrow().member();
                try (TopicListener copier = copy(client))
                {
                    send(in, acknowledged + 1, last, () -> cluster.kill(leader));
                    while (copies.size() < last)
                    {
                        assertTrue(copier.status().isHealthy(), () -> copier.status().toString());
                        reader.poll(WINDOW, Duration.ofMillis(100));
                    }
                }
                assertEquals(0, reader.poll(WINDOW, Duration.ofMillis(100)));
                assertEquals(last, copies.last());
                assertEquals(last, countOf(in));
            }
        }
        finally
        {
            child.kill();
        }
    }

    private static long countOf(final Topic topic)
    {
        return IntStream.range(0, topic.partitions())
            .mapToLong(each -> topic.partitionLog(each).endSequence().join() - 1).sum();
    }
}
