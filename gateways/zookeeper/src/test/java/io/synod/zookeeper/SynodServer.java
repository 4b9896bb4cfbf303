// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

import io.synod.connections.PemFiles;
import io.synod.journal.Durability;
import io.synod.machines.MachineLog;
import io.synod.node.SynodClient;
import io.synod.node.SynodNode;
import io.synod.processes.FreePorts;
import io.synod.testkit.Steady;
import io.synod.tree.TreeMachine;

/**
 * A member in this process, with a gateway. With {@code -Dsynod.apart=true} the gateway has no member inside, and is a
 * client of all, unless it encrypts.
 */
final class SynodServer implements AutoCloseable
{
    private static final boolean IS_APART = Boolean.getBoolean("synod.apart");
    /** Of the name "super" with the password "test". */
    static final String SUPER_DIGEST = "super:D/InIHSb7yEEbrWz8b9l71RjZJU=";

    private final SynodNode node;
    private final SynodClient client;
    private final ZooKeeperGateway gateway;

    /** Without a node, or without a client. */
    private SynodServer(final SynodNode node, final SynodClient client, final ZooKeeperGateway gateway)
    {
        this.node = node;
        this.client = client;
        this.gateway = gateway;
    }

    /** Its clock stands: however slow the machine is, it does not send clients away because members are silent. */
    static GatewayConfig config(final PemFiles tls)
    {
        return GatewayConfig.listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
            .withSuperDigest(SUPER_DIGEST).withTls(tls).withClock(() -> 1)
            .withMaxSessionTimeout(Duration.ofMillis(WireClient.LONG_TIMEOUT_MS))
            .withAdmin(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    }

    /** A gateway beside the members. */
    static SynodServer apart(final String members) throws IOException
    {
        final SynodClient client = SynodClient.builder(members).connect();
        return new SynodServer(null, client, ZooKeeperGateway.start(config(null), client));
    }

    /** Waits until clients are let in. */
    SynodServer awaitServing()
    {
        ServerProcess.awaitServing(port());
        return this;
    }

    /** A cluster of one member. */
    static SynodServer start(final Path directory) throws IOException
    {
        return start(directory, 1).get(0);
    }

    /** A cluster of one member, with a tree that may have a limit. */
    static SynodServer start(final Path directory, final TreeMachine tree) throws IOException
    {
        return start(0, FreePorts.members(1), directory, tree, null).awaitServing();
    }

    /** A cluster of one member, with other settings of the gateway. */
    static SynodServer startWith(final Path directory, final UnaryOperator<GatewayConfig> settings) throws IOException
    {
        return launch(0, FreePorts.members(1), directory, new TreeMachine(), settings.apply(config(null)));
    }

    /** One member, perhaps again. */
    static SynodServer start(
        final int id, final String members, final Path directory, final TreeMachine tree, final PemFiles tls)
        throws IOException
    {
        return launch(id, members, directory, tree, config(tls));
    }

    static SynodNode startNode(final int id, final String members, final Path directory, final TreeMachine tree)
    {
        return Steady.of(SynodNode.builder(id, members, directory.resolve("member" + id))
            .option("limits.maxCommandLength", "1600k").option("limits.maxBatchLength", "1604k")
            .durability(Durability.WRITTEN)::option).stateMachine(ZooKeeperGateway.host(tree)).start();
    }

    private static SynodServer launch(
        final int id, final String members, final Path directory, final TreeMachine tree, final GatewayConfig config)
        throws IOException
    {
        final SynodNode node = startNode(id, members, directory, tree);
        if (IS_APART && config.tls == null)
        {
            final SynodClient client = SynodClient.builder(members).connect();
            return new SynodServer(node, client, ZooKeeperGateway.start(config, client));
        }
        return new SynodServer(node, null, ZooKeeperGateway.start(config, node, tree));
    }

    /** All members of a cluster. */
    static List<SynodServer> start(final Path directory, final int count) throws IOException
    {
        return start(directory, count, null);
    }

    /** All members of a cluster, which encrypt if there are files for it. */
    static List<SynodServer> start(final Path directory, final int count, final PemFiles tls) throws IOException
    {
        final String members = FreePorts.members(count);
        final List<SynodServer> servers = new ArrayList<>();
        for (int i = 0; i < count; i++)
        {
            servers.add(start(i, members, directory, new TreeMachine(), tls));
        }
        servers.forEach(tls == null ? SynodServer::awaitServing : SynodServer::awaitCurrent);
        return servers;
    }

    /** Waits as {@link #awaitServing} does, but without a connection, which would need a certificate. */
    private void awaitCurrent()
    {
        final IdleStrategy idle = new SleepingMillisIdleStrategy(1);
        while (!ZooKeeperGateway.isCurrent(node.localMember()))
        {
            idle.idle();
        }
    }

    CompletableFuture<Void> status()
    {
        return gateway.status();
    }

    int port()
    {
        return gateway.port();
    }

    int adminPort()
    {
        return gateway.adminPort();
    }

    String address()
    {
        return "127.0.0.1:" + port();
    }

    /** Sends a command for the tree, as if it came from elsewhere. */
    void submit(final byte[] command) throws Exception
    {
        MachineLog.of(node, TreeMachine.NAME).submit(command).get();
    }

    /** As commands are told who the members are. */
    String members()
    {
        return node.setup().members().toString();
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(gateway, client, node);
    }
}
