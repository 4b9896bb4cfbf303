// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper.command;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;

import io.synod.ReplicatedStateMachine;
import io.synod.connections.PemFiles;
import io.synod.http.Addresses;
import io.synod.node.SynodNode;
import io.synod.protocol.ConfigException;
import io.synod.tools.cluster.GatewayOptions;
import io.synod.tools.cluster.MemberGateway;
import io.synod.tree.TreeMachine;
import io.synod.zookeeper.GatewayConfig;
import io.synod.zookeeper.ZooKeeperGateway;

/** The gateway of {@code synod node --zookeeper}. */
public final class ZooKeeperBeside implements MemberGateway
{
    static final String ADMIN_EXAMPLE = "127.0.0.1:8080";

    private final TreeMachine tree = new TreeMachine();
    private InetSocketAddress address;
    private GatewayConfig config;
    private ZooKeeperGateway gateway;

    @Override
    public String option()
    {
        return "--zookeeper";
    }

    @Override
    public String clients()
    {
        return "ZooKeeper's clients";
    }

    @Override
    public ReplicatedStateMachine prepare(final String text)
    {
        address = Addresses.parse(option(), text, ZooKeeperCommand.EXAMPLE);
        config = GatewayConfig.listen(address);
        return ZooKeeperGateway.host(tree);
    }

    /** ZooKeeper's clients have a list of all addresses themselves. */
    @Override
    public void useClientUrls(final Map<Integer, String> urls)
    {
        // Those are of etcd's clients.
    }

    @Override
    public void useOptions(final GatewayOptions options)
    {
        config = with(options, config);
    }

    @Override
    public void useAdmin(final String text)
    {
        config = config.withAdmin(adminAddress("--zookeeper-admin", text));
    }

    @Override
    public void useMaxSessionTimeout(final Duration timeout)
    {
        config = config.withMaxSessionTimeout(timeout);
    }

    /** Null if there is to be none. */
    static InetSocketAddress adminAddress(final String option, final String text)
    {
        return text == null ? null : Addresses.parse(option, text, ADMIN_EXAMPLE);
    }

    static GatewayConfig with(final GatewayOptions options, final GatewayConfig config)
    {
        if (options.isEncrypted() && options.needsClients() && options.authorities() == null)
        {
            throw new ConfigException("--client-cert-auth needs --trusted-ca-file, which says who vouches for clients");
        }
        return !options.isEncrypted() ? config :
            config.withTls(new PemFiles(options.certificate(), options.key(), options.authorities()));
    }

    @Override
    public String start(final SynodNode node) throws IOException
    {
        gateway = ZooKeeperGateway.start(config, node, tree);
        return address.getHostString() + ":" + gateway.port();
    }

    @Override
    public void close()
    {
        if (gateway != null)
        {
            gateway.close();
        }
    }
}
