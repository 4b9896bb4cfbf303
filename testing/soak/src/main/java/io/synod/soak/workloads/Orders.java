// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.workloads;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.synod.Codec;
import io.synod.Start;
import io.synod.node.SynodClient;
import io.synod.topics.Assignment;
import io.synod.topics.AssignmentListener;
import io.synod.topics.ConsumerOptions;
import io.synod.topics.EncodedRecord;
import io.synod.topics.Producer;
import io.synod.topics.Topic;
import io.synod.topics.TopicConsumer;
import io.synod.topics.TopicListener;
import io.synod.topics.TopicRecord;
import io.synod.topics.Topics;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * The workload for the topic {@code orders}, with one producer and two consumer groups. Other workloads, such as {@link
 * Processor}, {@link Sink} and {@link XaTransfers}, read this topic too.
 */
public final class Orders implements Workload
{
    public static final String TOPIC = "orders";

    /** The topic's initial number of partitions. */
    public static final int PARTITIONS = 3;

    public static final String CREATE = "topic create " + TOPIC + " --partitions " + PARTITIONS;

    /** The groups that store their offsets in the topic. */
    public static final List<String> GROUPS = List.of("billing", "shipping");

    static final Grant CONSUMER = new Grant("consumer",
        Stream.concat(GROUPS.stream(), Stream.of(Processor.GROUP, Copies.GROUP, Sink.GROUP, XaTransfers.SHIPMENTS,
        DeadLetters.GROUP))
        .map(group -> "--grant consume=" + TOPIC + ":" + group).collect(Collectors.joining(" ")));
    private static final Grant PRODUCER =
        new Grant("producer", "--grant produce=" + TOPIC);

    @Override
    public List<Grant> grants()
    {
        return List.of(PRODUCER, CONSUMER);
    }

    @Override
    public List<String> creationCommands()
    {
        return List.of(CREATE);
    }

    @Override
    public List<String> logs()
    {
        return List.of(TOPIC + "/");
    }

    @Override
    public void start(final Application application)
    {
        application.run(TOPIC, () ->
        {
            final Topic topic = open(application.client(PRODUCER), TOPIC);
            final Producer<String> producer = topic.producer(Codec.utf8());
            while (true)
            {
                final String id = application.newId();
                final EncodedRecord record = producer.encode(id, id, Map.of());
                Application.write(TOPIC, id, logOf(record.partition()), () ->
                {
                    // The record must go to the partition that the ledger has noted, even if more were added since.
                    final Future<?> sent = topic.partitionOf(id.getBytes(UTF_8)) == record.partition() ?
                        producer.send(id, id) : topic.partitionLog(record.partition()).append(record.command());
                    Application.await(sent);
                });
            }
        });
        GROUPS.forEach(group -> application.consume(group, TOPIC, () ->
        {
            try (TopicListener listener = open(application.client(CONSUMER), TOPIC)
                .listen(inGroup(group), Codec.utf8(), record -> Event.DELIVERED.report(group, record.value())))
            {
                listener.completion().get();
            }
        }));
    }

    /** The default options. Each lost partition is logged, because its uncommitted records may then repeat. */
    static ConsumerOptions inGroup(final String group)
    {
        return ConsumerOptions.group(group).withListener(new AssignmentListener()
        {
            @Override
            public void onRevoked(final List<Assignment> assignments)
            {
                System.err.println(Instant.now() + " " + group + " has lost " + assignments);
            }
        });
    }

    public static String logOf(final int partition)
    {
        return TOPIC + "/" + partition;
    }

    static Topic open(final SynodClient client, final String name) throws Exception
    {
        return Application.await(Topics.on(client.logs()).open(name));
    }

    static List<String> readAll(final SynodClient client, final String name) throws Exception
    {
        return readAll(client, name, TopicRecord::value);
    }

    static List<String> readAll(
        final SynodClient client, final String name, final Function<TopicRecord<String>, String> toId) throws Exception
    {
        final List<String> ids = new ArrayList<>();
        read(client, name, record -> ids.add(toId.apply(record)));
        return ids;
    }

    /** The jars of release 1.1.0 lack {@code Start.oldest}. Their {@code beginning} has that meaning. */
    private static Start oldest()
    {
        return Application.hasLastRelease() ? Start.beginning() : Start.oldest();
    }

    /** Reads each partition at least up to its current end. */
    static void read(final SynodClient client, final String name, final Consumer<TopicRecord<String>> handler)
        throws Exception
    {
        final Topic topic = open(client, name);
        final long[] ends = IntStream.range(0, topic.partitions())
            .mapToLong(partition -> MainLog.endOf(topic.partitionLog(partition))).toArray();
        try (TopicConsumer all = topic.consumer(ConsumerOptions.noGroup().withStart(oldest()), Codec.utf8(), handler))
        {
            Application.pollUntil(() -> ends.length == all.assignments().stream()
                .filter(each -> each.partition() < ends.length && each.nextSequence() >= ends[each.partition()])
                .count(), () -> all.poll(1000, Duration.ofMillis(100)));
        }
    }

    @Override
    public Map<String, List<String>> audit(final Application application, final SynodClient auditor) throws Exception
    {
        return Map.of(TOPIC, readAll(auditor, TOPIC));
    }
}
