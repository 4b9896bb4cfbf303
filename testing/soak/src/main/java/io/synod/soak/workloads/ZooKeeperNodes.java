// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.workloads;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;

import io.synod.node.SynodClient;
import io.synod.soak.ledger.Ledger;

/** Creates and watches nodes with ZooKeeper's own client, which it replaces only when the session has expired. */
final class ZooKeeperNodes implements Workload
{
    private static final String STREAM = "zookeeper";
    private static final String WATCH = "zookeeper-watch";
    private static final String PREFIX = "soak_";
    private static final int SESSION_MS = 20_000;

    private interface Use
    {
        void accept(ZooKeeper session, BlockingQueue<WatchedEvent> events) throws Exception;
    }

    private static void inSession(final Use use) throws Exception
    {
        final BlockingQueue<WatchedEvent> events = new LinkedBlockingQueue<>();
        final ZooKeeper session = new ZooKeeper(Application.setting("zookeeper"), SESSION_MS, events::add);
        try
        {
            use.accept(session, events);
        }
        catch (final KeeperException.SessionExpiredException ex)
        {
            throw new Task.Retry("the session has expired", ex);
        }
        finally
        {
            session.close();
        }
    }

    @Override
    public void start(final Application application)
    {
        application.run(STREAM, () -> inSession((session, events) ->
        {
            while (true)
            {
                final String id = application.newId();
                // The node is sequential, so that a request that is applied twice leaves two nodes.
                Application.write(STREAM, id, Ledger.MAIN_LOG, () -> session.create("/" + PREFIX + id + "_",
                    new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL));
            }
        }));
        application.consume(WATCH, STREAM, () -> inSession(ZooKeeperNodes::watch));
    }

    private static void watch(final ZooKeeper session, final BlockingQueue<WatchedEvent> events) throws Exception
    {
        session.addWatch("/", AddWatchMode.PERSISTENT_RECURSIVE);
        while (true)
        {
            final WatchedEvent event = events.take();
            if (event.getType() == Watcher.Event.EventType.NodeCreated)
            {
                idsOf(List.of(event.getPath().substring(1))).forEach(id -> Event.DELIVERED.report(WATCH, id));
            }
            else if (event.getType() == Watcher.Event.EventType.None &&
                event.getState() != Watcher.Event.KeeperState.Disconnected)
            {
                // List all nodes after connecting, because a persistent watch does not report what changed while its
                // client was disconnected.
                idsOf(session.getChildren("/", false)).forEach(id -> Event.LISTED.report(WATCH, id));
            }
        }
    }

    private static List<String> idsOf(final List<String> names)
    {
        return names.stream().filter(name -> name.startsWith(PREFIX))
            .map(name -> name.substring(PREFIX.length(), name.lastIndexOf('_'))).toList();
    }

    @Override
    public Map<String, List<String>> audit(final Application application, final SynodClient auditor) throws Exception
    {
        final List<String> ids = new ArrayList<>();
        inSession((session, events) ->
        {
            // Wait until the client is connected. One of the addresses is a spare without a gateway, and a request
            // would fail if the client tried that address first.
            if (events.poll(SESSION_MS, TimeUnit.MILLISECONDS) == null)
            {
                throw new TimeoutException("no ZooKeeper gateway accepts a session");
            }
            session.sync("/");
            ids.addAll(idsOf(session.getChildren("/", false)));
        });
        return Map.of(STREAM, ids);
    }
}
