// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.handler.ssl.SslContext;
import org.agrona.CloseHelper;

import io.synod.OrderedLog;
import io.synod.ReplicatedStateMachine;
import io.synod.connections.ConnectionThreads;
import io.synod.connections.CurrentTls;
import io.synod.connections.Exposure;
import io.synod.machines.MachineLog;
import io.synod.machines.MainMachine;
import io.synod.node.LoopLog;
import io.synod.node.SynodClient;
import io.synod.node.SynodNode;
import io.synod.protocol.ConfigException;
import io.synod.protocol.ConfigException.Prospect;
import io.synod.spi.LocalMember;
import io.synod.store.StoreMachine;
import io.synod.tree.TreeCopy;
import io.synod.tree.TreeMachine;
import io.synod.tree.TreeRequest;
import io.synod.tree.TreeView;

/**
 * Serves the ZooKeeper protocol from the tree of a member in the same process:
 * <pre>{@code
 * TreeMachine tree = new TreeMachine();
 * try (SynodNode node = SynodNode.builder(memberId, members, directory).stateMachine(ZooKeeperGateway.host(tree))
 *         .option("limits.maxCommandLength", "1600k").option("limits.maxBatchLength", "1604k") // for 1 MiB requests
 *         .start();
 *     ZooKeeperGateway gateway = ZooKeeperGateway.start(GatewayConfig.listen(address), node, tree))
 * {
 *     ...
 * }
 * }</pre>
 * Run a gateway on each member. To run a gateway in a process that has no member, use
 * {@link #start(GatewayConfig, SynodClient)}, which replicates the tree from the members. All gateways serve the same
 * tree, and a session can resume on any of them.
 * <p>
 * Clients need {@linkplain GatewayConfig#withTls certificates} if the cluster has credentials, or if the address is not
 * loopback and the member is not open, unless {@link GatewayConfig#withOpen} is set.
 */
public final class ZooKeeperGateway implements AutoCloseable
{
    static final int BACKLOG = 1_024;
    private static final long CLOSE_SECONDS = 3;

    private final ConnectionThreads threads = new ConnectionThreads(1);
    private final EventLoop loop = threads.loop();
    private final AtomicBoolean isClosed = new AtomicBoolean();
    private final Clients clients;
    private final ServerFacts facts;
    private final Supplier<CompletableFuture<Void>> status;
    /** Closing this stops the delivery of tree updates to the gateway. */
    private final AutoCloseable unfollow;
    private final AutoCloseable ownLog;
    private Channel server;
    /** Null if there is no admin server. */
    private AdminServer admin;

    private ZooKeeperGateway(final GatewayConfig config, final SynodNode node, final TreeMachine tree)
    {
        final OrderedLog log = LoopLog.on(node, loop);
        final LocalMember member = node.localMember();
        clients = new Clients(MachineLog.of(log, TreeMachine.NAME), loop, config,
            new ClusterHealth(() -> isCurrent(member), () -> node.leaderMemberId() >= 0));
        facts = new ServerFacts(node, config.maxTimeoutMs);
        status = () -> MachineLog.of(node, TreeMachine.NAME)
            .submitAsync(TreeRequest.hello(new TreeRequest.Origin(0, 0))).thenAccept(answer ->
            {
                // Any response shows that the tree exists.
            });
        unfollow = () -> tree.follow(null);
        ownLog = log;
        clients.treeChannel.holdUntil(member::isStateConfirmed);
        tree.follow(clients.treeChannel);
    }

    private ZooKeeperGateway(final GatewayConfig config, final SynodClient members)
    {
        final OrderedLog log = MachineLog.of(members, TreeMachine.NAME);
        final TreeCopy copy = new TreeCopy(log, loop, config.clock);
        clients = new Clients(log, loop, config, new ClusterHealth(copy::isCurrent, () -> true));
        facts = new ServerFacts(null, config.maxTimeoutMs);
        status = copy::found;
        unfollow = copy;
        ownLog = null;
        copy.start(clients.treeChannel);
    }

    /** Clients spend their session's time on each server that they try, so one that replays must refuse them. */
    static boolean isCurrent(final LocalMember member)
    {
        return member.hasCaughtUp() && member.isStateConfirmed();
    }

    /**
     * Returns the state machine that a member must run: the tree, together with the store for Java and etcd clients.
     *
     * @param tree a new instance. Pass the same one to {@link #start}.
     */
    public static ReplicatedStateMachine host(final TreeMachine tree)
    {
        return new MainMachine(new StoreMachine()).add(TreeMachine.NAME, tree);
    }

    /**
     * Starts a gateway on a member. It closes all connections until the member has caught up, as ZooKeeper does.
     *
     * @param node a node that runs the state machine from {@link #host}. It stays open when the gateway is closed.
     * @param tree that node's tree.
     * @throws IOException     if the address cannot be bound.
     * @throws ConfigException if clients need certificates, but none are required.
     */
    public static ZooKeeperGateway start(final GatewayConfig config, final SynodNode node, final TreeMachine tree)
        throws IOException
    {
        final Exposure exposure = checkExposure(config, node, node.localMember().isOpen());
        return new ZooKeeperGateway(config, node, tree).listen(config, exposure);
    }

    /**
     * Starts a gateway that keeps a replica of the tree. While its replica is not current, it closes all connections,
     * so that clients move to another gateway.
     *
     * @param members a client of a cluster that runs the state machine from {@link #host}. If it has credentials, they
     *     must grant {@code read} and {@code append}, not restricted to a prefix. It stays open when the gateway is
     *     closed.
     * @throws IOException     if the address cannot be bound.
     * @throws ConfigException if clients need certificates, but none are required.
     */
    public static ZooKeeperGateway start(final GatewayConfig config, final SynodClient members) throws IOException
    {
        final Exposure exposure = checkExposure(config, members, false);
        return new ZooKeeperGateway(config, members).listen(config, exposure);
    }

