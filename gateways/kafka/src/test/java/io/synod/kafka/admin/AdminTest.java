// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.admin;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.AlterConfigsOptions;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.CreatePartitionsOptions;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.CreateTopicsResult;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicCollection;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.AlterConfigsResponseData;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsResponseData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.LogInfo;
import io.synod.kafka.KafkaCluster;
import io.synod.kafka.RawKafka;
import io.synod.kafka.protocol.Apis;
import io.synod.testing.LocalCluster;
import io.synod.testkit.Steady;
import io.synod.topics.Topics;
import io.synod.topics.format.TopicLogs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Administers topics with Kafka's admin client, and with every version of each request. */
@Tag("slow")
@Tag("once")
final class AdminTest
{
    private static final byte TOPIC = ConfigResource.Type.TOPIC.id();

    private static KafkaCluster cluster;
    private static Admin admin;
    private static RawKafka raw;

    @BeforeAll
    static void start() throws Exception
    {
        cluster = new KafkaCluster(Steady.of(LocalCluster.builder(2)::option).namedLogs().start(),
            config -> config.withDefaultPartitions(2));
        admin = cluster.admin("default.api.timeout.ms", "120000");
        raw = cluster.raw(1);
    }

    @AfterAll
    static void stop()
    {
        cluster.close();
    }

    private static void assertFails(final Errors expected, final Future<?> result)
    {
        final Throwable cause = assertThrows(ExecutionException.class, result::get).getCause();
        assertEquals(expected, Errors.forException(cause), cause.toString());
    }

    private static CreateTopicsResult create(final NewTopic topic)
    {
        return admin.createTopics(List.of(topic));
    }

    private static NewTopic small(final String name)
    {
        return new NewTopic(name, 1, (short)1);
    }

    private static TopicDescription describe(final String name) throws Exception
    {
        return admin.describeTopics(List.of(name)).allTopicNames().get().get(name);
    }

    private static Config configsOf(final ConfigResource.Type type, final String name) throws Exception
    {
        return admin.describeConfigs(List.of(new ConfigResource(type, name))).all().get().values().iterator().next();
    }

    private static String configOf(final String topic, final String key) throws Exception
    {
        return configsOf(ConfigResource.Type.TOPIC, topic).get(key).value();
    }

