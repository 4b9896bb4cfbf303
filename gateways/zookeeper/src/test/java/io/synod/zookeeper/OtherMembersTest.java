// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

import org.agrona.CloseHelper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.ReplicatedStateMachine;
import io.synod.node.ClusterAdmin;
import io.synod.node.NodeBuilder;
import io.synod.node.SynodNode;
import io.synod.processes.FreePorts;
import io.synod.testkit.Steady;
import io.synod.transport.client.MemberChange;
import io.synod.tree.Acl;
import io.synod.tree.RecordWriter;
import io.synod.tree.TreeError;
import io.synod.tree.TreeMachine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

/** Members that serve no clients of ZooKeeper, beside one that does. */
@Timeout(value = 1, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class OtherMembersTest
{
    private static final int NODES = 60;
    private static final Duration LIMIT = Duration.ofSeconds(10);

    private final String members = FreePorts.members(3);

    @TempDir
    private Path directory;

    private SynodNode launch(final int id, final ReplicatedStateMachine machine)
    {
        final NodeBuilder builder = SynodNode.builder(id, members, directory.resolve("member" + id))
            .option("limits.maxCommandLength", "1600k").option("limits.maxBatchLength", "1604k");
        Steady.of(builder::option);
        return (machine == null ? builder : builder.stateMachine(machine)).start();
    }

    private static RecordWriter node(final int number)
    {
        return new RecordWriter().writeText("/n" + number).writeBytes(new byte[1]).writeAcl(Acl.OPEN).writeInt(0);
    }

    /** One without a state machine, and one as synod node --etcd runs it, which serves clients later. */
    @Test
    void allGoOnWhoeverLeads() throws Exception
    {
        final TreeMachine tree = new TreeMachine();
        final SynodNode empty = launch(0, null);
        final TreeMachine silentTree = new TreeMachine();
        final SynodNode silent = launch(1, ZooKeeperGateway.host(silentTree));
        final SynodNode serving = launch(2, ZooKeeperGateway.host(tree));
        final List<SynodNode> all = List.of(empty, silent, serving);
        // The clock stands, so that a slow election does not send the clients away.
        final GatewayConfig config =
            GatewayConfig.listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)).withClock(() -> 1);
        try (ZooKeeperGateway gateway = ZooKeeperGateway.start(config, serving, tree);
            WireClient client = new WireClient(ServerProcess.awaitServing(gateway.port()));
            ClusterAdmin admin = serving.clientConfig().connectAdmin())
        {
            for (int i = 0; i < NODES; i++)
            {
                if (i % (NODES / all.size()) == 0)
                {
                    admin.change(MemberChange.TRANSFER, i * all.size() / NODES % all.size(), LIMIT);
                }
                assertEquals(TreeError.OK, client.call(OpCode.CREATE, node(i)).error());
            }
            try (ZooKeeperGateway later = ZooKeeperGateway.start(config, silent, silentTree);
                WireClient next = new WireClient(ServerProcess.awaitServing(later.port())))
            {
                assertEquals(TreeError.NODE_EXISTS, next.call(OpCode.CREATE, node(NODES - 1)).error());
            }
            for (final SynodNode node : all)
            {
                assertNull(node.fault());
            }
        }
        finally
        {
            CloseHelper.closeAll(all);
        }
    }
}
