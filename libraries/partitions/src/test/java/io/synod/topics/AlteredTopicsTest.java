// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

import io.synod.Codec;
import io.synod.LogOptions;
import io.synod.NamedLogs;
import io.synod.Start;
import io.synod.failure.Reason;
import io.synod.messaging.AtomicAppender;
import io.synod.messaging.AtomicBatch;
import io.synod.store.Op;
import io.synod.store.Store;
import io.synod.store.Txn;
import io.synod.support.Causes;
import io.synod.testing.LocalCluster;
import io.synod.topics.compaction.Compaction;
import io.synod.topics.format.GroupKeys;
import io.synod.topics.format.TopicLogs;
import io.synod.transactions.PartitionedStore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Changes the options of topics and adds partitions, on a cluster in this JVM. */
@Tag("slow")
@Tag("once")
class AlteredTopicsTest
{
    private static final Duration LEASE = Duration.ofMinutes(2);
    private static final Duration WEEK = Duration.ofDays(7);
    private static final ConsumerOptions FROM_NOW = ConsumerOptions.group("g").withLease(LEASE).withStart(Start.now());
    private static final GroupKeys KEYS = new GroupKeys("g");

    private static LocalCluster cluster;
    private static NamedLogs logs;
    private static Topics topics;

    @BeforeAll
    static void start()
    {
        cluster = LocalCluster.builder(1).namedLogs().start();
        logs = cluster.newClient().logs();
        topics = Topics.on(logs);
    }

    @AfterAll
    static void stop()
    {
        cluster.close();
    }

    @Test
    void anInterruptedChangeIsCompletedAndARepairUsesIt() throws Exception
    {
        topics.create("kept", 3).get();
        logs.alter("kept/0", options -> options.withRetentionAge(WEEK).withLeader(0)).get();
        logs.drop("kept/2").get();

        topics.alter("kept", options -> options.withRetentionAge(WEEK).withReplicas(1)).get();
        topics.repair("kept").get();

        for (final String name : List.of("kept/1", "kept/2"))
        {
            assertEquals(Optional.of(WEEK), optionsOf(name).retentionAge());
            assertEquals(1, optionsOf(name).replicas());
            assertTrue(optionsOf(name).leader().isEmpty());
        }
        assertEquals(Optional.empty(), optionsOf("kept/groups").retentionAge());
        assertEquals(1, optionsOf("kept/groups").replicas());
        assertInstanceOf(IllegalArgumentException.class, assertThrows(ExecutionException.class,
            () -> topics.alter("kept", options -> options.withProperty("topic.partitions", "1")).get()).getCause());
        assertFails(Reason.NO_SUCH_LOG, "no topic", () -> topics.alter("absent", options -> options).get());
    }

    @Test
    void whatExistsWithOtherOptionsIsNotTakenForCreated() throws Exception
    {
        final LogOptions brief = LogOptions.defaults().withRetentionAge(Duration.ofSeconds(2));
        final LogOptions lasting = brief.withRetentionAge(WEEK);
        topics.create("brief", 1, brief).get();
        logs.createIfAbsent("brief-log", brief).get();
        PartitionedStore.create(logs, "brief-store", brief).get();

        final String unmet = "retention.ageNs is 2000000000";
        assertFails(Reason.LOG_EXISTS, unmet, () -> topics.create("brief", 1, lasting).get());
        assertFails(Reason.LOG_EXISTS, unmet, () -> logs.createIfAbsent("brief-log", lasting).get());
        assertFails(Reason.LOG_EXISTS, unmet, () -> PartitionedStore.create(logs, "brief-store", lasting).get());
        assertFails(Reason.LOG_EXISTS, "synod topic compact",
            () -> topics.create("brief", 1, Topics.withCompaction(brief, Map.of())).get());

        for (final LogOptions met : List.of(brief, LogOptions.defaults()))
        {
            topics.create("brief", 1, met).get();
            logs.createIfAbsent("brief-log", met).get();
            PartitionedStore.create(logs, "brief-store", met).get();
        }
    }