    private static Future<Void> edit(final String topic, final OpType operation, final String key, final String value)
    {
        return admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.TOPIC, topic),
            List.of(new AlterConfigOp(new ConfigEntry(key, value), operation)))).all();
    }

    private static List<LogInfo> logsOf(final String topic) throws Exception
    {
        return cluster.node(0).logs().list(topic + "/").get();
    }

    private static int[] versionsOf(final ApiKeys key)
    {
        final Apis.Api api = cluster.apis().find(key.id);
        return IntStream.rangeClosed(api.minVersion(), api.maxVersion()).toArray();
    }

    @Test
    void createsATopicWithTheDefaultsAndAsManyReplicasAsThereAreMembers() throws Exception
    {
        final CreateTopicsResult result = create(
            new NewTopic("_defaults", Optional.empty(), Optional.empty()).configs(Map.of("retention.ms", "60000")));
        assertEquals(2, result.numPartitions("_defaults").get());
        assertEquals(2, result.replicationFactor("_defaults").get());
        assertEquals("60000", result.config("_defaults").get().get("retention.ms").value());
        assertEquals(describe("_defaults").topicId(), result.topicId("_defaults").get());
        assertEquals(3, logsOf("kafka/x_defaults").get(0).options().replicas(), "for when the cluster grows");
        assertEquals(Optional.of(Duration.ofMinutes(1)), logsOf("kafka/x_defaults").get(1).options().retentionAge());
        assertFails(Errors.TOPIC_ALREADY_EXISTS, create(small("_defaults")).all());
    }

    @Test
    void anInvalidOrOnlyValidatedTopicIsNotCreated() throws Exception
    {
        admin.createTopics(List.of(small("never")), new CreateTopicsOptions().validateOnly(true)).all().get();
        assertFails(Errors.INVALID_PARTITIONS, create(new NewTopic("never", 0, (short)1)).all());
        assertFails(Errors.INVALID_PARTITIONS, create(new NewTopic("never", 1025, (short)1)).all());
        assertFails(Errors.INVALID_REPLICATION_FACTOR, create(new NewTopic("never", 1, (short)10)).all());
        assertFails(Errors.INVALID_REPLICA_ASSIGNMENT, create(new NewTopic("never", Map.of(0, List.of(0)))).all());
        assertFails(Errors.INVALID_CONFIG, create(small("never").configs(Map.of("x".repeat(32_760), "1"))).all());
        assertFails(Errors.INVALID_TOPIC_EXCEPTION, create(small("never/more")).all());
        final CreateTopicsRequestData twice = creation("never");
        twice.topics().add(creation("never").topics().iterator().next().duplicate());
        assertEquals(Errors.INVALID_REQUEST.code(),
            raw.call(twice, 7, CreateTopicsResponseData.class).topics().find("never").errorCode());
        assertEquals(List.of(), logsOf("never"));
    }

    @Test
    void altersAllPartitionsAndNewOnesToo() throws Exception
    {
        create(new NewTopic("altered", 2, (short)1).configs(Map.of("segment.ms", "5"))).all().get();
        edit("altered", OpType.SET, "retention.bytes", "1000").get();
        edit("altered", OpType.DELETE, "segment.ms", null).get();
        edit("altered", OpType.DELETE, "errors.deadletterqueue.group.enable", null).get();
        admin.createPartitions(Map.of("altered", NewPartitions.increaseTo(3))).all().get();
        for (final LogInfo log : logsOf("altered").subList(0, 3))
        {
            assertEquals(1000 + (16 << 20), log.options().retentionMaxBytes().orElseThrow());
            assertEquals(Map.of("retention.bytes", "1000"), TopicLogs.configsOf(log.options()));
        }
        assertEquals(2, cluster.producer().send(new ProducerRecord<>("altered", 2, "k", "v")).get().partition());

        create(new NewTopic("policies", 1, (short)1).configs(Map.of("cleanup.policy", "compact"))).all().get();
        edit("policies", OpType.APPEND, "cleanup.policy", "delete").get();
        assertEquals("compact,delete", configOf("policies", "cleanup.policy"));
        edit("policies", OpType.SUBTRACT, "cleanup.policy", "compact").get();
        assertEquals("delete", configOf("policies", "cleanup.policy"));
    }

    @Test
    void aRejectedOrOnlyValidatedChangeLeavesTheTopicAsItIs() throws Exception
    {
        create(new NewTopic("kept", 2, (short)1)).all().get();
        final List<LogInfo> before = logsOf("kept");
        final ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, "kept");
        final AlterConfigOp valid = new AlterConfigOp(new ConfigEntry("retention.ms", "1"), OpType.SET);
        admin.incrementalAlterConfigs(Map.of(topic, List.of(valid)), new AlterConfigsOptions().validateOnly(true))
            .all().get();
        assertFails(Errors.INVALID_CONFIG, admin.incrementalAlterConfigs(Map.of(topic,
            List.of(valid, new AlterConfigOp(new ConfigEntry("segment.ms", "1"), OpType.APPEND)))).all());
        assertFails(Errors.INVALID_REQUEST, admin.incrementalAlterConfigs(
            Map.of(new ConfigResource(ConfigResource.Type.BROKER, "0"), List.of(valid))).all());
        admin.createPartitions(Map.of("kept", NewPartitions.increaseTo(3)),
            new CreatePartitionsOptions().validateOnly(true)).all().get();
        for (final int count : List.of(1, 2, 1025))
        {
            assertFails(Errors.INVALID_PARTITIONS,
                admin.createPartitions(Map.of("kept", NewPartitions.increaseTo(count))).all());
        }
        assertEquals(before.stream().map(LogInfo::options).toList(),
            logsOf("kept").stream().map(LogInfo::options).toList());
    }

    @Test
    void aMissingTopicIsReportedAsSuch()
    {
        assertFails(Errors.UNKNOWN_TOPIC_OR_PARTITION, edit("missing", OpType.SET, "retention.ms", "1"));
        assertFails(Errors.UNKNOWN_TOPIC_OR_PARTITION, admin.deleteTopics(List.of("missing")).all());
        assertFails(Errors.UNKNOWN_TOPIC_OR_PARTITION,
            admin.createPartitions(Map.of("missing", NewPartitions.increaseTo(3))).all());
        assertFails(Errors.UNKNOWN_TOPIC_OR_PARTITION,
            admin.describeConfigs(List.of(new ConfigResource(ConfigResource.Type.TOPIC, "missing"))).all());
    }

    @Test
    void anIdDeletesOnlyTheTopicThatItWasGivenTo() throws Exception
    {
        final Uuid first = create(small("again")).topicId("again").get();
        admin.deleteTopics(TopicCollection.ofTopicIds(List.of(first))).all().get();
        assertEquals(List.of(), logsOf("again"));
        create(small("again")).all().get();
        assertFails(Errors.UNKNOWN_TOPIC_ID, admin.deleteTopics(TopicCollection.ofTopicIds(List.of(first))).all());
        assertEquals(2, logsOf("again").size());
    }

    @Test
    void describesNativeTopicsAndBrokers() throws Exception
    {
        cluster.createTopic("native", 1);
        assertTrue(configsOf(ConfigResource.Type.TOPIC, "native").entries().stream().allMatch(ConfigEntry::isDefault));
        Topics.on(cluster.node(0).logs())
            .alter("native", options -> options.withRetentionAge(Duration.ofDays(1))).get();
        final ConfigEntry age = configsOf(ConfigResource.Type.TOPIC, "native").get("retention.ms");
        assertEquals("86400000", age.value());
        assertEquals(ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG, age.source());
        assertEquals("2", configsOf(ConfigResource.Type.BROKER, "1").get("num.partitions").value());

        final Map<Integer, Map<String, LogDirDescription>> directories =
            admin.describeLogDirs(List.of(0, 1)).allDescriptions().get();
        assertEquals(Set.of(0, 1), directories.keySet());
        assertTrue(directories.get(1).values().iterator().next().usableBytes().orElseThrow() > 0);
        KafkaCluster.await("the replica's size", () -> Optional.ofNullable(admin.describeLogDirs(List.of(1))
            .allDescriptions().get().get(1).values().iterator().next().replicaInfos()
            .get(new TopicPartition("native", 0))).filter(replica -> replica.size() > 0).isPresent());
    }

    private static CreateTopicsRequestData creation(final String name)
    {
        final CreateTopicsRequestData request = new CreateTopicsRequestData();
        request.topics().add(new CreatableTopic().setName(name).setNumPartitions(1).setReplicationFactor((short)1));
        return request;
    }

    @Test
    void createsAndDeletesInEveryVersion() throws Exception
    {
        final int[] deletions = versionsOf(ApiKeys.DELETE_TOPICS);
        final int[] creations = versionsOf(ApiKeys.CREATE_TOPICS);
        for (int i = 0; i < Math.max(creations.length, deletions.length); i++)
        {
            for (final Errors expected : List.of(Errors.NONE, Errors.TOPIC_ALREADY_EXISTS))
            {
                assertEquals(expected.code(), raw.call(creation("each"), creations[i % creations.length],
                    CreateTopicsResponseData.class).topics().find("each").errorCode());
            }
            final int version = deletions[i % deletions.length];
            final DeleteTopicsRequestData deletion = version < 6 ?
                new DeleteTopicsRequestData().setTopicNames(List.of("each")) : new DeleteTopicsRequestData()
                .setTopics(List.of(new DeleteTopicsRequestData.DeleteTopicState().setName("each")));
            for (final Errors expected : List.of(Errors.NONE, Errors.UNKNOWN_TOPIC_OR_PARTITION))
            {
                assertEquals(expected.code(),
                    raw.call(deletion, version, DeleteTopicsResponseData.class).responses().find("each").errorCode());
            }
        }
    }

    @Test
    void addsPartitionsAndReportsSizesInEveryVersion() throws Exception
    {
        create(new NewTopic("grown", 1, (short)2)).all().get();
        for (final int version : versionsOf(ApiKeys.CREATE_PARTITIONS))
        {
            final CreatePartitionsRequestData request = new CreatePartitionsRequestData().setTimeoutMs(90_000);
            request.topics().add(new CreatePartitionsRequestData.CreatePartitionsTopic().setName("grown")
                .setCount(version + 2).setAssignments(null));
            assertEquals(0,
                raw.call(request, version, CreatePartitionsResponseData.class).results().get(0).errorCode());
            assertEquals(version + 2, TopicLogs.partitionsOf(logsOf("grown").get(0)));
        }
        final DescribeLogDirsRequestData request = new DescribeLogDirsRequestData();
        request.topics().add(
            new DescribeLogDirsRequestData.DescribableLogDirTopic().setTopic("grown").setPartitions(List.of(1, 99)));
        for (final int version : versionsOf(ApiKeys.DESCRIBE_LOG_DIRS))
        {
            KafkaCluster.await("the replica", () -> raw.call(request, version, DescribeLogDirsResponseData.class)
                .results().get(0).topics().stream().flatMap(topic -> topic.partitions().stream()
                .map(each -> topic.name() + each.partitionIndex())).toList().equals(List.of("grown1")));
        }
    }

    @Test
    void altersAndDescribesInEveryVersion() throws Exception
    {
        create(small("configured")).all().get();
        edit("configured", OpType.SET, "synod.batches", "false").get();
        for (final int version : versionsOf(ApiKeys.ALTER_CONFIGS))
        {
            edit("configured", OpType.SET, "retention.bytes", "1").get();
            final AlterConfigsRequestData request = new AlterConfigsRequestData();
            request.resources().add(new AlterConfigsRequestData.AlterConfigsResource().setResourceType(TOPIC)
                .setResourceName("configured"));
            request.resources().iterator().next().configs()
                .add(new AlterConfigsRequestData.AlterableConfig().setName("retention.ms").setValue("900" + version));
            assertEquals(0, raw.call(request, version, AlterConfigsResponseData.class).responses().get(0).errorCode());
            assertEquals("900" + version, configOf("configured", "retention.ms"));
            assertEquals("-1", configOf("configured", "retention.bytes"), "this request replaces all configs");
            assertEquals("false", configOf("configured", "synod.batches"), "except this one");
        }
        for (final int version : versionsOf(ApiKeys.INCREMENTAL_ALTER_CONFIGS))
        {
            final IncrementalAlterConfigsRequestData request = new IncrementalAlterConfigsRequestData();
            request.resources().add(new IncrementalAlterConfigsRequestData.AlterConfigsResource().setResourceType(TOPIC)
                .setResourceName("configured"));
            request.resources().iterator().next().configs().add(
                new IncrementalAlterConfigsRequestData.AlterableConfig().setName("flush.ms").setValue("7" + version));
            assertEquals(0,
                raw.call(request, version, IncrementalAlterConfigsResponseData.class).responses().get(0).errorCode());
            assertEquals("7" + version, configOf("configured", "flush.ms"));
        }
        for (final int version : versionsOf(ApiKeys.DESCRIBE_CONFIGS))
        {
            final List<DescribeConfigsResponseData.DescribeConfigsResult> results = raw.call(
                new DescribeConfigsRequestData().setIncludeSynonyms(true).setResources(List.of(
                resource(TOPIC, "configured").setConfigurationKeys(List.of("retention.ms")),
                resource(ConfigResource.Type.BROKER.id(), "1"), resource(ConfigResource.Type.BROKER.id(), "0"))),
                version, DescribeConfigsResponseData.class).results();
            assertEquals(List.of(List.of("9002", "-1")), results.get(0).configs().stream()
                .map(config -> config.synonyms().stream().map(synonym -> synonym.value()).toList()).toList());
            assertFalse(results.get(1).configs().isEmpty());
            assertEquals(Errors.INVALID_REQUEST.code(), results.get(2).errorCode());
        }
    }

    private static DescribeConfigsRequestData.DescribeConfigsResource resource(final byte type, final String name)
    {
        return new DescribeConfigsRequestData.DescribeConfigsResource().setResourceType(type).setResourceName(name);
    }
}
