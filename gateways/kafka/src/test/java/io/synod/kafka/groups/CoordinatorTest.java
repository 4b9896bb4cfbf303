// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.groups;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.LongStream;

import org.agrona.concurrent.NanoClock;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData.ListedGroup;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartition;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

import io.synod.Codec;
import io.synod.LogOptions;
import io.synod.NamedLogs;
import io.synod.Start;
import io.synod.SynodException;
import io.synod.kafka.KafkaCluster;
import io.synod.kafka.protocol.Access;
import io.synod.kafka.protocol.KafkaErrors;
import io.synod.kafka.protocol.Request;
import io.synod.kafka.term.CoordinatorContext;
import io.synod.store.Store;
import io.synod.store.StoreKind;
import io.synod.support.Futures;
import io.synod.testing.LocalCluster;
import io.synod.topics.ConsumerOptions;
import io.synod.topics.ProducerRecord;
import io.synod.topics.Topic;
import io.synod.topics.TopicConsumer;
import io.synod.topics.Topics;
import io.synod.topics.format.GroupKeys;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Coordinators on a real member, without sockets. Each test has its own shared store, limits and rights. */
@Tag("once")
@Tag("slow")
class CoordinatorTest
{
    private static final GroupLimits SMALL = new GroupLimits(2, 2, 4096, 1 << 20, Duration.ZERO);
    private static final AtomicInteger STORES = new AtomicInteger();

    private static LocalCluster cluster;
    private static NamedLogs logs;

    private final List<Gateway> gateways = new ArrayList<>();
    private final List<String> warnings = new CopyOnWriteArrayList<>();
    private Store shared;
    private Access access = Access.ALL;

    private final class Gateway implements CoordinatorContext
    {
        final ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor();
        final Coordinator coordinator;
        volatile boolean isChosen = true;

        Gateway(final GroupLimits limits)
        {
            coordinator = new Coordinator(this, limits);
            gateways.add(this);
        }

        <T> T call(final Function<ActiveCoordinator, CompletableFuture<T>> handler)
        {
            return coordinator.serve(handler).join();
        }

        JoinGroupResponseData join(final JoinGroupRequestData data)
        {
            return call(active -> active.members.join(request(data, 3)));
        }

        JoinGroupResponseData stable(final String group, final String... topics)
        {
            final JoinGroupResponseData joined = join(Messages.join(group, "", topics));
            call(active -> active.members.sync(request(Messages.sync(group, joined, Map.of()), 5)));
            return joined;
        }

        List<Errors> commit(final OffsetCommitRequestData data)
        {
            return Messages.errorsOf(call(active -> active.commits.commit(request(data, 9))));
        }

        List<Errors> commit(final String group, final String topic, final long offset)
        {
            return commit(Messages.commit(group, topic, List.of(Messages.offset(0, offset, ""))));
        }

        OffsetFetchResponseData fetch(final OffsetFetchRequestData data)
        {
            return call(active -> active.fetches.fetch(request(data, 7)));
        }

        List<Long> offsets(final String group, final String topic, final Integer... partitions)
        {
            return Messages.offsetsOf(fetch(Messages.fetch(group, topic, List.of(partitions))));
        }

        List<String> list()
        {
            return call(active -> active.descriptions.list(request(new ListGroupsRequestData(), 5))).groups().stream()
                .map(ListedGroup::groupId).toList();
        }

        Errors delete(final String group)
        {
            return Errors.forCode(call(active -> active.deletions.deleteGroups(request(
                new DeleteGroupsRequestData().setGroupsNames(List.of(group)), 2))).results().find(group).errorCode());
        }

        @Override
        public ScheduledExecutorService executor()
        {
            return executor;
        }

        @Override
        public NanoClock clock()
        {
            return System::nanoTime;
        }

        @Override
        public UUID randomId()
        {
            return UUID.randomUUID();
        }

        @Override
        public NamedLogs logs()
        {
            return logs;
        }

        @Override
        public CompletableFuture<Store> store()
        {
            return CompletableFuture.completedFuture(shared);
        }

        @Override
        public boolean isChosen()
        {
            return isChosen;
        }

        @Override
        public CompletableFuture<Map<String, Long>> firstSequences(final String prefix)
        {
            return CompletableFuture.completedFuture(Map.of(prefix + 0, 101L, prefix + 1, 201L));
        }

