// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper.command;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

import org.agrona.CloseHelper;

import io.synod.ReplicatedStateMachine;
import io.synod.connections.PemFiles;
import io.synod.http.Addresses;
import io.synod.node.ClientConfig;
import io.synod.node.SynodClient;
import io.synod.node.SynodNode;
import io.synod.options.OptionValues;
import io.synod.tools.cli.GatewayOptions;
import io.synod.tools.cluster.GatewayKind;
import io.synod.tools.cluster.MemberGateway;
import io.synod.tree.TreeMachine;
import io.synod.zookeeper.GatewayConfig;
import io.synod.zookeeper.ZooKeeperGateway;

/** The adapter through which {@code synod node} and {@code synod zookeeper} start a {@link ZooKeeperGateway}. */
public final class ZooKeeperMemberGateway implements MemberGateway
{
    private TreeMachine tree;
    private GatewayConfig config;
    private ZooKeeperGateway gateway;

    @Override
    public GatewayKind kind()
    {
        return GatewayKind.ZOOKEEPER;
    }

    @Override
    public void configure(final InetSocketAddress address, final OptionValues options)
    {
        config = GatewayConfig.listen(address)
            .withSuperDigest(options.get(GatewayOptions.ZOOKEEPER_SUPER_DIGEST))
            .withOpen(options.get(GatewayOptions.ZOOKEEPER_OPEN))
            .withHosts(Set.copyOf(options.get(GatewayOptions.HOSTS)))
            .withMaxSessionTimeout(Duration.ofNanos(options.get(GatewayOptions.ZOOKEEPER_MAX_SESSION_TIMEOUT)))
            .withAllowedWords(options.get(GatewayOptions.ZOOKEEPER_ALLOWED_WORDS))
            .withContainerCheckInterval(
                Duration.ofNanos(options.get(GatewayOptions.ZOOKEEPER_CONTAINER_CHECK_INTERVAL)));
        if (options.isSet(GatewayOptions.ZOOKEEPER_ADMIN))
        {
            config = config.withAdmin(Addresses.parse(options.labelOf(GatewayOptions.ZOOKEEPER_ADMIN),
                options.get(GatewayOptions.ZOOKEEPER_ADMIN), "127.0.0.1:8080"));
        }
        if (GatewayOptions.usesTls(options))
        {
            config = config.withTls(new PemFiles(options.get(GatewayOptions.CERT_FILE),
                options.get(GatewayOptions.KEY_FILE), options.get(GatewayOptions.TRUSTED_CA_FILE)));
        }
    }

    @Override
    public ReplicatedStateMachine newMachine()
    {
        tree = new TreeMachine();
        return ZooKeeperGateway.host(tree);
    }

    @Override
    public int start(final SynodNode node) throws IOException
    {
        gateway = ZooKeeperGateway.start(config, node, tree);
        return gateway.port();
    }

    @Override
    public int start(final SynodClient client, final ClientConfig clientConfig) throws IOException
    {
        gateway = ZooKeeperGateway.start(config, client);
        return gateway.port();
    }

    @Override
    public CompletableFuture<?> status()
    {
        return gateway.status();
    }

    @Override
    public void close()
    {
        CloseHelper.close(gateway);
    }
}
