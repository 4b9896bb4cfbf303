// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.Codec;
import io.synod.Consistency;
import io.synod.ErrorPolicy;
import io.synod.LogDescription;
import io.synod.LogOptions;
import io.synod.NamedLogs;
import io.synod.Start;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.topics.ConsumerOptions;
import io.synod.topics.NumberedProducer;
import io.synod.topics.PartitionException;
import io.synod.topics.Topic;
import io.synod.topics.TopicConsumer;
import io.synod.topics.Topics;
import io.synod.topics.compaction.CompactedSearch;
import io.synod.topics.compaction.CompactedStatus;
import io.synod.topics.compaction.Compaction;
import io.synod.topics.format.TopicLogs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Compacted topics on a real member, with Kafka's clients and native ones. */
@Tag("slow")
@Tag("once")
class CompactedTopicsTest
{
    private static final Map<String, String> EAGER = Map.of("cleanup.policy", "compact", "max.compaction.lag.ms", "1",
        "delete.retention.ms", "0");
    private static final TopicPartition STATE = new TopicPartition("state", 0);
    private static final long EPOCH_MS = 1_700_000_000_000L;

    private static KafkaCluster cluster;
    private static Admin admin;
    private static Topics topics;
    private static Topic state;
    private static RawKafka slow;

    /**
     * Leaves the topic "state" with b=1, c=2 and d=1 at the offsets 1, 3 and 4, and without a journal. A raw consumer
     * and the group "slow" have read a=1, whose tombstone is gone.
     */
    @BeforeAll
    static void start() throws Exception
    {
        cluster = KafkaCluster.start(1);
        admin = cluster.admin("default.api.timeout.ms", "120000");
        topics = Topics.on(cluster.members().newClient().logs());
        create("state", Map.of("cleanup.policy", "compact"));
        state = topics.open("state").get();
        final KafkaProducer<String, String> producer = cluster.producer("compression.type", "gzip", "linger.ms", "20");
        producer.send(new ProducerRecord<>("state", 0, EPOCH_MS, "a", "1")).get();
        slow = cluster.raw(0);
        assertEquals(1, Wire.textsOf(Wire.fetch(slow, "state", 0)).size());
        assertEquals(List.of("a=1"), consume(ConsumerOptions.group("slow"), 1));
        final Future<?> unused = producer.send(new ProducerRecord<>("state", 0, EPOCH_MS + 1, "b", "1"));
        producer.send(new ProducerRecord<>("state", 0, EPOCH_MS + 2, "c", "1")).get();
        producer.send(new ProducerRecord<>("state", 0, EPOCH_MS + 3, "c", "2")).get();
        try (NumberedProducer<String> numbered = state.openProducer("import", Codec.utf8()))
        {
            numbered.send(1, io.synod.topics.ProducerRecord.of("d", "1")).get();
        }
        final KafkaProducer<String, String> aborting = cluster.producer("transactional.id", "aborting");
        aborting.initTransactions();
        aborting.beginTransaction();
        aborting.send(new ProducerRecord<>("state", "b", "aborted")).get();
        aborting.abortTransaction();
        KafkaCluster.await("the marker", () -> status(state).openTransactions().isEmpty());
        final long tombstone = state.producer(Codec.utf8()).send("a", null).get().sequence();

        topics.alter("state", options -> Topics.withCompaction(options, EAGER)).get();
        KafkaCluster.await("the removal of the tombstone", () -> status(state).horizon() == tombstone);
        KafkaCluster.await("the truncation", () -> cluster.node(0).logs().describe("state/0").get().leader()
            .filter(leader -> leader.firstSequence() > tombstone).isPresent());
    }

    @AfterAll
    static void stop()
    {
        cluster.close();
    }

    private static void create(final String name, final Map<String, String> configs) throws Exception
    {
        admin.createTopics(List.of(new NewTopic(name, 1, (short)3).configs(configs))).all().get();
    }

    private static CompactedStatus status(final Topic topic) throws Exception
    {
        return CompactedSearch.status(topic.partitionLog(0), Consistency.LINEARIZABLE).get();
    }

    private static List<String> consume(final ConsumerOptions options, final int count) throws Exception
    {
        final List<String> records = new ArrayList<>();
        try (TopicConsumer consumer = state.consumer(options.withLease(Duration.ofMinutes(2)), Codec.utf8(),
            record -> records.add(record.key() + "=" + record.value())))
        {
            KafkaCluster.await(count + " records", () ->
            {
                consumer.poll(1, Duration.ofMillis(100));
                return records.size() == count;
            });
            if (options.group().isPresent())
            {
                consumer.commit().get();
            }
        }
        return records;
    }