        @Override
        public void warn(final String message)
        {
            warnings.add(message);
        }
    }

    @BeforeAll
    static void start()
    {
        cluster = LocalCluster.builder(1).namedLogs().start();
        logs = cluster.node(0).logs();
    }

    @BeforeEach
    void createStore() throws Exception
    {
        final String name = "shared" + STORES.incrementAndGet();
        logs.create(name, LogOptions.defaults().withMachine(StoreKind.NAME)).get();
        shared = Store.on(logs.log(name));
    }

    @AfterEach
    void stopGateways()
    {
        gateways.forEach(gateway -> gateway.executor.shutdownNow());
        shared.close();
    }

    @AfterAll
    static void stop()
    {
        cluster.close();
    }

    private <T extends ApiMessage> Request<T> request(final T data, final int version)
    {
        return Messages.request(data, version, access);
    }

    private static Topic create(final String topic, final int partitions) throws Exception
    {
        return Topics.on(logs).create(topic, partitions).get();
    }

    private static void assertRejected(final Errors error, final Executable request)
    {
        assertEquals(error, KafkaErrors.of(assertThrows(CompletionException.class, request)));
    }

    @Test
    void groupsMembersAndBytesAreLimited() throws Exception
    {
        create("limited", 1);
        final Gateway gateway = new Gateway(SMALL);
        final JoinGroupRequestData large = Messages.join("large", "");
        large.protocols().find("range").setMetadata(new byte[4000]);
        assertRejected(Errors.GROUP_MAX_SIZE_REACHED, () -> gateway.join(large));
        assertEquals(List.of(), gateway.list());

        final Executable askForId = () -> gateway.call(active ->
            active.members.join(request(Messages.join("a", ""), 4)));
        assertDoesNotThrow(askForId);
        assertDoesNotThrow(askForId);
        assertRejected(Errors.GROUP_MAX_SIZE_REACHED, askForId);

        assertEquals(List.of(Errors.NONE), gateway.commit("b", "limited", 1));
        assertEquals(List.of(Errors.GROUP_MAX_SIZE_REACHED), gateway.commit("c", "limited", 1));
        assertTrue(warnings.get(0).contains("delete unused groups"), warnings::toString);
        assertEquals(Errors.NONE, gateway.delete("b"));
        assertEquals(List.of(Errors.NONE), gateway.commit("c", "limited", 1));
    }

    @Test
    void aGroupThatFitsNoCommandIsRejectedAlone()
    {
        final Gateway gateway =
            new Gateway(new GroupLimits(10, 10, 1 << 20, 1 << 20, Duration.ZERO).withinCommands(4096));
        final JoinGroupRequestData large = Messages.join("large", "");
        large.protocols().find("range").setMetadata(new byte[4000]);

        assertRejected(Errors.GROUP_MAX_SIZE_REACHED, () -> gateway.join(large));
        gateway.stable("small");
    }

    @Test
    void allGroupsShareOneBudget()
    {
        final Gateway gateway = new Gateway(new GroupLimits(10, 10, 4096, 2000, Duration.ZERO));
        gateway.stable("first");
        assertRejected(Errors.GROUP_MAX_SIZE_REACHED, () -> gateway.stable("second"));
    }

    @Test
    void theLargestGroupsAndCommitsAreStoredAndLoaded() throws Exception
    {
        create("large", 1);
        final Gateway first = new Gateway(GroupLimits.DEFAULTS);
        for (final String group : List.of("a", "b", "c"))
        {
            final JoinGroupRequestData data = Messages.join(group, "");
            data.protocols().find("range").setMetadata(new byte[GroupLimits.DEFAULTS.groupBytes() - 2000]);
            first.join(data);
        }
        final String text = "€".repeat(GroupLimits.MAX_METADATA_LENGTH);
        assertEquals(Collections.nCopies(200, Errors.NONE), first.commit(Messages.commit("d", "large",
            LongStream.range(0, 200).mapToObj(offset -> Messages.offset(0, offset, text)).toList())));

        first.isChosen = false;
        final Gateway second = new Gateway(GroupLimits.DEFAULTS);
        assertEquals(List.of("a", "b", "c", "d"), second.list());
        final OffsetFetchResponsePartition stored = second
            .fetch(new OffsetFetchRequestData().setGroupId("d").setTopics(null)).topics().get(0).partitions().get(0);
        assertEquals("199" + text, stored.committedOffset() + stored.metadata());
    }

