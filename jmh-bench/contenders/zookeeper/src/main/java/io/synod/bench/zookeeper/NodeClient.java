// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.zookeeper;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import org.agrona.DirectBuffer;
import org.apache.zookeeper.AsyncCallback;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;

import io.synod.bench.system.AsyncClient;
import io.synod.bench.system.Client;
import io.synod.bench.system.ClusterSetup;

/** Sets the data of one znode repeatedly, without waiting for responses. */
final class NodeClient extends AsyncClient
{
    private static final int LIMIT = 1 << 14;
    private static final int SESSION_TIMEOUT_MS = 30_000;
    private static final String PATH = "/bench";
    private static final int ANY_VERSION = -1;

    private final ZooKeeper zooKeeper;
    private final AsyncCallback.StatCallback callback = (code, path, number, stat) ->
    {
        if (code == KeeperException.Code.OK.intValue())
        {
            acked((Long)number);
        }
        else
        {
            lost();
        }
    };

    NodeClient(final ClusterSetup setup) throws Exception
    {
        super(LIMIT);
        final CountDownLatch connected = new CountDownLatch(1);
        zooKeeper = new ZooKeeper(setup.address(0, 0), SESSION_TIMEOUT_MS, event ->
        {
            if (event.getState() == KeeperState.SyncConnected)
            {
                connected.countDown();
            }
        }, false, new LeaderFirst(setup));
        if (!connected.await(1, TimeUnit.MINUTES))
        {
            zooKeeper.close();
            throw new TimeoutException("no session");
        }
        if (zooKeeper.exists(PATH, false) == null)
        {
            zooKeeper.create(PATH, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        }
    }

    @Override
    public boolean offer(final long number, final DirectBuffer command, final int length)
    {
        if (!zooKeeper.getState().isConnected() || !begin())
        {
            return false;
        }
        zooKeeper.setData(PATH, Client.copyOf(command, length), ANY_VERSION, callback, number);
        return true;
    }

    @Override
    public void close()
    {
        try
        {
            zooKeeper.close();
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
        }
    }
}
