// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.zookeeper;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

import org.apache.zookeeper.client.HostProvider;

import io.synod.bench.system.ClusterSetup;

/** Makes the ZooKeeper client connect to the leader if possible, because a follower would add a hop to each command. */
final class LeaderFirst implements HostProvider
{
    private static final int TIMEOUT_MS = 200;

    private final List<InetSocketAddress> servers;
    private int next;
    private int tried;

    LeaderFirst(final ClusterSetup setup)
    {
        servers = IntStream.range(0, setup.members())
            .mapToObj(id -> new InetSocketAddress(InetAddress.getLoopbackAddress(), setup.port(id)))
            .toList();
    }

    @Override
    public int size()
    {
        return servers.size();
    }

    @Override
    public InetSocketAddress next(final long spinDelayMs)
    {
        for (final InetSocketAddress server : servers)
        {
            if (isLeader(server))
            {
                return server;
            }
        }
        if (++tried % servers.size() == 0)
        {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(spinDelayMs));
        }
        next = (next + 1) % servers.size();
        return servers.get(next);
    }

    /** Asks a server whether it is the leader, with the four-letter command {@code srvr}. */
    private static boolean isLeader(final InetSocketAddress server)
    {
        try (Socket socket = new Socket())
        {
            socket.connect(server, TIMEOUT_MS);
            socket.setSoTimeout(TIMEOUT_MS);
            socket.getOutputStream().write("srvr".getBytes(StandardCharsets.US_ASCII));
            final InputStream in = socket.getInputStream();
            return new String(in.readAllBytes(), StandardCharsets.US_ASCII).contains("Mode: leader");
        }
        catch (final IOException ex)
        {
            return false;
        }
    }

    @Override
    public void onConnected()
    {
        tried = 0;
    }

    @Override
    public boolean updateServerList(
        final Collection<InetSocketAddress> serverAddresses, final InetSocketAddress currentHost)
    {
        return false;
    }
}
