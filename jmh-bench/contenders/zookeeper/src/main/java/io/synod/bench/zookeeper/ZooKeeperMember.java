// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.zookeeper;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;

import org.agrona.LangUtil;
import org.apache.zookeeper.server.quorum.QuorumPeer;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;

import io.synod.bench.system.ClusterSetup;
import io.synod.bench.system.Member;
import io.synod.support.Daemon;

/** A ZooKeeper server, started in the same way as by its main class. */
final class ZooKeeperMember extends QuorumPeerMain implements Member
{
    static final int SYNC_LIMIT = 3;

    private static final int QUORUM_PORT = 1;
    private static final int ELECTION_PORT = 2;
    private static final int DEFAULT_TICK_MS = 2_000;
    private static final int FAST_TICK_MS = 100;
    /** How long the servers may take to find each other at startup. It does not affect failover. */
    private static final int INIT_MS = 20_000;

    ZooKeeperMember(final ClusterSetup setup, final int memberId) throws Exception
    {
        System.setProperty("zookeeper.forceSync", forceSync(setup));
        final QuorumPeerConfig config = new QuorumPeerConfig();
        config.parseProperties(properties(setup, memberId));
        Daemon.start("zookeeper-" + memberId, () -> run(config));
    }

    private void run(final QuorumPeerConfig config)
    {
        try
        {
            runFromConfig(config);
        }
        catch (final Exception ex)
        {
            LangUtil.rethrowUnchecked(ex);
        }
    }

    static String forceSync(final ClusterSetup setup)
    {
        return setup.isForced() ? "yes" : "no";
    }

    static int tickMs(final ClusterSetup setup)
    {
        return setup.failOver() == ClusterSetup.FailOver.FAST ? FAST_TICK_MS : DEFAULT_TICK_MS;
    }

    private static Properties properties(final ClusterSetup setup, final int memberId) throws IOException
    {
        final Path directory = Files.createDirectories(setup.directoryOf(memberId));
        Files.writeString(directory.resolve("myid"), Integer.toString(memberId));
        final Properties properties = new Properties();
        properties.setProperty("dataDir", directory.toString());
        properties.setProperty("tickTime", Integer.toString(tickMs(setup)));
        properties.setProperty("initLimit", Integer.toString(INIT_MS / tickMs(setup)));
        properties.setProperty("syncLimit", Integer.toString(SYNC_LIMIT));
        properties.setProperty("clientPortAddress", "127.0.0.1");
        properties.setProperty("clientPort", Integer.toString(setup.port(memberId)));
        properties.setProperty("maxSessionTimeout", "60000");
        for (int id = 0; id < setup.members(); id++)
        {
            properties.setProperty("server." + id, "127.0.0.1:" + (setup.port(id) + QUORUM_PORT) + ":" +
                (setup.port(id) + ELECTION_PORT));
        }
        return properties;
    }

    @Override
    public boolean isLeader()
    {
        final QuorumPeer peer = quorumPeer;
        return peer != null && peer.getPeerState() == QuorumPeer.ServerState.LEADING;
    }

    @Override
    public void close()
    {
        if (quorumPeer != null)
        {
            quorumPeer.shutdown();
        }
    }
}