    @Test
    void aCompactedTopicGetsARetentionOnlyWithThePolicyThatDeletesLiveKeys() throws Exception
    {
        topics.create("prices", 1, Topics.withCompaction(LogOptions.defaults(), Map.of())).get();
        for (final UnaryOperator<LogOptions> change : List.<UnaryOperator<LogOptions>>of(
            options -> options.withRetentionAge(WEEK), options -> options.withRetentionMaxBytes(1 << 30),
            options -> Topics.withCompaction(options.withRetentionAge(WEEK), Map.of("segment.ms", "5"))))
        {
            assertTrue(assertThrows(ExecutionException.class, () -> topics.alter("prices", change).get())
                .getMessage().contains("would delete the only record"));
        }
        assertTrue(Compaction.keepsLiveKeys(optionsOf("prices/0")));

        topics.alter("prices", options ->
            Topics.withCompaction(options.withRetentionAge(WEEK), Map.of("cleanup.policy", "compact,delete"))).get();
        topics.alter("prices", options -> options.withRetentionAge(LEASE)).get();
        assertEquals(Optional.of(LEASE), Compaction.chosen(optionsOf("prices/0")).retentionAge());
    }

    @Test
    void concurrentChangesLeaveAllPartitionsEqual() throws Exception
    {
        topics.create("rivals", 2).get();
        CompletableFuture.allOf(topics.increasePartitions("rivals", 5),
            topics.increasePartitions("rivals", 3).exceptionally(ex -> null),
            topics.alter("rivals", options -> options.withRetentionBytes(1 << 20)),
            topics.alter("rivals", options -> options.withRetentionBytes(2 << 20))).get();

        assertEquals(5, topics.open("rivals").get().partitions());
        for (int partition = 1; partition < 5; partition++)
        {
            assertEquals(optionsOf("rivals/0").retentionBytes(), optionsOf("rivals/" + partition).retentionBytes());
        }
        assertFails(Reason.REJECTED, "cannot have fewer", () -> topics.increasePartitions("rivals", 4).get());
        assertEquals(5, topics.create("rivals", 2).get().partitions());
        assertFails(Reason.LOG_EXISTS, "5 partitions, not 1", () -> topics.create("rivals", 1).get());
    }

    @Test
    void aHalfGrownTopicIsWholeAndALostPartitionIsNot() throws Exception
    {
        topics.create("half", 1).get();
        logs.create("half/2", TopicLogs.partitionOptions(logs.find("half/0").get().orElseThrow())).get();
        assertEquals(1, topics.open("half").get().partitions());
        assertTrue(topics.gaps().get().stream().noneMatch(gap -> gap.topic().equals("half")));
        assertTrue(TopicLogs.isUnused(logs.find("half/2").get().orElseThrow()));

        assertEquals(3, topics.increasePartitions("half", 3).get().partitions());
        assertFalse(TopicLogs.isUnused(logs.find("half/2").get().orElseThrow()));
        logs.drop("half/2").get();
        assertFails(Reason.NO_SUCH_LOG, "lacks the log half/2", () -> topics.increasePartitions("half", 4).get());
        logs.drop("half/0").get();
        assertEquals(List.of("half/0", "half/2"), topics.repair("half").get());
        assertEquals(3, topics.open("half").get().partitions());
    }

    @Test
    void openClientsUseAnAddedPartitionFromItsFirstRecord() throws Exception
    {
        topics.create("open", 1).get();
        topics.create("broken", 1).get();
        final Producer<String> producer = topics.open("open").get().producer(Codec.utf8());
        final Producer<String> ofBroken = topics.open("broken").get().producer(Codec.utf8());
        final List<String> ofGroup = new ArrayList<>();
        final List<String> alone = new ArrayList<>();
        try (TopicConsumer member = consumer("open", FROM_NOW, ofGroup);
            TopicConsumer single = consumer("open", ConsumerOptions.noGroup().withStart(Start.now()), alone);
            TopicConsumer blind = consumer("broken", ConsumerOptions.noGroup(), new ArrayList<>()))
        {
            pollUntil(() -> member.assignments().size() == 1, member);
            topics.increasePartitions("open", 2).get();
            topics.increasePartitions("broken", 2).get();
            logs.drop("broken/1").get();
            append("open", 1, "first");
            // As if the group had begun during the growth.
            commit("open", Op.delete(KEYS.offset(1)));

            pollUntil(() -> ofGroup.size() == 1 && alone.size() == 1, member, single);
            assertEquals(List.of(List.of("first"), List.of("first")), List.of(ofGroup, alone));
            pollUntil(() -> producer.encode(null, "", Map.of()).partition() == 1, member);

            assertFails(Reason.NO_SUCH_LOG, "broken/1", () -> pollUntil(() -> false, blind));
            assertFails(Reason.NO_SUCH_LOG, "broken/1",
                () -> pollUntil(() -> ofBroken.encode("k", "", Map.of()) == null));
        }
    }