    @Test
    void manyConcurrentCommitsShareTransactions() throws Exception
    {
        create("busy", 1);
        final Gateway gateway = new Gateway(GroupLimits.DEFAULTS);
        assertEquals(List.of(Errors.NONE), gateway.commit("g", "busy", 0));
        Futures.all(LongStream.rangeClosed(1, 300).mapToObj(offset -> gateway.coordinator.serve(active -> active.commits
            .commit(request(Messages.commit("g", "busy", List.of(Messages.offset(0, offset, ""))), 9)))).toList())
            .join().forEach(response -> assertEquals(List.of(Errors.NONE), Messages.errorsOf(response)));
        assertEquals(List.of(300L), gateway.offsets("g", "busy", 0));
    }

    @Test
    void aWaitingJoinEndsWithTheTermAndAnIdleCoordinatorNoticesItsSuccessor() throws Exception
    {
        final Gateway first = new Gateway(SMALL);
        first.stable("g");
        final CompletableFuture<JoinGroupResponseData> waiting =
            first.coordinator.serve(active -> active.members.join(request(Messages.join("g", ""), 3)));
        first.list();
        depose().get();
        assertRejected(Errors.NOT_COORDINATOR, waiting::join);
    }

    @Test
    void aDeposedCoordinatorReturnsNoOffsets() throws Exception
    {
        create("deposed", 1);
        final Gateway gateway = new Gateway(SMALL);
        gateway.commit("g", "deposed", 1);
        assertRejected(Errors.NOT_COORDINATOR, () -> gateway.call(active -> active.term.call(this::depose)
            .thenCompose(done -> active.fetches.fetch(request(Messages.fetch("g", "deposed", List.of(0)), 7)))));
    }

    /** What another gateway does to begin its term. */
    private CompletableFuture<Long> depose()
    {
        return shared.put("groups/coordinator", new byte[0]);
    }

    @Test
    void aClientNeedsTheRightsToTheGroupAndItsTopics() throws Exception
    {
        create("mine", 1);
        final Topic theirs = create("theirs", 1);
        final Gateway gateway = new Gateway(GroupLimits.DEFAULTS);
        gateway.commit("own", "mine", 1);
        gateway.commit("own", "theirs", 2);
        final JoinGroupResponseData other = gateway.stable("other");
        access = (Access)Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[]{Access.class},
            (proxy, method, names) -> Set.of(List.of("own"), List.of("mine", "own")).contains(List.of(names)));

        for (final Executable request : List.<Executable>of(
            () -> gateway.stable("other"),
            () -> gateway.call(active -> active.members.sync(request(Messages.sync("other", other, Map.of()), 5))),
            () -> gateway.call(active -> active.members.heartbeat(request(Messages.heartbeat("other", other), 4))),
            () -> gateway.call(active ->
                active.members.leave(request(new LeaveGroupRequestData().setGroupId("other"), 5))),
            () -> gateway.commit("other", "mine", 1),
            () -> gateway.offsets("other", "mine", 0),
            () -> gateway.call(active ->
                active.deletions.deleteOffsets(request(Messages.deleteOffsets("other", "mine"), 0)))))
        {
            assertRejected(Errors.GROUP_AUTHORIZATION_FAILED, request);
        }
        assertEquals(List.of("own"), gateway.list());
        assertEquals(Errors.GROUP_AUTHORIZATION_FAILED.code(), gateway.call(active -> active.descriptions.describe(
            request(new DescribeGroupsRequestData().setGroups(List.of("other")), 6))).groups().get(0).errorCode());
        assertEquals(Errors.GROUP_AUTHORIZATION_FAILED, gateway.delete("other"));
        assertEquals(Errors.GROUP_AUTHORIZATION_FAILED, gateway.delete("own"));

