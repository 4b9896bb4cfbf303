// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd.command;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.logging.Level;
import java.util.logging.Logger;

import org.agrona.CloseHelper;

import io.synod.OrderedLog;
import io.synod.ReplicatedStateMachine;
import io.synod.etcd.ClusterView;
import io.synod.etcd.EtcdGateway;
import io.synod.etcd.GatewayConfig;
import io.synod.etcd.Tls;
import io.synod.machines.MainMachine;
import io.synod.node.ClientConfig;
import io.synod.node.SynodClient;
import io.synod.node.SynodNode;
import io.synod.options.OptionValues;
import io.synod.store.StoreMachine;
import io.synod.tools.cli.GatewayOptions;
import io.synod.tools.cluster.GatewayKind;
import io.synod.tools.cluster.MemberGateway;
import io.synod.tree.TreeMachine;

/** The etcd gateway of {@code synod node} and {@code synod etcd}. */
public final class EtcdMemberGateway implements MemberGateway
{
    /**
     * gRPC's logger, which is silenced because it logs every cancelled call. Without this reference, the logger could
     * be garbage-collected, and would lose its level.
     */
    private static final Logger GRPC_LOGGER = Logger.getLogger("io.grpc");

    private Map<Integer, String> clientUrls;
    private GatewayConfig config;
    private EtcdGateway gateway;

    @Override
    public GatewayKind kind()
    {
        return GatewayKind.ETCD;
    }

    @Override
    public void configure(final InetSocketAddress address, final OptionValues options)
    {
        GRPC_LOGGER.setLevel(Level.SEVERE);
        clientUrls = options.get(GatewayOptions.ETCD_CLIENT_URLS);
        config = GatewayConfig.listen(address).withOrigins(Set.copyOf(options.get(GatewayOptions.ETCD_CORS)))
            .withHosts(Set.copyOf(options.get(GatewayOptions.HOSTS))).withOpen(options.get(GatewayOptions.ETCD_OPEN));
        if (options.get(GatewayOptions.ETCD_ROOT_PASSWORD) != null)
        {
            config = config.withRootPassword(options.get(GatewayOptions.ETCD_ROOT_PASSWORD));
        }
        if (GatewayOptions.usesTls(options))
        {
            config = config.withTls(new Tls(options.get(GatewayOptions.CERT_FILE), options.get(GatewayOptions.KEY_FILE),
                options.get(GatewayOptions.TRUSTED_CA_FILE), options.get(GatewayOptions.CLIENT_CERT_AUTH)));
        }
    }

    /**
     * Returns a state machine with a ZooKeeper tree as well as the store: other members may serve ZooKeeper clients,
     * and every member must apply the commands of those clients. Until a client uses the tree, the store can use the
     * whole heap.
     */
    @Override
    public ReplicatedStateMachine newMachine()
    {
        return new MainMachine(new StoreMachine()).add(TreeMachine.NAME, new TreeMachine());
    }

    @Override
    public int start(final SynodNode node) throws IOException
    {
        return serve(node, ClusterView.of(node));
    }

    @Override
    public int start(final SynodClient client, final ClientConfig clientConfig) throws IOException
    {
        return serve(client, ClusterView.of(clientConfig));
    }

    private int serve(final OrderedLog log, final ClusterView view) throws IOException
    {
        gateway = EtcdGateway.start(config.withCluster(view.withClientUrls(clientUrls)), log);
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
