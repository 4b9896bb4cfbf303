// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.workloads;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;

import io.synod.Codec;
import io.synod.node.SynodClient;
import io.synod.topics.Producer;
import io.synod.topics.ProducerRecord;
import io.synod.topics.Topic;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * The load: about 3,000 records a second. Each partition has its own producer: a Kafka producer for each codec, and a
 * native one. They send <i>blocks</i> of records atomically, and the ledger counts a block as one record.
 */
final class Visits implements Workload
{
    private static final String TOPIC = SoakTopic.VISITS.name();
    private static final String GROUP = SoakTopic.VISITS.groups().get(0);
    private static final Grant GRANT = new Grant(TOPIC, "--may append,read --logs " + TOPIC);
    private static final int BLOCK = 500;
    private static final String TEXT = " GET /catalog/fruit/pears?sort=price HTTP/1.1 200 Mozilla/5.0 (X11; Linux)";

    private final KafkaClients clients = new KafkaClients(GRANT, GROUP, TOPIC);

    @Override
    public List<Grant> grants()
    {
        return List.of(GRANT);
    }

    @Override
    public List<String> logs()
    {
        return List.of(TOPIC + "/");
    }

    @Override
    public void start(final Application application)
    {
        if (Application.hasLoad())
        {
            for (final String codec : KafkaClients.CODECS)
            {
                final int partition = KafkaClients.CODECS.indexOf(codec);
                Event.RESENDS.report(SoakTopic.VISITS.logOf(partition));
                application.run(TOPIC + "-" + codec, () -> produceWithKafka(application, partition, codec));
            }
            application.run(TOPIC + "-native", () -> produce(application, KafkaClients.CODECS.size()));
            application.consume(GROUP, TOPIC, () -> clients.consume(Visits::newHandler));
        }
    }

    private static Stream<String> valuesOf(final String id)
    {
        return IntStream.range(0, BLOCK).mapToObj(index -> valueOf(id, index));
    }

    private static String valueOf(final String id, final int index)
    {
        return id + "/" + index + TEXT;
    }

    private static String idOf(final String value)
    {
        return value.substring(0, value.indexOf('/'));
    }

    private void produceWithKafka(final Application application, final int partition, final String codec)
        throws Exception
    {
        final BooleanSupplier isCurrent = clients.lifetime();
        // Only the flush ends a batch, so each block is one batch.
        final KafkaProducer<String, String> producer =
            clients.newProducer(Map.of("compression.type", codec, "linger.ms", 60_000, "batch.size", 256 << 10));
        try
        {
            while (isCurrent.getAsBoolean())
            {
                final String id = application.newId();
                Application.write(TOPIC, id, SoakTopic.VISITS.logOf(partition), () ->
                {
                    final List<Future<?>> sent = new ArrayList<>();
                    valuesOf(id).forEach(value -> sent.add(producer.send(
                        new org.apache.kafka.clients.producer.ProducerRecord<>(TOPIC, partition, null, value))));
                    producer.flush();
                    for (final Future<?> each : sent)
                    {
                        each.get();
                    }
                });
            }
        }
        finally
        {
            producer.close(Duration.ZERO);
        }
    }

    private static void produce(final Application application, final int partition) throws Exception
    {
        final Topic topic = Orders.open(application.client(GRANT), TOPIC);
        final Producer<String> producer = topic.producer(Codec.utf8()).withCompression("zstd");
        final String key = IntStream.iterate(0, number -> number + 1).mapToObj(Integer::toString)
            .filter(each -> topic.partitionOf(each.getBytes(UTF_8)) == partition).findFirst().orElseThrow();
        while (true)
        {
            final String id = application.newId();
            Application.write(TOPIC, id, SoakTopic.VISITS.logOf(partition), () ->
                Application.await(producer.sendAll(valuesOf(id).map(value -> ProducerRecord.of(key, value)).toList())));
        }
    }

    /** A block counts as delivered with its last record. The topic's offsets have no gaps. */
    private static Consumer<ConsumerRecord<String, String>> newHandler()
    {
        final Map<Integer, Long> lastOffsets = new HashMap<>();
        return record ->
        {
            final Long last = lastOffsets.put(record.partition(), record.offset());
            if (last != null && record.offset() > last + 1)
            {
                Event.VIOLATION.report(GROUP + " skips offsets", record.partition() + ": after " + last);
            }
            if (record.value().endsWith(valueOf("", BLOCK - 1)))
            {
                Event.DELIVERED.report(GROUP, idOf(record.value()));
            }
        };
    }

    @Override
    public void replaceKafkaClients(final String topic)
    {
        clients.replace(topic);
    }

    @Override
    public Map<String, List<String>> audit(final Application application, final SynodClient auditor) throws Exception
    {
        if (!Application.hasLoad())
        {
            return Map.of();
        }
        final List<String> ids = new ArrayList<>();
        final String[] blocks = new String[SoakTopic.VISITS.partitions()];
        Orders.read(auditor, TOPIC, record ->
        {
            final int index = (int)((record.sequence() - 1) % BLOCK);
            if (index == 0)
            {
                blocks[record.partition()] = idOf(record.value());
            }
            if (!record.value().equals(valueOf(blocks[record.partition()], index)))
            {
                throw new IllegalStateException("a block is not whole: " + record);
            }
            if (index == BLOCK - 1)
            {
                ids.add(blocks[record.partition()]);
            }
        });
        return Map.of(TOPIC, ids);
    }
}