    /** Only a certificate keeps a client out. ZooKeeper's other identities matter only to the ACLs of single nodes. */
    private static Exposure checkExposure(final GatewayConfig config, final OrderedLog log, final boolean isMemberOpen)
    {
        final Exposure exposure =
            new Exposure(SynodNode.gatewayTools().mayHaveCredentials(log), isMemberOpen, config.isOpen);
        final Optional<String> reason = exposure.reasonToAuthenticate(config.address);
        if (reason.isPresent() && (config.tls == null || config.tls.authorities() == null))
        {
            throw new ConfigException("the ZooKeeper gateway must authenticate its clients, because " + reason.get() +
                ". Require client certificates with gateway.certFile, gateway.keyFile and gateway.trustedCaFile, or " +
                "admit everyone with zookeeper.open=true");
        }
        return exposure;
    }

    private ZooKeeperGateway listen(final GatewayConfig config, final Exposure exposure) throws IOException
    {
        try
        {
            bind(config, exposure);
            return this;
        }
        catch (final IOException | RuntimeException ex)
        {
            close();
            throw ex;
        }
    }

    private void bind(final GatewayConfig config, final Exposure exposure) throws IOException
    {
        final Supplier<SslContext> tls =
            config.tls == null ? null : new CurrentTls(config.tls, UnaryOperator.identity());
        final Reports reports = new Reports(clients, facts, config);
        final FourLetterWords words = new FourLetterWords(clients, reports, facts, config.allowedWords);
        final var bound = new ServerBootstrap().group(threads.loops()).channel(ConnectionThreads.channelType())
            .option(ChannelOption.SO_BACKLOG, BACKLOG)
            .childOption(ChannelOption.TCP_NODELAY, true)
            .childHandler(new ChannelInitializer<Channel>()
            {
                @Override
                protected void initChannel(final Channel channel)
                {
                    if (tls != null)
                    {
                        channel.pipeline().addLast(tls.get().newHandler(channel.alloc()));
                    }
                    channel.pipeline().addLast(new FrameDecoder(), new ConnectionHandler(clients, words));
                }
            }).bind(config.address).awaitUninterruptibly();
        if (!bound.isSuccess())
        {
            throw bound.cause() instanceof IOException ex ? ex : new IOException(bound.cause());
        }
        server = bound.channel();
        facts.setPort(port());
        final var unused =
            loop.scheduleWithFixedDelay(this::updateMembers, Clients.TOUCH_MS, Clients.TOUCH_MS, TimeUnit.MILLISECONDS);
        if (!config.containerCheck.equals(GatewayConfig.DEFAULT_CONTAINER_CHECK))
        {
            final long intervalMs = config.containerCheck.toMillis();
            final var unusedSweeps = loop.scheduleWithFixedDelay(
                () -> clients.sweep(System.currentTimeMillis()), intervalMs, intervalMs, TimeUnit.MILLISECONDS);
        }
        if (config.admin != null)
        {
            openAdmin(config, exposure, reports);
        }
    }

    private void openAdmin(final GatewayConfig config, final Exposure exposure, final Reports reports)
    {
        final InetSocketAddress address = config.admin;
        try
        {
            admin = new AdminServer(
                config, exposure.reasonToAuthenticate(address).isPresent(), reports, clients.digests, loop);
        }
        catch (final IOException ex)
        {
            throw new ConfigException(Prospect.LATER, "the ZooKeeper admin server cannot listen on " +
                address.getHostString() + ":" + address.getPort() + ": " + ex.getMessage() + ". Choose a free port");
        }
    }

    /** Keeps the sessions alive. The leader's gateway also updates the member list in {@code /zookeeper/config}. */
    private void updateMembers()
    {
        clients.touch();
        final TreeView view = clients.treeChannel.view();
        if (view != null && !clients.treeChannel.isFull() && facts.role().equals("leader") &&
            !TreeRequest.isShown(facts.memberList(), view))
        {
            clients.treeChannel.report(origin -> TreeRequest.members(origin, facts.memberList()), () ->
            {
                // If the command is lost, the next call sends it again.
            });
        }
    }

    /** Returns the port on which the gateway listens, which is useful if it was started with port 0. */
    public int port()
    {
        return ((InetSocketAddress)server.localAddress()).getPort();
    }

    /** Returns the port of the server that {@link GatewayConfig#withAdmin} enables. */
    public int adminPort()
    {
        return admin.port();
    }

    /**
     * Checks that the members run a tree.
     *
     * @return a future that completes when the leader responds, and fails if it runs no tree.
     */
    public CompletableFuture<Void> status()
    {
        return status.get();
    }

    /** Closes all connections. Their sessions can resume on other gateways. The node stays open. */
    @Override
    public void close()
    {
        if (!isClosed.compareAndSet(false, true))
        {
            return;
        }
        CloseHelper.close(unfollow);
        CloseHelper.close(admin);
        if (server != null)
        {
            server.close().awaitUninterruptibly(CLOSE_SECONDS, TimeUnit.SECONDS);
        }
        loop.submit(clients::closeAll).awaitUninterruptibly(CLOSE_SECONDS, TimeUnit.SECONDS);
        CloseHelper.close(ownLog);
        threads.close();
    }
}
