// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.Codec;
import io.synod.LogOptions;
import io.synod.messaging.AtomicAppender;
import io.synod.messaging.AtomicBatch;
import io.synod.node.SynodClient;
import io.synod.testing.LocalCluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("slow")
@Tag("once")
class ProducerTest
{
    private static final Duration LONG = Duration.ofSeconds(60);

    private static LocalCluster cluster;
    private static SynodClient client;
    private static Topics topics;

    @BeforeAll
    static void start()
    {
        cluster = LocalCluster.builder(1).namedLogs().start();
        client = cluster.newClient();
        topics = Topics.on(client.logs());
    }

    @AfterAll
    static void stop()
    {
        cluster.close();
    }

    @Test
    void aRecordKeepsItsNullValueTimestampAndHeadersWhenSentCopiedOrAppendedAtomically() throws Exception
    {
        final AtomicAppender appender = AtomicAppender.open(client.logs(), "appender").get();
        final Topic topic = topics.create("rich", 1, appender.targetOptions(LogOptions.defaults())).get();
        final Producer<String> producer = topic.producer(Codec.utf8());
        final List<Header> headers = List.of(Header.of("a", "1"), Header.ofBinary("b", new byte[]{-1}),
            Header.of("a", "2"), Header.ofBinary("c", null));
        final ProducerRecord<String> sent = ProducerRecord.<String>of("k", null)
            .withHeaders(headers).withTimestamp(Instant.ofEpochSecond(7, 1_999_999));

        producer.send(sent).get();
        producer.send(read(topic, 1).get(0).toProducerRecord()).get();
        final EncodedRecord encoded = producer.encode(sent);
        assertTrue(appender.append(new AtomicBatch().add(encoded.log(), encoded.command())).get());
        producer.send("k", "").get();

        final List<TopicRecord<String>> records = read(topic, 4);
        for (final TopicRecord<String> record : records.subList(0, 3))
        {
            assertEquals("k", record.key());
            assertNull(record.value());
            assertEquals(Optional.of(Instant.ofEpochMilli(7001)), record.timestamp());
            assertEquals(headers, record.headerList());
            assertEquals(Map.of("a", "2", "b", "\ufffd"), record.headers());
        }
        assertEquals("", records.get(3).value());
        assertEquals(Optional.empty(), records.get(3).timestamp());
    }

    @Test
    void aChosenPartitionOverridesTheKey() throws Exception
    {
        final Producer<String> producer = topics.create("chosen", 2).get().producer(Codec.utf8());
        final ProducerRecord<String> record = ProducerRecord.of("k", "v");

        assertEquals(new RecordId(0, 1), producer.send(record.withPartition(0)).get());
        assertEquals(new RecordId(1, 1), producer.send(record.withPartition(1)).get());
        assertInstanceOf(IllegalArgumentException.class,
            assertThrows(ExecutionException.class, producer.send(record.withPartition(2))::get).getCause());
    }

    private static List<TopicRecord<String>> read(final Topic topic, final int count) throws InterruptedException
    {
        final List<TopicRecord<String>> records = new ArrayList<>();
        try (TopicConsumer consumer = topic.consumer(ConsumerOptions.noGroup(), Codec.utf8(), records::add))
        {
            while (records.size() < count)
            {
                assertTrue(consumer.poll(count, LONG) > 0, () -> "only " + records.size() + " records");
            }
        }
        return records;
    }
}
