// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.services.HealthStatusManager;
import org.agrona.CloseHelper;

import io.synod.OrderedLog;
import io.synod.connections.ConnectionThreads;
import io.synod.etcd.http.SharedPort;
import io.synod.etcd.http.WebAccess;
import io.synod.node.LoopLog;
import io.synod.node.SynodNode;
import io.synod.protocol.ConfigException;
import io.synod.store.Store;
import io.synod.store.StoreCapacity;
import io.synod.store.StoreStatus;
import io.synod.support.Daemon;

/**
 * Serves the etcd API from the key-value store on a log:
 * <pre>{@code
 * try (SynodNode node = SynodNode.builder(memberId, members, directory).stateMachine(new StoreMachine()).start();
 *     EtcdGateway gateway = EtcdGateway.start(new InetSocketAddress("127.0.0.1", 2379), node))
 * {
 *     ...
 * }
 * }</pre>
 * Run a gateway on each member, or in any other process on top of a Synod client. All gateways serve the same keys.
 */
public final class EtcdGateway implements AutoCloseable
{
    /** The maximum message size, as in etcd: 1.5 MiB plus gRPC and request overhead. The store's limits are lower. */
    private static final int MAX_REQUEST_BYTES = 2 << 20;
    private static final long KEEP_ALIVE_SECONDS = 5;
    /** How long {@link #close} waits for calls in progress. */
    private static final long CLOSE_SECONDS = 3;

    /** A view of the node's log that runs on an I/O thread; null if the log is not a {@link SynodNode}. */
    private final OrderedLog loopLog;
    private final Store store;
    private final Access access;
    private final Passwords passwords;
    private final LockQueue queue;
    private final WatchService watches;
    private final ClusterView cluster;
    private final ClusterService members;
    private final WaitingCalls waitingCalls = new WaitingCalls();
    private final WatchOrder watchOrder = new WatchOrder();
    final List<ServerServiceDefinition> services;
    private final CallCounts calls;
    private final Metrics metrics;
    private final ScheduledExecutorService timer =
        new ScheduledThreadPoolExecutor(1, new Daemon("synod-etcd-progress"));
    private final AtomicBoolean isClosed = new AtomicBoolean();
    private final ConnectionThreads connections = new ConnectionThreads(ConnectionThreads.DEFAULT_COUNT);
    private Server local;
    private ManagedChannel toLocal;
    private SharedPort sharedPort;
    private Server server;

    private EtcdGateway(final GatewayConfig config, final OrderedLog log, final boolean needsLogin)
    {
        cluster = config.cluster != null ? config.cluster :
            log instanceof SynodNode node ? ClusterView.of(node) : ClusterView.unknown();
        loopLog = log instanceof SynodNode node ? LoopLog.on(node, connections.loop()) : null;
        store = Store.on(loopLog == null ? log : loopLog);
        final Headers headers = new Headers(cluster, store);
        final LeaderWatch leader = new LeaderWatch(store, cluster, waitingCalls);
        access = new Access(store, leader, config.tls != null && config.tls.needsClients(), needsLogin);
        passwords = new Passwords(config.passwordCost, Passwords.newThread());
        queue = new LockQueue(store, access);
        watches = new WatchService(store, leader, access, headers);
        members = new ClusterService(cluster, access, headers);
        final RequireLeader rule = new RequireLeader(cluster);
        services = Stream.of(new LeaseService(store.leaseTable(), access, headers).definition(),
            new KvService(store, new LongValues(store), access, headers).bindService(),
            watches.bindService(), members.bindService(),
            new LockService(queue, headers).bindService(), new ElectionService(queue, headers).bindService(),
            new MaintenanceService(log, store, leader, cluster, access, headers).definition(),
            new AuthService(access, passwords, headers).definition(),
            // As in etcd, the gRPC health service reports only that this process is serving, not the cluster's health.
            new HealthStatusManager().getHealthService().bindService())
            .map(service -> ServerInterceptors.intercept(service, watchOrder, waitingCalls, rule, access)).toList();
        calls = new CallCounts(services);
        metrics = new Metrics(leader, cluster.node, watches, calls);
        repeat(leader::check, LeaderWatch.CHECK_INTERVAL_NS);
        repeat(watches::reportIdle, config.progressNs);
    }

    private void repeat(final Runnable task, final long intervalNs)
    {
        final Future<?> unused = timer.scheduleWithFixedDelay(() ->
        {
            try
            {
                task.run();
            }
            catch (final OutOfMemoryError ex)
            {
                // Ignore the error, because rethrowing would cancel the task. The next run may find enough heap.
            }
        }, intervalNs, intervalNs, TimeUnit.NANOSECONDS);
    }

    /**
     * Starts a gateway with the default settings: see {@link #start(GatewayConfig, OrderedLog)}.
     *
     * @param address the address to listen on; port 0 selects a free port.
     * @param log     a log whose members run a {@code StoreMachine}. It stays open when the gateway is closed.
     * @return a running gateway.
     * @throws IOException if the address cannot be bound.
     */
    public static EtcdGateway start(final InetSocketAddress address, final OrderedLog log) throws IOException
    {
        return start(GatewayConfig.listen(address), log);
    }

