// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper;

import java.io.EOFException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.node.SynodNode;
import io.synod.processes.FreePorts;
import io.synod.tree.Applied;
import io.synod.tree.TreeFollower;
import io.synod.tree.TreeMachine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

@Tag("slow")
@Timeout(value = 1, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ReplayingMemberTest
{
    private final CompletableFuture<Void> isReplaying = new CompletableFuture<>();
    private final CompletableFuture<Void> mayContinue = new CompletableFuture<>();

    @TempDir
    private Path directory;

    /** A tree whose replay stalls at its first command. */
    private TreeMachine slowTree()
    {
        final TreeMachine tree = new TreeMachine();
        tree.follow(new TreeFollower()
        {
            @Override
            public void onApplied(final Applied step)
            {
                isReplaying.complete(null);
                mayContinue.join();
            }

            @Override
            public void onReplaced()
            {
            }
        });
        return tree;
    }

    @Test
    void aGatewayRefusesClientsAndFailsHealthChecksUntilItsMemberHasReplayed() throws Exception
    {
        final String members = FreePorts.members(1);
        final WireClient before;
        try (SynodServer server = SynodServer.start(0, members, directory, new TreeMachine(), null).awaitServing())
        {
            before = new WireClient(server.port());
        }
        before.close();

        final TreeMachine tree = slowTree();
        try (SynodNode node = SynodServer.startNode(0, members, directory, tree))
        {
            isReplaying.get();
            final IdleStrategy idle = new SleepingMillisIdleStrategy(1);
            while (node.leaderMemberId() < 0)
            {
                idle.idle();
            }
            try (ZooKeeperGateway gateway = ZooKeeperGateway.start(SynodServer.config(null), node, tree))
            {
                try
                {
                    assertEquals("null", ServerProcess.askPatiently(gateway.port(), "isro"));
                    assertEquals(Reports.NOT_SERVING + "\n", ServerProcess.askPatiently(gateway.port(), "srvr"));
                    // The gateway's clock stands, so no timeout closes this connection.
                    assertThrows(EOFException.class, () -> new WireClient(gateway.port()));
                }
                finally
                {
                    mayContinue.complete(null);
                }
                try (WireClient after = new WireClient(ServerProcess.awaitServing(gateway.port()),
                    WireClient.LONG_TIMEOUT_MS, before.session, before.password, 0))
                {
                    assertEquals(before.session, after.session);
                }
            }
        }
    }
}
