// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.kafkagateway;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;

import io.synod.bench.kafka.KafkaContender;
import io.synod.bench.synod.SynodContender;
import io.synod.bench.synod.TopicContender;
import io.synod.bench.system.Client;
import io.synod.bench.system.ClusterSetup;
import io.synod.bench.system.Contender;
import io.synod.bench.system.Member;
import io.synod.kafka.KafkaGateway;
import io.synod.kafka.KafkaGatewayConfig;
import io.synod.node.SynodNode;

/** Benchmarks Synod's Kafka gateway. The members are configured as {@code synod node --kafka} configures them. */
public final class GatewayContender implements Contender
{
    @Override
    public String name()
    {
        return "kafka-gateway";
    }

    @Override
    public String settings(final ClusterSetup setup)
    {
        return new SynodContender().settings(TopicContender.withNamedLogs(setup)) + "; the same clients as for Kafka";
    }

    @Override
    public Member startMember(final ClusterSetup setup, final int memberId) throws IOException
    {
        final SynodNode node = SynodContender.launch(TopicContender.withNamedLogs(setup), memberId, null);
        final InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), setup.port(memberId));
        return SynodContender.asMember(node, memberId, KafkaGateway.start(node, KafkaGatewayConfig.at(address)));
    }

    @Override
    public Client connect(final ClusterSetup setup) throws Exception
    {
        return new KafkaContender().connect(setup);
    }
}
