// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.command;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import org.agrona.CloseHelper;

import io.synod.ReplicatedStateMachine;
import io.synod.connections.PemFiles;
import io.synod.kafka.KafkaGateway;
import io.synod.kafka.KafkaGatewayConfig;
import io.synod.node.ClientConfig;
import io.synod.node.SynodClient;
import io.synod.node.SynodNode;
import io.synod.options.OptionValues;
import io.synod.protocol.ConfigException;
import io.synod.tools.cli.GatewayOptions;
import io.synod.tools.cluster.GatewayKind;
import io.synod.tools.cluster.MemberGateway;

/** The adapter through which the {@code synod node} command configures and starts a {@link KafkaGateway}. */
public final class KafkaMemberGateway implements MemberGateway
{
    private KafkaGatewayConfig config;
    private KafkaGateway gateway;

    @Override
    public GatewayKind kind()
    {
        return GatewayKind.KAFKA;
    }

    @Override
    public void configure(final InetSocketAddress address, final OptionValues options)
    {
        config = KafkaGatewayConfig.at(address)
            .withAutoCreateTopics(options.get(GatewayOptions.KAFKA_AUTO_CREATE_TOPICS))
            .withDefaultPartitions(options.get(GatewayOptions.KAFKA_DEFAULT_PARTITIONS))
            .withOpen(options.get(GatewayOptions.KAFKA_OPEN))
            .withMaxConnections(options.get(GatewayOptions.KAFKA_MAX_CONNECTIONS))
            .withProducerExpiry(Duration.ofNanos(options.get(GatewayOptions.KAFKA_PRODUCER_EXPIRY)));
        if (options.isSet(GatewayOptions.KAFKA_ADVERTISE))
        {
            final InetSocketAddress advertised = options.get(GatewayOptions.KAFKA_ADVERTISE);
            config = config.withAdvertisedAddress(advertised.getHostString(), advertised.getPort());
        }
        if (options.isSet(GatewayOptions.KAFKA_OFFSET_RETENTION))
        {
            config = config.withOffsetRetention(Duration.ofNanos(options.get(GatewayOptions.KAFKA_OFFSET_RETENTION)));
        }
        if (options.isSet(GatewayOptions.KAFKA_ANONYMOUS_GRANTS))
        {
            config = config.withAnonymousGrants(String.valueOf(options.get(GatewayOptions.KAFKA_ANONYMOUS_GRANTS)));
        }
        if (GatewayOptions.usesTls(options))
        {
            config = config.withTls(new PemFiles(options.get(GatewayOptions.CERT_FILE),
                options.get(GatewayOptions.KEY_FILE), options.get(GatewayOptions.TRUSTED_CA_FILE)));
        }
    }

    /** Returns null, because this gateway uses only named logs and needs no state machine on the main log. */
    @Override
    public ReplicatedStateMachine newMachine()
    {
        return null;
    }

    @Override
    public int start(final SynodNode node) throws IOException
    {
        gateway = KafkaGateway.start(node, config);
        return gateway.port();
    }

    @Override
    public int start(final SynodClient client, final ClientConfig clientConfig)
    {
        throw new ConfigException("the Kafka gateway runs only in a member: use 'synod node --kafka'");
    }

    @Override
    public CompletableFuture<?> status()
    {
        return gateway.ready();
    }

    @Override
    public void close()
    {
        CloseHelper.close(gateway);
    }
}
