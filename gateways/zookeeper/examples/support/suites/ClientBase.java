// SPDX-License-Identifier: Apache-2.0
package org.apache.zookeeper.test;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;

import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.TestableZooKeeper;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZKTestCase;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

/**
 * Takes the place of the class from which ZooKeeper's tests inherit, and which starts a server in their process. This
 * one gives them the server of the script {@code cluster}, with an empty tree. Names and signatures are those that the
 * tests link to. With any server, a test fails if it reaches into the server, or counts on numbers in names below
 * the root to begin with 0.
 */
public abstract class ClientBase extends ZKTestCase
{
    public static int CONNECTION_TIMEOUT = 30_000;
    protected static final Logger LOG = LoggerFactory.getLogger(ClientBase.class);

    private static final String SERVER = "127.0.0.1:" + System.getenv("CLUSTER_PORT");

    /** Tests may add a chroot. */
    protected String hostPort = SERVER;

    private final List<ZooKeeper> clients = new CopyOnWriteArrayList<>();
    private boolean isStopped;

    /** Knows whether its client is connected. */
    public static class CountdownWatcher implements Watcher
    {
        private boolean isConnected;

        @Override
        public synchronized void process(final WatchedEvent event)
        {
            isConnected = event.getState() == Event.KeeperState.SyncConnected;
            notifyAll();
        }

        public synchronized void reset()
        {
            isConnected = false;
        }

        public synchronized boolean isConnected()
        {
            return isConnected;
        }

        public void waitForConnected(final long timeoutMs) throws InterruptedException, TimeoutException
        {
            await(true, timeoutMs);
        }

        public void waitForDisconnected(final long timeoutMs) throws InterruptedException, TimeoutException
        {
            await(false, timeoutMs);
        }

        private synchronized void await(final boolean wanted, final long timeoutMs)
            throws InterruptedException, TimeoutException
        {
            final long endNs = System.nanoTime() + timeoutMs * 1_000_000;
            while (isConnected != wanted)
            {
                if (System.nanoTime() > endNs)
                {
                    throw new TimeoutException(wanted ? "not connected" : "still connected");
                }
                wait(100);
            }
        }
    }

    /** The address of a server. */
    public static class HostPort
    {
        String host = "127.0.0.1";
        int port = Integer.parseInt(System.getenv("CLUSTER_PORT"));
    }

    public static List<HostPort> parseHostPortList(final String onlyServer)
    {
        return List.of(new HostPort());
    }

    /** That test needs no server: it connects to a port where it hopes that nobody listens. */
    @BeforeEach
    final void skipTestOfOtherPort(final TestInfo test)
    {
        assumeFalse(test.getDisplayName().equals("testWaitForConnection()"));
    }

    @BeforeEach
    public void setUp() throws Exception
    {
        final ZooKeeper cleaner = createClient(new CountdownWatcher(), SERVER);
        cleaner.addAuthInfo("digest", "super:test".getBytes(StandardCharsets.UTF_8));
        cleaner.setACL("/", ZooDefs.Ids.OPEN_ACL_UNSAFE, -1);
        final List<String> tops = new ArrayList<>(cleaner.getChildren("/", false));
        tops.remove("zookeeper");
        for (final String top : tops)
        {
            try
            {
                ZKUtil.deleteRecursive(cleaner, "/" + top, 1_000);
            }
            catch (final KeeperException.NoNodeException ex)
            {
                // The session of an earlier test has just ended.
            }
        }
        cleaner.close();
    }

    @AfterEach
    public void tearDown() throws Exception
    {
        // WatcherTest leaves it behind.
        System.clearProperty("zookeeper.disableAutoWatchReset");
        if (isStopped)
        {
            startServer();
        }
        for (final ZooKeeper client : clients)
        {
            client.close();
        }
    }

    protected void startServer() throws Exception
    {
        cluster("start");
        isStopped = false;
    }

    protected void stopServer() throws Exception
    {
        isStopped = true;
        cluster("stop");
    }

    private static void cluster(final String command) throws IOException, InterruptedException
    {
        assertEquals(0, new ProcessBuilder(System.getenv("CLUSTER_SCRIPT"), command, System.getenv("CLUSTER_DIRECTORY"))
            .inheritIO().start().waitFor(), command);
    }

    protected TestableZooKeeper createClient() throws Exception
    {
        return createClient(hostPort);
    }

    protected TestableZooKeeper createClient(final String servers) throws Exception
    {
        return createClient(new CountdownWatcher(), servers);
    }

    protected TestableZooKeeper createClient(final String servers, final int timeoutMs) throws Exception
    {
        return createClient(new CountdownWatcher(), servers, timeoutMs);
    }

    protected TestableZooKeeper createClient(final CountdownWatcher watcher) throws Exception
    {
        return createClient(watcher, hostPort);
    }

    protected TestableZooKeeper createClient(final CountdownWatcher watcher, final String servers) throws Exception
    {
        return createClient(watcher, servers, CONNECTION_TIMEOUT);
    }

    protected TestableZooKeeper createClient(final CountdownWatcher watcher, final String servers, final int timeoutMs)
        throws Exception
    {
        watcher.reset();
        final TestableZooKeeper client = new TestableZooKeeper(servers, timeoutMs, watcher);
        clients.add(client);
        watcher.waitForConnected(CONNECTION_TIMEOUT);
        return client;
    }

    protected static String getHexSessionId(final long session)
    {
        return String.format("0x%x", session);
    }

    static void verifyThreadTerminated(final Thread thread, final long timeoutMs) throws InterruptedException
    {
        thread.join(timeoutMs);
        assertFalse(thread.isAlive(), thread + " has not ended");
    }
}
