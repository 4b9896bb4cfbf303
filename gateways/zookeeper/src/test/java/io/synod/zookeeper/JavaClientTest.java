// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper;

import java.nio.file.Path;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryOneTime;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** ZooKeeper's own client, and Curator on it. */
class JavaClientTest
{
    private static final int TIMEOUT_MS = 30_000;

    @TempDir
    private static Path directory;

    private static SynodServer server;

    @BeforeAll
    static void start() throws Exception
    {
        server = SynodServer.start(directory);
    }

    @AfterAll
    static void stop()
    {
        server.close();
    }

    private static ZooKeeper connect() throws Exception
    {
        final CountDownLatch connected = new CountDownLatch(1);
        final ZooKeeper client = new ZooKeeper(server.address(), TIMEOUT_MS, event ->
        {
            if (event.getState() == KeeperState.SyncConnected)
            {
                connected.countDown();
            }
        });
        assertTrue(connected.await(TIMEOUT_MS, TimeUnit.MILLISECONDS));
        return client;
    }

    @Test
    void aClientWritesReadsAndWatches() throws Exception
    {
        final ZooKeeper client = connect();
        final ZooKeeper other = connect();
        client.create("/java", new byte[]{1}, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        other.sync("/java", null, null);
        final CountDownLatch changed = new CountDownLatch(1);
        assertArrayEquals(new byte[]{1}, other.getData("/java", event ->
        {
            assertEquals(EventType.NodeDataChanged, event.getType());
            changed.countDown();
        }, null));
        client.setData("/java", new byte[]{2}, 0);
        assertTrue(changed.await(TIMEOUT_MS, TimeUnit.MILLISECONDS));
        client.create("/java/here", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        client.close();
        other.sync("/java", null, null);
        assertNull(other.exists("/java/here", false));
        other.close();
    }

    /** More than a socket holds, so that the gateway stops and goes on many times. */
    @Test
    void longReadsBetweenChangesShowEachStateInItsTurn() throws Exception
    {
        final ZooKeeper client = connect();
        final byte[] data = new byte[100_000];
        client.create("/long", data, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        final BlockingQueue<Integer> versions = new LinkedBlockingQueue<>();
        for (int i = 0; i < 300; i++)
        {
            client.getData("/long", false,
                (code, path, context, bytes, stat) -> versions.add(code == 0 ? stat.getVersion() : code), null);
            if (i % 100 == 99)
            {
                client.setData("/long", data, -1, null, null);
            }
        }
        for (int i = 0; i < 300; i++)
        {
            assertEquals(i / 100, versions.take());
        }
        client.close();
    }

    @Test
    void recipesOfCuratorWork() throws Exception
    {
        try (CuratorFramework one = CuratorFrameworkFactory.newClient(server.address(), new RetryOneTime(100));
            CuratorFramework two = CuratorFrameworkFactory.newClient(server.address(), new RetryOneTime(100)))
        {
            one.start();
            two.start();
            final InterProcessMutex lock = new InterProcessMutex(one, "/locks/a");
            final InterProcessMutex wanted = new InterProcessMutex(two, "/locks/a");
            assertTrue(lock.acquire(TIMEOUT_MS, TimeUnit.MILLISECONDS));
            assertTrue(!wanted.acquire(10, TimeUnit.MILLISECONDS));
            lock.release();
            assertTrue(wanted.acquire(TIMEOUT_MS, TimeUnit.MILLISECONDS));
            wanted.release();
            try (LeaderLatch second = new LeaderLatch(two, "/leader", "two"))
            {
                try (LeaderLatch first = new LeaderLatch(one, "/leader", "one"))
                {
                    first.start();
                    assertTrue(first.await(TIMEOUT_MS, TimeUnit.MILLISECONDS));
                    second.start();
                    assertTrue(!second.await(10, TimeUnit.MILLISECONDS));
                }
                assertTrue(second.await(TIMEOUT_MS, TimeUnit.MILLISECONDS));
                assertEquals("two", second.getLeader().getId());
            }
        }
    }
}
