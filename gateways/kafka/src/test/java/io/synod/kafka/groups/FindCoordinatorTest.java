// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.groups;

import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.kafka.KafkaCluster;
import io.synod.kafka.cluster.Broker;
import io.synod.kafka.cluster.Brokers;
import io.synod.kafka.cluster.Leaders;
import io.synod.testing.LocalCluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

@Tag("slow")
@Tag("once")
class FindCoordinatorTest
{
    @Test
    void transactionalProducersWaitWhileAGatewayWouldRejectThem() throws Exception
    {
        try (LocalCluster cluster = LocalCluster.builder(1).namedLogs().start();
            Brokers brokers = new Brokers(cluster.node(0).logs(), new Broker(0, "127.0.0.1", 1), () -> false))
        {
            brokers.start();
            brokers.registered().get();
            final FindCoordinatorApi api = new FindCoordinatorApi(brokers, new Leaders(cluster.node(0), brokers));
            assertEquals(Errors.NONE, find(api, CoordinatorType.TRANSACTION));

            // This is how release 0.2.0 registers.
            brokers.store().get().store().put("brokers/9", "127.0.0.1:2".getBytes(UTF_8)).get();
            KafkaCluster.await("the old gateway", () -> !brokers.areUpgraded());

            assertEquals(Errors.COORDINATOR_NOT_AVAILABLE, find(api, CoordinatorType.TRANSACTION));
            assertEquals(Errors.NONE, find(api, CoordinatorType.GROUP));
        }
    }

    private static Errors find(final FindCoordinatorApi api, final CoordinatorType type) throws Exception
    {
        final FindCoordinatorRequestData data = new FindCoordinatorRequestData().setKey("id").setKeyType(type.id());
        return Errors.forCode(
            api.find(ProducerRequests.request(data, 3, ProducerRequests.connect())).get().errorCode());
    }
}