    private static List<String> poll(final KafkaConsumer<String, String> consumer, final int count) throws Exception
    {
        return KafkaCluster.poll(consumer, count).stream()
            .map(record -> record.offset() + ":" + record.key() + "=" + record.value()).toList();
    }

    private static Future<Void> set(final String topic, final String key, final String value)
    {
        return admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.TOPIC, topic),
            List.of(new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET)))).all();
    }

    private static String failureOf(final Class<?> type, final Future<?> result)
    {
        final Throwable cause = assertThrows(ExecutionException.class, result::get).getCause();
        assertEquals(type, cause.getClass(), cause::toString);
        return cause.getMessage();
    }

    @Test
    void aKafkaConsumerGetsTheLatestValuesAndReachesTheEnd() throws Exception
    {
        final KafkaConsumer<String, String> consumer = cluster.consumer("client.id", "new");
        consumer.assign(List.of(STATE));
        consumer.seekToBeginning(List.of(STATE));

        assertEquals(0, consumer.position(STATE));
        assertEquals(List.of("1:b=1", "3:c=2", "4:d=1"), poll(consumer, 3));
        final long end = consumer.endOffsets(List.of(STATE)).get(STATE);
        KafkaCluster.await("the end",
            () -> consumer.poll(Duration.ofMillis(10)).isEmpty() && consumer.position(STATE) == end);
    }

    @Test
    void aKafkaConsumerThatResumesGetsAllRemainingRecordsAndIsCounted() throws Exception
    {
        final long before = missedTombstones();
        final KafkaConsumer<String, String> consumer =
            cluster.consumer("client.id", "lenient", "auto.offset.reset", "latest");
        consumer.assign(List.of(STATE));
        consumer.seek(STATE, 3);
        assertEquals(List.of("3:c=2", "4:d=1"), poll(consumer, 2));
        assertEquals(before + 1, missedTombstones());
    }

    private static long missedTombstones()
    {
        final Matcher line = Pattern.compile("(?m)^synod_kafka_missed_tombstones_total\\S* (\\d+)")
            .matcher(cluster.node(0).metrics());
        assertTrue(line.find());
        return Long.parseLong(line.group(1));
    }

    @Test
    void aFetchThatRepeatsTheLastGapWaits() throws Exception
    {
        final RawKafka raw = cluster.raw(0);
        final FetchRequestData request = Wire.fetch("state", 5, 1 << 20).setMaxWaitMs(700);
        assertEquals(List.of(), Wire.textsOf(Wire.fetch(raw, request)));
        final long startNs = System.nanoTime();
        assertEquals(List.of(), Wire.textsOf(Wire.fetch(raw, request)));
        assertTrue(System.nanoTime() - startNs >= Duration.ofMillis(700).toNanos());
    }

    @Test
    void aSlowKafkaConsumerAndOneThatResumesGetAnErrorIfTheTopicAsksForIt() throws Exception
    {
        set("state", Compaction.STRICT, "true").get();
        try
        {
            assertSlowConsumersFail();
        }
        finally
        {
            topics.alter("state", options -> TopicLogs.withConfigs(options, EAGER)).get();
            awaitStrictness(false);
        }
    }

    private static void awaitStrictness(final boolean isStrict) throws Exception
    {
        KafkaCluster.await("the config", () -> cluster.node(0).localMember().catalog().list("state/0").stream()
            .allMatch(log -> Compaction.isStrictForKafka(log.options()) == isStrict));
    }

    private static void assertSlowConsumersFail() throws Exception
    {
        awaitStrictness(true);
        assertEquals(Errors.OFFSET_OUT_OF_RANGE.code(), Wire.fetch(slow, "state", 1).errorCode());

        final KafkaConsumer<String, String> consumer =
            cluster.consumer("client.id", "resuming", "auto.offset.reset", "none");
        consumer.assign(List.of(STATE));
        consumer.seek(STATE, 3);
        assertThrows(OffsetOutOfRangeException.class, () -> poll(consumer, 1));
    }

    @Test
    void aKafkaConsumerStartsAtATime() throws Exception
    {
        final KafkaConsumer<String, String> consumer =
            cluster.consumer("client.id", "timed", "auto.offset.reset", "none");
        consumer.assign(List.of(STATE));
        consumer.seek(STATE, consumer.offsetsForTimes(Map.of(STATE, EPOCH_MS + 2)).get(STATE).offset());

        assertEquals(List.of("3:c=2", "4:d=1"), poll(consumer, 2));
    }

    @Test
    void aNativeGroupContinuesItsFirstScanAfterARestart() throws Exception
    {
        assertEquals(List.of("b=1"), consume(ConsumerOptions.group("new"), 1));
        assertEquals(List.of("c=2", "d=1"), consume(ConsumerOptions.group("new"), 2));
    }

    @Test
    void aPackedBatchIsReadAndCompactedLikeAnyOther() throws Exception
    {
        final int count = 100_000;
        create("packed", Map.of("cleanup.policy", "compact"));
        final Topic packed = topics.open("packed").get();
        final SimpleRecord[] records = new SimpleRecord[count];
        Arrays.setAll(records, index -> new SimpleRecord(EPOCH_MS, new byte[]{(byte)('a' + index % 2)}, new byte[0]));
        assertEquals(0, Wire.produce(cluster.raw(0), "packed",
            MemoryRecords.withRecords(Compression.gzip().build(), records)).errorCode());
        assertEquals(count, sequencesOf(packed, count).size());

        topics.alter("packed", options -> Topics.withCompaction(options, EAGER)).get();

        KafkaCluster.await("the compaction", () -> sequencesOf(packed, count).equals(List.of(count - 1L, (long)count)));
    }

    private static List<Long> sequencesOf(final Topic topic, final long last) throws Exception
    {
        final List<Long> sequences = new ArrayList<>();
        try (TopicConsumer all =
            topic.consumer(ConsumerOptions.noGroup(), Codec.bytes(), record -> sequences.add(record.sequence())))
        {
            KafkaCluster.await("the last record", () -> all.poll(Integer.MAX_VALUE, Duration.ofMillis(100)) > 0 &&
                sequences.get(sequences.size() - 1) == last);
        }
        return sequences;
    }

    @Test
    void aNativeConsumerStartsAtATime() throws Exception
    {
        final List<Instant> times = new ArrayList<>();
        try (TopicConsumer all =
            state.consumer(ConsumerOptions.noGroup(), Codec.utf8(), record -> times.add(record.time())))
        {
            KafkaCluster.await("all", () -> all.poll(9, Duration.ofMillis(100)) >= 0 && times.size() == 3);
        }

        assertEquals(List.of("d=1"), consume(ConsumerOptions.noGroup().withStart(Start.time(times.get(2))), 1));
    }

    @Test
    void aSlowNativeGroupGetsAnErrorUntilItIsResetToTheBeginning() throws Exception
    {
        assertSlowGroupFails();
        state.group("slow").reset(Start.sequence(3));
        assertSlowGroupFails();

        state.group("slow").reset(Start.oldest());
        assertEquals(List.of("b=1"), consume(ConsumerOptions.group("slow"), 1));
    }

    @Test
    void aNewGroupStartsAtASequence() throws Exception
    {
        state.group("later").reset(Start.sequence(3));
        assertEquals(List.of("c=2"), consume(ConsumerOptions.group("later"), 1));
    }

    private void assertSlowGroupFails() throws Exception
    {
        assertEquals(Reason.TRUNCATED,
            assertThrows(PartitionException.class, () -> consume(ConsumerOptions.group("slow"), 1)).reason());
        KafkaCluster.await("the end of the lease",
            () -> state.group("slow").status().orElseThrow().consumers().isEmpty());
    }

    @Test
    void aGroupAtTheBeginningStartsBeforeTheJournalForKafkaClients() throws Exception
    {
        state.group("reset").reset(Start.oldest());

        assertEquals(0, cluster.consumer("group.id", "reset").committed(Set.of(STATE)).get(STATE).offset());
    }

    @Test
    void aNumberedProducerFindsItsLastRecordAmongTheCompactedOnes() throws Exception
    {
        try (NumberedProducer<String> numbered = state.openProducer("import", Codec.utf8()))
        {
            assertEquals(Optional.empty(), numbered.send(1, io.synod.topics.ProducerRecord.of("d", "1")).get());
        }
    }

    @Test
    void aNumberedProducerWhoseLastRecordWasReplacedDoesNotOpenUnlessTheTopicAllowsIt() throws Exception
    {
        create("replaced", EAGER);
        final Topic topic = topics.open("replaced").get();
        try (NumberedProducer<String> numbered = topic.openProducer("import", Codec.utf8()))
        {
            numbered.send(1, io.synod.topics.ProducerRecord.of("a", "old")).get();
        }
        final long newer = topic.producer(Codec.utf8()).send("a", "new").get().sequence();
        KafkaCluster.await("the truncation", () -> cluster.node(0).logs().describe("replaced/0").get().leader()
            .filter(leader -> leader.firstSequence() > newer).isPresent());

        assertTrue(assertThrows(SynodException.class, () -> topic.openProducer("import", Codec.utf8()))
            .getMessage().contains("compaction has removed its last record"));
        set("replaced", "synod.strict.producers", "false").get();
        Topics.on(cluster.members().newClient().logs()).open("replaced").get().openProducer("import", Codec.utf8())
            .close();
    }

    @Test
    void aDamagedFileIsRebuiltWhileTheMemberRuns() throws Exception
    {
        try (KafkaCluster three = KafkaCluster.start(3))
        {
            three.admin().createTopics(List.of(new NewTopic("prices", 1, (short)3).configs(EAGER))).all().get();
            final KafkaProducer<String, String> producer = three.producer();
            final List<Future<?>> sent = IntStream.range(0, 200).<Future<?>>mapToObj(
                key -> producer.send(new ProducerRecord<>("prices", "key" + key, "v".repeat(1000)))).toList();
            sent.get(sent.size() - 1).get();
            final NamedLogs logs = three.node(0).logs();
            KafkaCluster.await("the truncation", () -> logs.describe("prices/0").get().replicas().stream()
                .allMatch(replica -> replica.firstSequence() > sent.size()));
            final LogDescription log = logs.describe("prices/0").get();
            try (Stream<Path> files = Files.walk(three.members().directory(log.leader().orElseThrow().member())
                .resolve("logs/" + log.info().id() + "/scratch")))
            {
                final Path file = files.filter(Files::isRegularFile)
                    .max(Comparator.comparing(path -> path.toFile().length())).orElseThrow();
                final byte[] bytes = Files.readAllBytes(file);
                bytes[bytes.length / 2] ^= 1;
                Files.write(file, bytes, StandardOpenOption.WRITE);
            }

            final KafkaConsumer<String, String> consumer = three.consumer("auto.offset.reset", "earliest");
            consumer.assign(List.of(new TopicPartition("prices", 0)));
            assertEquals(sent.size(), KafkaCluster.poll(consumer, sent.size()).size());
        }
    }

    @Test
    void whatCompactionCannotSupportIsRejected() throws Exception
    {
        failureOf(InvalidRecordException.class, cluster.producer().send(new ProducerRecord<>("state", "no key")));
        failureOf(
            PolicyViolationException.class, admin.deleteRecords(Map.of(STATE, RecordsToDelete.beforeOffset(1))).all());
        assertTrue(failureOf(SynodException.class, topics.deleteBefore("state", 0, 2)).contains("tombstones"));

        final Topic plain = cluster.createTopic("plain", 1);
        assertTrue(failureOf(InvalidConfigurationException.class, set("plain", "cleanup.policy", "compact"))
            .contains("synod topic compact"));
        assertTrue(failureOf(IllegalArgumentException.class, topics.alter(
            "plain", options -> Topics.withCompaction(options, Map.of()))).contains("synod topic compact plain"));
        assertThrows(IllegalArgumentException.class, () -> plain.consumer(
            ConsumerOptions.noGroup().withErrorPolicy(ErrorPolicy.deadLetter(state)), Codec.utf8(), record -> {}));
    }

    @Test
    void theChangelogOfAWindowedStoreIsCreatedGrownAndAltered() throws Exception
    {
        final Map<String, String> configs = Map.of("cleanup.policy", "compact,delete", "retention.ms", "90000000",
            "message.timestamp.type", "CreateTime", "min.compaction.lag.ms", "5", "segment.bytes", "52428800");
        create("windows", configs);
        admin.createPartitions(Map.of("windows", NewPartitions.increaseTo(2))).all().get();
        final ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, "windows");
        final Config described = admin.describeConfigs(List.of(resource)).all().get().get(resource);
        configs.forEach((key, value) -> assertEquals(value, described.get(key).value()));

        set("windows", "retention.ms", "80000000").get();
        cluster.node(0).logs().drop("windows/1").get();
        topics.repair("windows").get();
        final LogOptions stored = cluster.node(0).logs().find("windows/1").get().orElseThrow().options();
        assertTrue(
            Compaction.removesKeys(stored) && TopicLogs.storesBatches(stored) && stored.retentionAge().isEmpty());
        assertEquals(Optional.of(Duration.ofSeconds(80_000)), Compaction.chosen(stored).retentionAge());

        set("windows", "cleanup.policy", "compact").get();
        assertEquals(Optional.empty(), Compaction.chosen(topics.open("windows").get().info().options()).retentionAge());
    }

    @Test
    void theStartMovesWithTheRetention() throws Exception
    {
        final TopicPartition aged = new TopicPartition("aged", 0);
        final Topic topic = topics.create("aged", 1,
            Topics.withCompaction(LogOptions.defaults(), Map.of()).withRetentionAge(Duration.ofMillis(1))).get();
        topic.producer(Codec.utf8()).send("a", "1").get();
        KafkaCluster.await("the deletion", () -> status(topic).firstSequence() == 2);

        assertEquals(1, admin.listOffsets(Map.of(aged, OffsetSpec.earliest())).partitionResult(aged).get().offset());
        final RawKafka raw = cluster.raw(0);
        KafkaCluster.await("the error", () ->
            Wire.fetch(raw, "aged", 0).errorCode() == Errors.OFFSET_OUT_OF_RANGE.code());
    }
}
