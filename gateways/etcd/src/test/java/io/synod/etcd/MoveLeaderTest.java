// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.node.SynodNode;
import io.synod.processes.FreePorts;
import io.synod.store.StoreMachine;
import io.synod.testkit.Steady;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What {@code etcdctl move-leader} asks for, of three members with a gateway each. */
@Timeout(value = 3, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("once")
@Tag("slow")
class MoveLeaderTest
{
    private static final int MEMBERS = 3;

    @TempDir
    private Path directory;
    private final List<SynodNode> nodes = new ArrayList<>();
    private final List<EtcdGateway> gateways = new ArrayList<>();
    private final List<Caller> callers = new ArrayList<>();

    @BeforeEach
    void start() throws Exception
    {
        final String members = FreePorts.members(MEMBERS);
        for (int i = 0; i < MEMBERS; i++)
        {
            // With the default timeouts, a stall on a busy machine would elect another leader.
            nodes.add(Steady.of(SynodNode.builder(i, members, directory.resolve("member" + i))::option)
                .option("timing.handOverTimeout", "3s").stateMachine(new StoreMachine()).start());
            gateways.add(EtcdGateway.start(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), nodes.get(i)));
            callers.add(new Caller(gateways.get(i).port()));
        }
    }

    @AfterEach
    void stop()
    {
        callers.forEach(Caller::close);
        gateways.forEach(EtcdGateway::close);
        nodes.forEach(SynodNode::close);
    }

    @Test
    void theLeaderHandsOverAndOthersRefuse() throws Exception
    {
        for (final SynodNode node : nodes)
        {
            assertTrue(node.awaitLeader(Duration.ofSeconds(30)), "there is a leader");
        }
        final int leader = nodes.get(0).leaderMemberId();
        final int next = (leader + 1) % MEMBERS;
        // Members of etcd's clients begin with 1.
        final String order = "Maintenance/MoveLeader targetID: " + (next + 1);
        assertEquals("FAILED_PRECONDITION: etcdserver: not leader", callers.get(next).call(order));
        assertEquals("FAILED_PRECONDITION: etcdserver: bad leader transferee",
            Stalls.outlast(() -> callers.get(leader).call("Maintenance/MoveLeader targetID: 4"),
            answer -> !answer.startsWith("FAILED_PRECONDITION")));
        final String done = callers.get(leader).call(order);
        assertTrue(done.startsWith("header"), done);
        assertEquals(next, nodes.get(next).leaderMemberId(), "member that leads");
        final String status = callers.get(next).call("Maintenance/Status");
        assertTrue(status.contains(" leader: " + (next + 1) + " "), status);
    }
}
