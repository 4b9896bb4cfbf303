// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

import io.synod.Codec;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.failure.Reason;
import io.synod.node.SynodClient;
import io.synod.node.SynodNode;
import io.synod.protocol.ConfigException;
import io.synod.store.KeyRange;
import io.synod.topics.ConsumerOptions;
import io.synod.topics.Header;
import io.synod.topics.Topic;
import io.synod.topics.TopicConsumer;
import io.synod.topics.Topics;
import io.synod.transactions.PartitionedStore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

/**
 * A cluster of release 0.2.0 opens completely, and accepts the credentials that it has issued. The file
 * {@code released/kafka-0.2.0.zip} has a backup set, key files, and the directories of three members with Kafka
 * gateways. The client {@code web} may produce to the topic {@code clicks}, and consume it in the group {@code web}.
 */
@Tag("releases")
@Tag("slow")
@Tag("once")
@EnabledIfSystemProperty(named = "synod.long", matches = "true")
@Timeout(value = 4, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class ReleasedSecuredClusterTest
{
    /** The login that the release has issued for {@code web.keys}. */
    private static final Map<String, String> WEB = Map.of(
        "security.protocol", "SASL_PLAINTEXT", "sasl.mechanism", "SCRAM-SHA-256",
        "sasl.jaas.config", "org.apache.kafka.common.security.scram.ScramLoginModule required " +
        "username=\"web.y1SYlWNvbnN1bWU9Y2xpY2tzOndlYiBwcm9kdWNlPWNsaWNrcw\" " +
        "password=\"tcc3nFoWcn5ZsKKd1BYc3-XBbCwBdFqIVZ1nxUnbtNs\";");
    private static final int CLICKS = 300;

    @TempDir
    private Path directory;

    @Test
    void theDirectoriesOfThreeMembersOpen() throws Exception
    {
        try (ReleasedMembers members = new ReleasedMembers("kafka-0.2.0.zip", directory))
        {
            members.start(3);
            assertEquals("UHuM3REQR82Im5ZbGesTGA", members.admin(WEB).describeCluster().clusterId().get());
            for (int id = 0; id < 3; id++)
            {
                checkLogs(members.node(id));
            }
            checkClients(members);
        }
    }

    @Test
    void theBackupSetIsRestored() throws Exception
    {
        try (ReleasedMembers members = new ReleasedMembers("kafka-0.2.0.zip", directory))
        {
            members.restore();
            checkLogs(members.node(0));
            checkClients(members);
        }
    }

    private static void checkLogs(final SynodNode node) throws Exception
    {
        final List<String> lines = new ArrayList<>(IntStream.rangeClosed(1, 30).mapToObj(i -> "line" + i).toList());
        lines.addAll(List.of("debit", "credit"));
        final List<String> read = new ArrayList<>();
        try (Subscription subscription =
            node.subscribe(Start.beginning(), (sequence, timeNs, sessionId, buffer, offset, length) ->
                read.add(buffer.getStringWithoutLengthUtf8(offset, length))))
        {
            while (read.size() < lines.size())
            {
                subscription.poll(lines.size(), Duration.ofSeconds(1));
            }
        }
        assertEquals(lines, read);

        final Map<String, String> stock = new TreeMap<>(Map.of("a", "75", "z", "125"));
        IntStream.rangeClosed('b', 'y').forEach(letter -> stock.put(Character.toString(letter), "100"));
        final Map<String, String> found = new TreeMap<>();
        PartitionedStore.open(node.logs(), "stock").get().transact(tx -> tx.list(KeyRange.all()))
            .forEach(entry -> found.put(entry.key(), entry.text()));
        assertEquals(stock, found);
        checkCustomers(Topics.on(node.logs()).open("customers").get());
    }

    /** A numbered producer has sent all but one record, and the topic has grown from two partitions to three. */
    private static void checkCustomers(final Topic customers) throws Exception
    {
        final Map<String, List<Object>> expected = new TreeMap<>();
        for (int i = 1; i <= 60; i++)
        {
            expected.put("name" + i, Arrays.asList(i % 10 == 0 ? null : "joined" + i,
                Optional.of(Instant.ofEpochSecond(1_700_000_000L + i)),
                List.of(Header.of("n", "" + i), Header.of("n", "again"), Header.of("synod.number", i + "/3/1"))));
        }
        expected.put("late", List.of("joined", Optional.empty(), List.of()));
        final Map<String, List<Object>> read = new TreeMap<>();
        try (TopicConsumer consumer = customers.consumer(ConsumerOptions.noGroup(), Codec.utf8(), record ->
            read.put(record.key(), Arrays.asList(record.value(), record.timestamp(), record.headerList()))))
        {
            while (read.size() < expected.size())
            {
                consumer.poll(expected.size(), Duration.ofSeconds(1));
            }
        }
        assertEquals(expected, read);
        assertEquals(1, customers.group("mail").status().orElseThrow().lag());
    }

    private void checkClients(final ReleasedMembers members) throws Exception
    {
        checkKafkaClients(members);

        final SynodClient web = members.own(SynodClient.builder(members.node(0).members())
            .clusterName(ReleasedMembers.CLUSTER).keys(directory.resolve("web.keys")).connect());
        assertEquals(101, Topics.on(web.logs()).open("clicks").get().group("web").status().orElseThrow().lag());
        assertEquals(Reason.NOT_PERMITTED, assertThrows(ConfigException.class, () -> web.append(new byte[1])).reason());
    }

    private static void checkKafkaClients(final ReleasedMembers members) throws Exception
    {
        final KafkaProducer<String, String> producer = members.producer(WEB);
        final ProducerRecord<String, String> next =
            new ProducerRecord<>("clicks", "user" + (CLICKS + 1), "click" + (CLICKS + 1));
        next.headers().add("from", "web".getBytes(StandardCharsets.UTF_8));
        producer.send(next).get();
        assertInstanceOf(TopicAuthorizationException.class, assertThrows(ExecutionException.class,
            () -> producer.send(new ProducerRecord<>("customers", "denied")).get()).getCause());

        final List<String> read = new ArrayList<>();
        for (int partition = 0; partition < 2; partition++)
        {
            for (final ConsumerRecord<String, String> record : members.read(clicks(partition), WEB))
            {
                read.add(record.key() + " " + record.value() + " " +
                    new String(record.headers().lastHeader("from").value(), StandardCharsets.UTF_8));
            }
        }
        assertEquals(
            IntStream.rangeClosed(1, CLICKS + 1).mapToObj(i -> "user" + i + " click" + i + " web").sorted().toList(),
            read.stream().sorted().toList());

        final Admin admin = members.admin(WEB);
        final Map<Integer, Long> offsets = new TreeMap<>();
        admin.listConsumerGroupOffsets("web").partitionsToOffsetAndMetadata().get()
            .forEach((partition, offset) -> offsets.put(partition.partition(), offset.offset()));
        assertEquals(Map.of(0, 99L, 1, 101L), offsets);
    }

    private static TopicPartition clicks(final int partition)
    {
        return new TopicPartition("clicks", partition);
    }
}
