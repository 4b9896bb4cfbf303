// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.security;

import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;

import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData.MemberIdentity;
import org.apache.kafka.common.message.LeaveGroupResponseData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.LogOptions;
import io.synod.kafka.KafkaCluster;
import io.synod.kafka.RawKafka;
import io.synod.kafka.Wire;
import io.synod.testing.LocalCluster;
import io.synod.testkit.Steady;
import io.synod.topics.Topics;
import io.synod.transport.keys.SaslLogin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Clients with different credentials on three members. */
@Tag("slow")
@Tag("once")
class SharedClusterTest
{
    private static SecuredCluster cluster;

    @BeforeAll
    static void start(@TempDir final Path directory) throws Exception
    {
        cluster = SecuredCluster.start(directory,
            Steady.of(LocalCluster.builder(3)::option)
            .option("clients.commandsPerSecond", "slow=10"), UnaryOperator.identity());
        Topics.on(cluster.kafka().node(0).logs()).create("orders", 1, LogOptions.defaults().withReplicas(1)).get();
    }

    @AfterAll
    static void stop()
    {
        cluster.kafka().close();
    }

    @Test
    void aRateLimitDelaysAllConnectionsOfItsClientAndNoOthers() throws Exception
    {
        final int leader = cluster.kafka().node(0).logs().find("orders/0").get().orElseThrow().replicas().get(0);
        final SaslLogin slow = cluster.login("slow", "produce=orders");
        final RawKafka first = cluster.connect(slow, leader);
        final RawKafka second = cluster.connect(slow, leader);
        final RawKafka other = cluster.connect(cluster.login("fast", "produce=orders"), leader);
        final ProduceRequestData request =
            Wire.produce("orders", Wire.batch(Collections.nCopies(21, "v").toArray(String[]::new)));

        final long startNs = System.nanoTime();
        assertEquals(0, Wire.only(first.call(request, Wire.PRODUCE_VERSION, ProduceResponseData.class)).errorCode());
        second.send(request, Wire.PRODUCE_VERSION);
        assertEquals(0, other.call(request, Wire.PRODUCE_VERSION, ProduceResponseData.class).throttleTimeMs());
        assertEquals(0, Wire.only(second.receive(ProduceResponseData.class)).errorCode());
        assertTrue(System.nanoTime() - startNs >= TimeUnit.SECONDS.toNanos(2));
    }

    @Test
    void aGrantForAGroupInAnotherTopicDoesNotReachTheGroupsMembers() throws Exception
    {
        final SaslLogin owner = cluster.login("owner", "consume=orders:billing");
        final AtomicInteger coordinator = new AtomicInteger();
        final JoinGroupRequestData join = new JoinGroupRequestData().setGroupId("billing").setProtocolType("consumer")
            .setSessionTimeoutMs(600_000).setRebalanceTimeoutMs(600_000).setGroupInstanceId("one");
        join.protocols().add(new JoinGroupRequestProtocol().setName("range").setMetadata(Utils.toArray(
            ConsumerProtocol.serializeSubscription(new ConsumerPartitionAssignor.Subscription(List.of("orders"))))));
        KafkaCluster.await("a join", () ->
        {
            try (RawKafka raw = cluster.connect(owner, coordinator.incrementAndGet() % 3))
            {
                return raw.call(join, 5, JoinGroupResponseData.class).errorCode() == 0;
            }
        });

        final RawKafka namesake = cluster.connect(cluster.login("namesake", "consume=other:billing"),
            coordinator.get() % 3);
        final short denied = Errors.GROUP_AUTHORIZATION_FAILED.code();
        assertEquals(denied, namesake.call(join, 5, JoinGroupResponseData.class).errorCode());
        assertEquals(denied, namesake.call(new LeaveGroupRequestData().setGroupId("billing").setMembers(
            List.of(new MemberIdentity().setGroupInstanceId("one"))), 3, LeaveGroupResponseData.class).errorCode());
        assertEquals(denied, namesake.call(new DescribeGroupsRequestData().setGroups(List.of("billing")), 5,
            DescribeGroupsResponseData.class).groups().get(0).errorCode());
    }

    @Test
    void metadataListsTheOperationsThatAClientMayPerform() throws Exception
    {
        final MetadataResponseData response = cluster.connect(cluster.login("shop", "produce=orders"), 1)
            .call(Wire.metadata("orders").setIncludeTopicAuthorizedOperations(true), 12, MetadataResponseData.class);
        assertEquals(
            Set.of(AclOperation.WRITE.code(), AclOperation.DESCRIBE.code(), AclOperation.DESCRIBE_CONFIGS.code()),
            Utils.from32BitField(response.topics().find("orders").topicAuthorizedOperations()));
    }
}
