// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryForever;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.HostProvider;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A lock of Curator that one client holds while another one waits for it. Both begin at the same member. */
final class ContendedLock implements AutoCloseable
{
    private static final String PATH = "/lock";
    private static final int TIMEOUT_MS = 40_000;
    private static final long LIMIT_SECONDS = 60;

    /** Gives the addresses in their order, where a client would draw them by chance. */
    private static final class InOrder implements HostProvider
    {
        private final List<Integer> ports;
        private int tries;

        private InOrder(final List<Integer> ports)
        {
            this.ports = ports;
        }

        @Override
        public int size()
        {
            return ports.size();
        }

        @Override
        public InetSocketAddress next(final long spinDelay)
        {
            return new InetSocketAddress(InetAddress.getLoopbackAddress(), ports.get(tries++ % ports.size()));
        }

        @Override
        public void onConnected()
        {
            // The next one is the same in any case.
        }

        @Override
        public boolean updateServerList(final Collection<InetSocketAddress> all, final InetSocketAddress current)
        {
            return false;
        }
    }

    private final CuratorFramework holder;
    private final CuratorFramework waiter;
    private final InterProcessMutex held;
    private final FutureTask<Boolean> waiting;
    private final Thread thread;
    private List<String> queue = List.of();

    ContendedLock(final ServerProcess first, final List<ServerProcess> members)
    {
        holder = connect(first, members);
        waiter = connect(first, members);
        held = new InterProcessMutex(holder, PATH);
        waiting = new FutureTask<>(() -> new InterProcessMutex(waiter, PATH).acquire(1, TimeUnit.HOURS));
        thread = new Thread(waiting, "waiter");
    }

    private static CuratorFramework connect(final ServerProcess first, final List<ServerProcess> members)
    {
        final List<Integer> ports = new ArrayList<>(List.of(first.port()));
        members.stream().map(ServerProcess::port).filter(port -> port != first.port()).forEach(ports::add);
        final CuratorFramework client = CuratorFrameworkFactory.builder().connectString(first.address())
            .ensembleTracker(false).sessionTimeoutMs(TIMEOUT_MS).retryPolicy(new RetryForever(100))
            .zookeeperFactory((address, timeoutMs, watcher, isReadOnly) ->
                new ZooKeeper(address, timeoutMs, watcher, isReadOnly, new InOrder(ports))).build();
        client.start();
        return client;
    }

    /** Returns when the first client has the lock, and the second one stands behind it. */
    void take() throws Exception
    {
        assertTrue(held.acquire(LIMIT_SECONDS, TimeUnit.SECONDS));
        thread.start();
        while (queue.size() < 2 && !waiting.isDone())
        {
            new SleepingMillisIdleStrategy(5).idle();
            queue = List.copyOf(held.getParticipantNodes());
        }
    }

    /** Both have kept their places, and the second one gets the lock when the first one lets go. */
    void handOver() throws Exception
    {
        assertEquals(queue, List.copyOf(new InterProcessMutex(waiter, PATH).getParticipantNodes()));
        assertFalse(waiting.isDone(), "both have the lock");
        held.release();
        assertTrue(waiting.get(LIMIT_SECONDS, TimeUnit.SECONDS));
    }

    @Override
    public void close()
    {
        thread.interrupt();
        holder.close();
        waiter.close();
    }
}