    @Test
    void aStoppedGroupStartsAnAddedPartitionAtItsFirstRecordAndANewGroupAtItsStart() throws Exception
    {
        final Topic stale = topics.create("stopped", 1).get();
        stale.group("g").reset(Start.now());
        topics.increasePartitions("stopped", 3).get();
        append("stopped", 1, "one");
        append("stopped", 2, "two");
        try (Store store = Store.on(stale.groupsLog()))
        {
            assertEquals("1", store.get(KEYS.offset(1)).get().orElseThrow().text());
        }
        commit("stopped", Op.delete(KEYS.offset(2)));

        stale.consumer(ConsumerOptions.group("new").withStart(Start.now()), Codec.utf8(), record -> {}).close();
        assertEquals(0, stale.group("new").status().orElseThrow().lag());
        assertEquals(2, stale.group("g").status().orElseThrow().lag());
        final List<String> seen = new ArrayList<>();
        try (TopicConsumer consumer = consumer("stopped", FROM_NOW, seen))
        {
            pollUntil(() -> seen.size() == 2, consumer);
        }
        assertEquals(Set.of("one", "two"), Set.copyOf(seen));
    }

    @Test
    void theTargetOfAnAtomicAppenderGrowsAndKeepsEverythingWithoutALimit() throws Exception
    {
        final AtomicAppender appender = AtomicAppender.open(logs, "appender").get();
        final LogOptions unlimited = appender.targetOptions(LogOptions.defaults());
        topics.create("target", 1, unlimited).get();

        topics.alter("target", options -> options.withRetentionAge(WEEK)).get();
        assertEquals(OptionalLong.empty(), optionsOf("target/0").retentionBytes());
        topics.alter("target", LogOptions::withoutRetentionAge).get();
        topics.increasePartitions("target", 2).get();
        assertEquals(unlimited.retentionBytes(), optionsOf("target/1").retentionBytes());

        final Topic target = topics.create("target", 1, unlimited).get();
        assertTrue(appender.append(new AtomicBatch()
            .add("target/1", target.producer(Codec.utf8()).encode("k", "atomic", Map.of()).command())).get());
        final List<String> seen = new ArrayList<>();
        try (TopicConsumer consumer = consumer("target", ConsumerOptions.noGroup(), seen))
        {
            pollUntil(() -> !seen.isEmpty(), consumer);
        }
        assertEquals(List.of("atomic"), seen);
    }

    private static LogOptions optionsOf(final String log) throws Exception
    {
        return logs.find(log).get().orElseThrow().options();
    }

    private static TopicConsumer consumer(final String topic, final ConsumerOptions options, final List<String> seen)
        throws Exception
    {
        return topics.open(topic).get().consumer(options, Codec.utf8(), record -> seen.add(record.value()));
    }

    private static void append(final String name, final int partition, final String value) throws Exception
    {
        final Topic topic = topics.open(name).get();
        topic.partitionLog(partition).append(topic.producer(Codec.utf8()).encode("k", value, Map.of()).command()).get();
    }

    private static void commit(final String topic, final Op step) throws Exception
    {
        try (Store store = Store.on(logs.log(topic + "/groups")))
        {
            store.commit(Txn.of(step)).get();
        }
    }

    private static void pollUntil(final BooleanSupplier isDone, final TopicConsumer... consumers)
        throws InterruptedException
    {
        final IdleStrategy idle = new SleepingMillisIdleStrategy(1);
        final long startNs = System.nanoTime();
        while (!isDone.getAsBoolean())
        {
            assertTrue(System.nanoTime() - startNs < LEASE.toNanos() / 2, "the condition does not become true");
            idle.idle();
            for (final TopicConsumer consumer : consumers)
            {
                consumer.poll(10, Duration.ofMillis(5));
            }
        }
    }

    private static void assertFails(final Reason reason, final String text, final Executable call)
    {
        final Throwable thrown = assertThrows(Exception.class, call);
        assertEquals(reason, Causes.reasonOf(thrown), thrown::toString);
        assertTrue(thrown.getMessage().contains(text), thrown::toString);
    }
}