    /**
     * Starts a gateway. Clients need a certificate or an etcd login if the cluster has credentials, or if the address
     * is not loopback and the member is not open, unless {@link GatewayConfig#withOpen} is set. This method then waits
     * up to 10 seconds for a leader. A log in the application's own wrapper is assumed to have credentials.
     *
     * @param config the gateway's address and options.
     * @param log    a log whose members run a {@code StoreMachine}. It stays open when the gateway is closed.
     * @return a running gateway.
     * @throws IOException     if the address cannot be bound.
     * @throws ConfigException if clients need a login, but etcd authentication is disabled.
     */
    public static EtcdGateway start(final GatewayConfig config, final OrderedLog log) throws IOException
    {
        final LoginSetup login = new LoginSetup(config, log);
        final EtcdGateway gateway = new EtcdGateway(config, log, login.needsLogin());
        try
        {
            login.run(gateway.access, gateway.passwords, gateway.timer);
            gateway.listen(config);
            return gateway;
        }
        catch (final IOException | RuntimeException ex)
        {
            gateway.close();
            throw ex;
        }
    }

    /** Starts the servers. Calls run directly on the I/O threads, because no handler blocks. */
    private void listen(final GatewayConfig config) throws IOException
    {
        final String name = InProcessServerBuilder.generateName();
        local = InProcessServerBuilder.forName(name).directExecutor().addServices(services)
            .addStreamTracerFactory(calls).build().start();
        toLocal = InProcessChannelBuilder.forName(name).directExecutor().build();
        sharedPort = new SharedPort(config.tls == null ? null : config.tls.current(), services, toLocal,
            MaintenanceService.VERSION, metrics::text, () -> store.capacity().thenApply(StoreCapacity::isFull),
            new WebAccess(config.origins, SynodNode.gatewayTools().hostCheck(hostsOf(config))));
        server = NettyServerBuilder.forAddress(config.address, sharedPort.credentials())
            .bossEventLoopGroup(connections.loops()).workerEventLoopGroup(connections.loops())
            .channelType(ConnectionThreads.channelType())
            .directExecutor()
            // SharedPort has its own timeouts. gRPC's would also end HTTP/1.1 connections, which have no handshake.
            .handshakeTimeout(Long.MAX_VALUE, TimeUnit.MILLISECONDS)
            .maxInboundMessageSize(MAX_REQUEST_BYTES)
            .permitKeepAliveTime(KEEP_ALIVE_SECONDS, TimeUnit.SECONDS)
            .permitKeepAliveWithoutCalls(true)
            .addTransportFilter(watchOrder)
            .addServices(services).addStreamTracerFactory(calls).build().start();
        final String host = config.address.getAddress().isAnyLocalAddress() ? cluster.ownHost() :
            config.address.getHostString();
        if (host != null)
        {
            members.ownUrl((config.tls == null ? "http://" : "https://") + host + ":" + port());
        }
    }

    /** TLS prevents DNS rebinding, because a browser checks the name against the certificate. */
    private List<String> hostsOf(final GatewayConfig config)
    {
        return config.tls != null ? List.of("*") : Stream.concat(config.hosts.stream(),
            Stream.of(config.address.getHostString(), cluster.ownHost()).filter(Objects::nonNull)).toList();
    }

    /** Returns the port on which the gateway listens, which is useful if it was started with port 0. */
    public int port()
    {
        return server.getPort();
    }

    /**
     * Checks that the members run a store.
     *
     * @return a future that completes when the leader responds, and fails if it runs no store.
     */
    public CompletableFuture<StoreStatus> status()
    {
        return store.status();
    }

    /** Terminates all calls in progress. The log stays open. */
    @Override
    public void close()
    {
        if (!isClosed.compareAndSet(false, true))
        {
            return;
        }
        final long startNs = System.nanoTime();
        timer.shutdown();
        watches.close();
        if (server != null)
        {
            waitingCalls.close();
            // Finish JSON calls first, because stopping the gRPC server closes their connections immediately.
            awaitEnd(local.shutdown(), startNs);
            server.shutdown();
            sharedPort.close();
            awaitEnd(server, startNs);
            server.shutdownNow();
        }
        if (local != null)
        {
            toLocal.shutdownNow();
            local.shutdownNow();
        }
        queue.close().completeOnTimeout(null, CLOSE_SECONDS, TimeUnit.SECONDS).exceptionally(ex -> null).join();
        store.close();
        CloseHelper.close(loopLog);
        connections.close();
    }

    private static void awaitEnd(final Server ending, final long startNs)
    {
        try
        {
            ending.awaitTermination(
                TimeUnit.SECONDS.toNanos(CLOSE_SECONDS) - (System.nanoTime() - startNs), TimeUnit.NANOSECONDS);
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
        }
    }
}
