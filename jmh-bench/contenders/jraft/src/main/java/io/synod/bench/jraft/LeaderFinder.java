// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.jraft;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;

import com.alipay.sofa.jraft.RouteTable;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.option.CliOptions;
import com.alipay.sofa.jraft.rpc.RpcClient;
import com.alipay.sofa.jraft.rpc.impl.cli.CliClientServiceImpl;
import com.alipay.sofa.jraft.util.Endpoint;

import io.synod.bench.system.ClusterSetup;

/** Finds the JRaft leader for the client. A separate thread polls the members until they name a reachable leader. */
final class LeaderFinder implements AutoCloseable
{
    private static final int ASK_MS = 200;
    private static final long ASK_AGAIN_NS = TimeUnit.MILLISECONDS.toNanos(2);
    private static final long CONNECT_TIMEOUT_NS = TimeUnit.MINUTES.toNanos(1);

    private final CliClientServiceImpl members = new CliClientServiceImpl();
    private final ExecutorService thread = Executors.newSingleThreadExecutor();
    private volatile Endpoint leader;

    LeaderFinder(final ClusterSetup setup)
    {
        RouteTable.getInstance().updateConfiguration(JRaftContender.GROUP, JRaftContender.group(setup));
        members.init(new CliOptions());
        thread.execute(this::find);
    }

    /** The RPC client, which has the open connections to the members. */
    RpcClient client()
    {
        return members.getRpcClient();
    }

    /** The known leader; null if there is none. */
    Endpoint leader()
    {
        return leader;
    }

    void awaitLeader() throws TimeoutException
    {
        final long deadlineNs = System.nanoTime() + CONNECT_TIMEOUT_NS;
        while (leader == null)
        {
            if (System.nanoTime() - deadlineNs > 0)
            {
                throw new TimeoutException("no leader after a minute");
            }
            LockSupport.parkNanos(ASK_AGAIN_NS);
        }
    }

    /** Reports a lost leader. Many requests may do so at once; the first starts a new search. */
    synchronized void onLost(final Endpoint former)
    {
        if (former.equals(leader) && !thread.isShutdown())
        {
            leader = null;
            thread.execute(this::find);
        }
    }

    private void find()
    {
        while (leader == null && !thread.isShutdown())
        {
            try
            {
                leader = reachable();
            }
            catch (final TimeoutException ex)
            {
                // No member has responded, so ask again.
            }
            catch (final InterruptedException ex)
            {
                return;
            }
            if (leader == null)
            {
                LockSupport.parkNanos(ASK_AGAIN_NS);
            }
        }
    }

    private Endpoint reachable() throws InterruptedException, TimeoutException
    {
        final RouteTable table = RouteTable.getInstance();
        if (!table.refreshLeader(members, JRaftContender.GROUP, ASK_MS).isOk())
        {
            return null;
        }
        final PeerId peer = table.selectLeader(JRaftContender.GROUP);
        // Check the connection, because followers keep naming a dead leader until their election timeout.
        return peer != null && members.getRpcClient().checkConnection(peer.getEndpoint(), true) ?
            peer.getEndpoint() : null;
    }

    @Override
    public void close()
    {
        thread.shutdownNow();
        members.shutdown();
    }
}