        assertEquals(List.of(Errors.TOPIC_AUTHORIZATION_FAILED), gateway.commit("own", "theirs", 3));
        assertEquals(List.of(Errors.TOPIC_AUTHORIZATION_FAILED), Messages.resultsOf(gateway.call(
            active -> active.deletions.deleteOffsets(request(Messages.deleteOffsets("own", "theirs", 0), 0)))));
        assertEquals(Errors.TOPIC_AUTHORIZATION_FAILED.code(),
            gateway.fetch(Messages.fetch("own", "theirs", List.of(0))).topics().get(0).partitions().get(0).errorCode());
        assertEquals(List.of(1L),
            Messages.offsetsOf(gateway.fetch(new OffsetFetchRequestData().setGroupId("own").setTopics(null))));
        gateway.stable("own", "mine", "theirs");
        assertEquals(List.of(), theirs.group("own").status().orElseThrow().consumers());
    }

    @Test
    void offsetsFollowGrowthResetsRepairsAndDrops() throws Exception
    {
        final Topic topic = create("changing", 1);
        final Gateway gateway = new Gateway(GroupLimits.DEFAULTS);
        gateway.commit(Messages.commit("g", "changing", List.of(Messages.offset(0, 5, "five"))));
        Topics.on(logs).increasePartitions("changing", 2).get();
        assertEquals(List.of(5L, 0L), gateway.offsets("g", "changing", 0, 1));
        assertEquals(List.of(Errors.NONE),
            gateway.commit(Messages.commit("g", "changing", List.of(Messages.offset(1, 7, "")))));

        topic.producer(Codec.utf8()).send(ProducerRecord.of("k", "x").withPartition(0)).get();
        topic.group("g").reset(0, Start.oldest());
        final OffsetFetchResponsePartition reset =
            gateway.fetch(Messages.fetch("g", "changing", List.of(0))).topics().get(0).partitions().get(0);
        assertEquals("100", reset.committedOffset() + reset.metadata());

        logs.drop("changing/1").get();
        Topics.on(logs).repair("changing").get();
        assertEquals(List.of(200L), gateway.offsets("g", "changing", 1));
        gateway.commit("g", "changing", -1);
        assertEquals(List.of(-1L), gateway.offsets("g", "changing", 0));

        Topics.on(logs).drop("changing").get();
        gateway.call(active -> active.deletions.forgetDroppedTopics());
        assertEquals(List.of(), gateway.fetch(new OffsetFetchRequestData().setGroupId("g").setTopics(null)).topics());
        create("changing", 1);
        KafkaCluster.await("a commit", () -> gateway.commit("g", "changing", 9).equals(List.of(Errors.NONE)));
        assertEquals(List.of(9L, -1L), gateway.offsets("g", "changing", 0, 1));
        assertEquals(List.of(Errors.UNKNOWN_TOPIC_OR_PARTITION),
            gateway.commit(Messages.commit("g", "changing", List.of(Messages.offset(1, 7, "")))));
    }

    @Test
    void aLostAnnouncementIsRepeatedAndKeepsANativeConsumerOut() throws Exception
    {
        final Topic topic = create("announced", 1);
        final String key = new GroupKeys("g").kafkaMembers();
        try (Store store = Store.on(topic.groupsLog());
            TopicConsumer late = topic.consumer(ConsumerOptions.group("g"), Codec.utf8(), record -> {}))
        {
            // The native consumer is open, but joins only when it is polled.
            new Gateway(GroupLimits.DEFAULTS).stable("g", "announced");
            KafkaCluster.await("the key", () -> store.get(key).get().isPresent());
            store.leaseTable().end(store.get(key).get().orElseThrow().lease()).get();
            KafkaCluster.await("the key again", () -> store.get(key).get().isPresent());
            assertTrue(assertThrows(SynodException.class,
                () -> KafkaCluster.await("the refusal", () -> late.poll(1, Duration.ofMillis(10)) < 0))
                .getMessage().contains("Kafka clients are consuming"));
        }
    }

    @Test
    void onlyAGroupWithoutMembersAndOffsetsIsDeletedAfterAWhile() throws Exception
    {
        create("kept", 1);
        final Gateway gateway = new Gateway(GroupLimits.DEFAULTS);
        gateway.commit("offsets", "kept", 1);
        gateway.stable("members");
        final String id = gateway.stable("unused").memberId();
        gateway.call(active ->
            active.members.leave(request(new LeaveGroupRequestData().setGroupId("unused").setMemberId(id), 0)));
        for (final int minutes : List.of(5, 11))
        {
            gateway.call(active ->
                active.members.table().deleteUnused(System.nanoTime() + TimeUnit.MINUTES.toNanos(minutes)));
            assertEquals(minutes < 10, gateway.list().contains("unused"));
        }
        gateway.isChosen = false;
        assertEquals(List.of("members", "offsets"), new Gateway(GroupLimits.DEFAULTS).list());
    }
}
