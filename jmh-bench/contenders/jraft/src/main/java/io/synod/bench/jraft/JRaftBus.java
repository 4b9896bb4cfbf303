// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.jraft;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.concurrent.CountDownLatch;

import com.alipay.remoting.exception.RemotingException;
import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.core.StateMachineAdapter;
import com.alipay.sofa.jraft.entity.LeaderChangeContext;
import com.alipay.sofa.jraft.entity.Task;
import com.alipay.sofa.jraft.option.RpcOptions;
import com.alipay.sofa.jraft.rpc.impl.BoltRpcClient;
import com.alipay.sofa.jraft.util.RpcFactoryHelper;
import org.agrona.CloseHelper;
import org.agrona.ExpandableArrayBuffer;

import io.synod.bench.system.Bus;
import io.synod.bench.system.ClusterSetup;
import io.synod.bench.system.Member;

/**
 * An embedded JRaft member. The sender's thread puts the messages that are ready into one log entry, within the limits
 * of JRaft's key-value client. The leader applies that entry directly. JRaft does not forward, so a follower sends it
 * to the leader. It asks for no response and keeps no copy, which favors JRaft, but an election can fail a turn.
 */
final class JRaftBus implements Bus
{
    private final ExpandableArrayBuffer entry = new ExpandableArrayBuffer(2 * BatchingClient.BATCH_LENGTH);
    private final BoltRpcClient rpc = (BoltRpcClient)RpcFactoryHelper.rpcFactory().createRpcClient();
    private final Node node;
    private final Member member;
    private final Deliveries deliveries;
    private final int batch;
    private int count;
    private int used;

    /** Waits until the member knows the leader. */
    JRaftBus(final ClusterSetup setup, final Node node, final Member member, final Deliveries deliveries)
        throws InterruptedException
    {
        this.node = node;
        this.member = member;
        this.deliveries = deliveries;
        batch = BatchingClient.batch(setup);
        rpc.init(new RpcOptions());
        deliveries.hasLeader.await();
    }

    @Override
    public void send(final byte[] message) throws RemotingException, InterruptedException
    {
        entry.putInt(used, message.length, ByteOrder.BIG_ENDIAN);
        entry.putBytes(used + Integer.BYTES, message);
        used += Integer.BYTES + message.length;
        if (++count == batch || used >= BatchingClient.BATCH_LENGTH)
        {
            flush();
        }
    }

    @Override
    public void flush() throws RemotingException, InterruptedException
    {
        if (count == 0)
        {
            return;
        }
        final byte[] bytes = Arrays.copyOf(entry.byteArray(), used);
        count = 0;
        used = 0;
        final String leader = deliveries.leader;
        if (leader == null)
        {
            node.apply(new Task(ByteBuffer.wrap(bytes), null));
        }
        else
        {
            rpc.getRpcClient().oneway(leader, new Frame(bytes));
        }
    }

    @Override
    public boolean isLeader()
    {
        return member.isLeader();
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(rpc::shutdown, member);
    }

    /** Delivers the messages of each committed entry, and tracks the leader. */
    static final class Deliveries extends StateMachineAdapter
    {
        private final byte[] message = new byte[BatchingClient.BATCH_LENGTH];
        private final CountDownLatch hasLeader = new CountDownLatch(1);
        private final Receiver receiver;
        /** The address of the last known leader; null if that is this member. */
        private volatile String leader;

        Deliveries(final Receiver receiver)
        {
            this.receiver = receiver;
        }

        @Override
        public void onLeaderStart(final long term)
        {
            leader = null;
            hasLeader.countDown();
        }

        @Override
        public void onStartFollowing(final LeaderChangeContext change)
        {
            leader = change.getLeaderId().getEndpoint().toString();
            hasLeader.countDown();
        }

        @Override
        public void onApply(final Iterator entries)
        {
            while (entries.hasNext())
            {
                // The leader may still be sending the same buffer to a follower.
                final ByteBuffer data = entries.getData().duplicate();
                while (data.hasRemaining())
                {
                    data.get(message, 0, data.getInt());
                    receiver.onMessage(message, 0);
                }
                entries.next();
            }
        }
    }
}
