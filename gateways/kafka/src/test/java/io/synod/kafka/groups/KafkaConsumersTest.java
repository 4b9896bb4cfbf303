// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.groups;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.MemberToRemove;
import org.apache.kafka.clients.admin.RemoveMembersFromConsumerGroupOptions;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.FencedInstanceIdException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.GroupNotEmptyException;
import org.apache.kafka.common.errors.GroupSubscribedToTopicException;
import org.apache.kafka.common.errors.InconsistentGroupProtocolException;
import org.apache.kafka.common.errors.UnknownMemberIdException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

import io.synod.Codec;
import io.synod.Start;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.kafka.KafkaCluster;
import io.synod.support.Futures;
import io.synod.topics.ConsumerOptions;
import io.synod.topics.GroupStatus;
import io.synod.topics.PartitionStatus;
import io.synod.topics.Producer;
import io.synod.topics.RecordId;
import io.synod.topics.Topic;
import io.synod.topics.TopicConsumer;
import io.synod.topics.Topics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Kafka's own consumer and admin client against three members. */
@Tag("once")
@Tag("slow")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class KafkaConsumersTest
{
    private static KafkaCluster cluster;

    private final List<ConsumerRecord<String, String>> seen = new ArrayList<>();
    private final List<TopicPartition> revoked = new ArrayList<>();

    @BeforeAll
    static void start() throws Exception
    {
        cluster = KafkaCluster.start(3);
    }

    @AfterEach
    void closeClients()
    {
        cluster.closeClients();
    }

    @AfterAll
    static void stop()
    {
        cluster.close();
    }

    private KafkaConsumer<String, String> member(final String group, final String topic, final String... settings)
    {
        final KafkaConsumer<String, String> consumer = cluster.consumer(Stream.concat(Stream.of("group.id", group,
            "auto.offset.reset", "earliest", "heartbeat.interval.ms", "100", "fetch.max.wait.ms", "20"),
            Stream.of(settings)).toArray(String[]::new));
        consumer.subscribe(List.of(topic), new ConsumerRebalanceListener()
        {
            @Override
            public void onPartitionsRevoked(final Collection<TopicPartition> partitions)
            {
                revoked.addAll(partitions);
            }

            @Override
            public void onPartitionsAssigned(final Collection<TopicPartition> partitions)
            {
            }
        });
        return consumer;
    }

    private void pollUntil(final Callable<Boolean> condition, final List<KafkaConsumer<String, String>> consumers)
        throws Exception
    {
        KafkaCluster.await("the consumers", () ->
        {
            consumers.forEach(consumer -> consumer.poll(Duration.ofMillis(10)).forEach(seen::add));
            return condition.call();
        });
    }

    private static void send(final Topic topic, final int from, final int limit) throws Exception
    {
        final Producer<String> producer = topic.producer(Codec.utf8());
        final List<CompletableFuture<RecordId>> sent = new ArrayList<>();
        for (int number = from; number < limit; number++)
        {
            sent.add(producer.send("key" + number, Integer.toString(number)));
        }
        Futures.all(sent).get();
    }

    private void assertSeenOnce(final int count)
    {
        assertEquals(IntStream.range(0, count).boxed().toList(),
            seen.stream().map(record -> Integer.valueOf(record.value())).sorted().toList());
    }

    private static Throwable failureOf(final KafkaFuture<?> future)
    {
        return assertThrows(ExecutionException.class, future::get).getCause();
    }

    private static Map<TopicPartition, OffsetAndMetadata> offsetsOf(final Admin admin, final String group)
        throws Exception
    {
        return admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get();
    }

    @Test
    void eagerMembersShareATopicAndHandItOverWithoutRepeats() throws Exception
    {
        final Topic topic = cluster.createTopic("eager", 4);
        send(topic, 0, 40);
        final KafkaConsumer<String, String> first = member("eager", "eager", "client.id", "first");
        pollUntil(() -> seen.size() >= 40, List.of(first));
        final KafkaConsumer<String, String> second = member("eager", "eager", "client.id", "second");
        pollUntil(() -> first.assignment().size() == 2 && second.assignment().size() == 2, List.of(first, second));
        assertEquals(4, Set.copyOf(revoked).size());
        send(topic, 40, 80);
        pollUntil(() -> seen.size() >= 80, List.of(first, second));

        KafkaCluster.await("the owners", () -> topic.group("eager").status().orElseThrow().partitions().stream()
            .map(PartitionStatus::owner).sorted().toList()
            .equals(List.of("kafka:first", "kafka:first", "kafka:second", "kafka:second")));
        first.close();
        send(topic, 80, 120);
        pollUntil(() -> seen.size() >= 120, List.of(second));
        second.commitSync();
        assertSeenOnce(120);
        send(topic, 120, 125);
        assertEquals(5, topic.group("eager").status().orElseThrow().lag());
    }

    @Test
    void cooperativeMembersKeepWhatDoesNotMove() throws Exception
    {
        final Topic topic = cluster.createTopic("sticky", 4);
        send(topic, 0, 40);
        final String[] settings = {"partition.assignment.strategy", CooperativeStickyAssignor.class.getName()};
        final KafkaConsumer<String, String> first = member("sticky", "sticky", settings);
        pollUntil(() -> seen.size() >= 40, List.of(first));
        final KafkaConsumer<String, String> second = member("sticky", "sticky", settings);
        pollUntil(() -> second.assignment().size() == 2, List.of(first, second));
        assertEquals(second.assignment(), Set.copyOf(revoked));
        assertEquals(2, revoked.size());
    }

    @Test
    void aStaticMemberReturnsWithoutARebalanceAndFencesItsPredecessor() throws Exception
    {
        cluster.createTopic("static", 2);
        final KafkaConsumer<String, String> one = member("static", "static", "group.instance.id", "one");
        final KafkaConsumer<String, String> two = member("static", "static", "group.instance.id", "two");
        pollUntil(() -> one.assignment().size() == 1 && two.assignment().size() == 1, List.of(one, two));
        final int generation = two.groupMetadata().generationId();

        final KafkaConsumer<String, String> again = member("static", "static", "group.instance.id", "one");
        pollUntil(() -> !again.assignment().isEmpty(), List.of(again, two));
        assertEquals(one.assignment(), again.assignment());
        assertEquals(generation, again.groupMetadata().generationId());
        assertThrows(FencedInstanceIdException.class, () -> pollUntil(() -> false, List.of(one)));

        again.close();
        cluster.admin().removeMembersFromConsumerGroup("static",
            new RemoveMembersFromConsumerGroupOptions(List.of(new MemberToRemove("one")))).all().get();
        pollUntil(() -> two.assignment().size() == 2, List.of(two));
    }

    @Test
    void theAdminClientListsDescribesResetsAndDeletesAGroupWithAnyName() throws Exception
    {
        final String group = "billing / für alle";
        final Topic topic = cluster.createTopic("administered", 2);
        final TopicPartition zero = new TopicPartition("administered", 0);
        final TopicPartition one = new TopicPartition("administered", 1);
        final Admin admin = cluster.admin();
        final KafkaConsumer<String, String> consumer =
            member(group, "administered", "enable.auto.commit", "false", "client.id", "clerk");
        pollUntil(() -> consumer.assignment().size() == 2, List.of(consumer));
        consumer.commitSync(Map.of(zero, new OffsetAndMetadata(0, "né 1"), one, new OffsetAndMetadata(7)));

        // While the coordinator moves, every broker may leave the list to another.
        KafkaCluster.await("the group", () -> admin.listGroups().all().get().contains(new GroupListing(
            group, Optional.of(GroupType.CLASSIC), "consumer", Optional.of(GroupState.STABLE))));
        final ConsumerGroupDescription described = admin.describeConsumerGroups(List.of(group)).all().get().get(group);
        assertEquals("range", described.partitionAssignor());
        assertEquals(List.of("clerk/127.0.0.1"),
            described.members().stream().map(each -> each.clientId() + each.host()).toList());
        assertEquals(Set.of(zero, one), described.members().iterator().next().assignment().topicPartitions());
        assertEquals(Map.of(zero, new OffsetAndMetadata(0, "né 1"), one, new OffsetAndMetadata(7)),
            offsetsOf(admin, group));
        assertEquals(List.of(GroupNames.toSynod(group)), topic.groups().stream().map(GroupStatus::group).toList());

        final Map<TopicPartition, OffsetAndMetadata> reset = Map.of(zero, new OffsetAndMetadata(3));
        assertInstanceOf(UnknownMemberIdException.class,
            failureOf(admin.alterConsumerGroupOffsets(group, reset).all()));
        assertInstanceOf(GroupNotEmptyException.class, failureOf(admin.deleteConsumerGroups(List.of(group)).all()));
        assertInstanceOf(GroupSubscribedToTopicException.class,
            failureOf(admin.deleteConsumerGroupOffsets(group, Set.of(one)).all()));

        consumer.close();
        admin.alterConsumerGroupOffsets(group, reset).all().get();
        admin.deleteConsumerGroupOffsets(group, Set.of(one)).all().get();
        assertEquals(reset, offsetsOf(admin, group));
        admin.deleteConsumerGroups(List.of(group)).all().get();
        assertEquals(List.of(), topic.groups());
        assertInstanceOf(GroupIdNotFoundException.class, failureOf(admin.describeConsumerGroups(List.of(group)).all()));
    }

    @Test
    void nativeAndKafkaConsumersTakeTurnsInOneGroup() throws Exception
    {
        final Topic topic = cluster.createTopic("turns", 2);
        final TopicPartition zero = new TopicPartition("turns", 0);
        send(topic, 0, 10);
        final KafkaConsumer<String, String> kafka = member("turns", "turns");
        pollUntil(() -> seen.size() >= 10, List.of(kafka));
        kafka.commitSync();
        KafkaCluster.await("the members", () -> !topic.group("turns").status().orElseThrow().consumers().isEmpty());
        final List<String> values = new ArrayList<>();
        final Callable<TopicConsumer> opener =
            () -> topic.consumer(ConsumerOptions.group("turns"), Codec.utf8(), r -> values.add(r.value()));
        assertTrue(assertThrows(SynodException.class, opener::call).getMessage().contains("Kafka clients"));
        assertEquals(Reason.REJECTED,
            assertThrows(SynodException.class, () -> topic.group("turns").reset(Start.now())).reason());

        kafka.close();
        KafkaCluster.await("no members", () -> topic.group("turns").status().orElseThrow().consumers().isEmpty());
        send(topic, 10, 13);
        try (TopicConsumer own = opener.call())
        {
            KafkaCluster.await("the rest", () -> own.poll(10, Duration.ofMillis(10)) >= 0 && values.size() >= 3);
            assertEquals(List.of("10", "11", "12"), values.stream().sorted().toList());
            assertThrows(InconsistentGroupProtocolException.class,
                () -> pollUntil(() -> false, List.of(member("turns", "turns"))));
            final Admin admin = cluster.admin();
            assertInstanceOf(UnknownMemberIdException.class,
                failureOf(admin.alterConsumerGroupOffsets("turns", Map.of(zero, new OffsetAndMetadata(0))).all()));
            assertInstanceOf(GroupNotEmptyException.class,
                failureOf(admin.deleteConsumerGroups(List.of("turns")).all()));
        }

        KafkaCluster.await("no consumers", () -> topic.group("turns").status().orElseThrow().consumers().isEmpty());
        assertEquals(13,
            offsetsOf(cluster.admin(), "turns").values().stream().mapToLong(OffsetAndMetadata::offset).sum());
        topic.group("turns").reset(Start.oldest());
        seen.clear();
        pollUntil(() -> seen.size() >= 13, List.of(member("turns", "turns", "auto.offset.reset", "none")));
        assertSeenOnce(13);
    }

    /** It runs last, because it stops a member. */
    @Test
    @Order(Integer.MAX_VALUE)
    void theNextCoordinatorContinuesTheGeneration() throws Exception
    {
        final Topic topic = cluster.createTopic("failover", 4);
        final KafkaConsumer<String, String> first = member("failover", "failover", "enable.auto.commit", "false");
        final KafkaConsumer<String, String> second = member("failover", "failover", "enable.auto.commit", "false");
        final List<KafkaConsumer<String, String>> both = List.of(first, second);
        pollUntil(() -> first.assignment().size() == 2 && second.assignment().size() == 2, both);
        send(topic, 0, 40);
        pollUntil(() -> seen.size() >= 40, both);
        both.forEach(KafkaConsumer::commitSync);
        final ConsumerGroupMetadata before = first.groupMetadata();
        revoked.clear();

        final int coordinator =
            cluster.admin().describeConsumerGroups(List.of("failover")).all().get().get("failover").coordinator().id();
        cluster.stop(coordinator);
        final Topic reopened = Topics.on(cluster.node((coordinator + 1) % 3).logs()).open("failover").get();
        assertEquals(40, offsetsOf(cluster.admin(), "failover").values().stream()
            .mapToLong(OffsetAndMetadata::offset).sum());
        send(reopened, 40, 80);
        pollUntil(() -> seen.size() >= 80, both);
        both.forEach(KafkaConsumer::commitSync);
        assertSeenOnce(80);
        assertEquals(before, first.groupMetadata());
        assertEquals(List.of(), revoked);
        KafkaCluster.await("the members and no lag", () -> reopened.group("failover").status()
            .filter(status -> status.consumers().size() == 2 && status.lag() == 0).isPresent());
    }
}
