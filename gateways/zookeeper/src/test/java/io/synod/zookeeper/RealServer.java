// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;

import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.apache.zookeeper.metrics.impl.DefaultMetricsProvider;
import org.apache.zookeeper.server.NIOServerCnxnFactory;
import org.apache.zookeeper.server.ServerCnxnFactory;
import org.apache.zookeeper.server.ServerMetrics;
import org.apache.zookeeper.server.ZooKeeperServer;

/** A real ZooKeeper in this process, to compare with. */
final class RealServer implements AutoCloseable
{
    private static final int TICK_MS = 2_000;

    private final ServerCnxnFactory connections;

    private RealServer(final ServerCnxnFactory connections)
    {
        this.connections = connections;
    }

    static RealServer start(final Path directory) throws IOException, InterruptedException
    {
        System.setProperty("zookeeper.extendedTypesEnabled", "true");
        System.setProperty("zookeeper.4lw.commands.whitelist", "*");
        ServerMetrics.metricsProviderInitialized(new DefaultMetricsProvider());
        // Nobody needs its files again.
        System.setProperty("zookeeper.forceSync", "no");
        System.setProperty("zookeeper.DigestAuthenticationProvider.superDigest", SynodServer.SUPER_DIGEST);
        final ZooKeeperServer server =
            new ZooKeeperServer(directory.resolve("snapshots").toFile(), directory.resolve("log").toFile(), TICK_MS);
        server.setMaxSessionTimeout(WireClient.LONG_TIMEOUT_MS);
        final ServerCnxnFactory connections = new NIOServerCnxnFactory();
        connections.configure(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 100);
        connections.startup(server);
        return new RealServer(connections);
    }

    int port()
    {
        return connections.getLocalPort();
    }

    @Override
    public void close()
    {
        connections.shutdown();
        // The server does not wait for a snapshot that it is still writing, and tests go on to copy its files.
        awaitSnapshot();
    }

    /** Waits until no snapshot is being written. */
    static void awaitSnapshot()
    {
        final IdleStrategy idle = new SleepingMillisIdleStrategy(5);
        while (Thread.getAllStackTraces().keySet().stream().anyMatch(each -> "Snapshot Thread".equals(each.getName())))
        {
            idle.idle();
        }
    }
}
