// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.TimeUnit;

import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.apache.zookeeper.server.quorum.flexible.QuorumMaj;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.tree.Acl;
import io.synod.tree.RecordWriter;
import io.synod.tree.TreeError;
import io.synod.tree.TreeRequest;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Clients go from one member to another. */
@Timeout(value = 1, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
class SeveralMembersTest
{
    private static final int EPHEMERAL = 1;
    private static final int TIMEOUT_MS = WireClient.LONG_TIMEOUT_MS;

    @TempDir
    private Path directory;

    private List<SynodServer> servers;

    @BeforeEach
    void start() throws IOException
    {
        servers = SynodServer.start(directory, 3);
    }

    @AfterEach
    void stop()
    {
        servers.forEach(SynodServer::close);
    }

    private static RecordWriter path(final String path)
    {
        return new RecordWriter().writeText(path);
    }

    private static WireClient.Frame create(final WireClient client, final String path, final int mode)
        throws IOException
    {
        return client.call(OpCode.CREATE, path(path).writeBytes(new byte[]{1}).writeAcl(Acl.OPEN).writeInt(mode));
    }

    private WireClient connect(final int member, final WireClient before, final long zxid) throws IOException
    {
        return new WireClient(servers.get(member).port(), TIMEOUT_MS, before.session, before.password, zxid);
    }

    @Test
    void aSessionMovesWithAllThatItHasAndSeesNoOldState() throws IOException
    {
        try (WireClient first = new WireClient(servers.get(0).port()))
        {
            WireClient.Frame last = create(first, "/mine", EPHEMERAL);
            assertEquals(TreeError.OK, last.error());
            for (int i = 1; i <= 30; i++)
            {
                // Each connection is opened at a member that may not have the last change yet.
                try (WireClient next = connect(i % 3, first, last.zxid()))
                {
                    assertEquals(first.session, next.session);
                    assertArrayEquals(first.password, next.password);
                    final WireClient.Frame seen = next.call(OpCode.EXISTS, path("/mine").writeBoolean(false));
                    assertEquals(TreeError.OK, seen.error());
                    assertTrue(seen.zxid() >= last.zxid(), "the past");
                    last = next.call(OpCode.SET_DATA, path("/mine").writeBytes(new byte[i]).writeInt(i - 1));
                    assertEquals(TreeError.OK, last.error());
                }
            }
            assertTrue(first.isClosedByServer(), "another connection has the session");
        }
    }

    @Test
    void aWrongPasswordOpensNothing() throws IOException
    {
        try (WireClient first = new WireClient(servers.get(0).port());
            WireClient thief =
                new WireClient(servers.get(1).port(), TIMEOUT_MS, first.session, new byte[16], 0))
        {
            assertEquals(0, thief.session);
            assertEquals(0, thief.timeoutMs);
            assertTrue(thief.isClosedByServer());
            assertEquals(TreeError.OK, create(first, "/still", 0).error());
        }
    }

    @Test
    void whoeverKnowsMoreThanTheClusterIsSentAway() throws IOException
    {
        try (WireClient first = new WireClient(servers.get(0).port()))
        {
            org.junit.jupiter.api.Assertions.assertThrows(
                IOException.class, () -> connect(1, first, Long.MAX_VALUE).close());
        }
    }

    @Test
    void clientsGoOnWhenTheirMemberEnds() throws IOException
    {
        try (WireClient first = new WireClient(servers.get(0).port()))
        {
            final long zxid = create(first, "/mine", EPHEMERAL).zxid();
            servers.get(0).close();
            assertTrue(first.isClosedByServer());
            try (WireClient next = connect(1, first, zxid); WireClient other = new WireClient(servers.get(2).port()))
            {
                assertEquals(first.session, next.session);
                assertEquals(TreeError.OK, other.call(OpCode.SYNC, path("/")).error());
                assertEquals(TreeError.OK, other.call(OpCode.EXISTS, path("/mine").writeBoolean(true)).error());
                assertEquals(TreeError.OK, next.call(OpCode.CLOSE_SESSION, new RecordWriter()).error());
                other.call(OpCode.SYNC, path("/"));
                assertEquals(1, other.events.size());
                assertEquals(TreeError.NO_NODE, other.call(OpCode.EXISTS, path("/mine").writeBoolean(false)).error());
            }
        }
    }

    /** Waits until a server's {@code mntr} has this text, and returns that server. */
    private static SynodServer awaitFigure(final List<SynodServer> candidates, final String text)
    {
        final IdleStrategy idle = new SleepingMillisIdleStrategy(10);
        for (int i = 0; ; i++, idle.idle())
        {
            final SynodServer next = candidates.get(i % candidates.size());
            if (ServerProcess.askPatiently(next.port(), "mntr").contains(text))
            {
                return next;
            }
        }
    }

    /** Solr compares the leader's number of followers with the number of servers that call themselves follower. */
    @Test
    void theLeaderCountsItsFollowersAndStopsServingWithoutThem()
    {
        Assumptions.assumeFalse(Boolean.getBoolean("synod.apart"), "gateways without a member are observers");
        final List<SynodServer> left = new ArrayList<>(servers);
        awaitFigure(left, "zk_peer_state\tleading - broadcast\nzk_quorum_size\t3\nzk_learners\t2\n" +
            "zk_synced_followers\t2\n");
        for (final String expected : List.of("zk_synced_followers\t1\n", Reports.NOT_SERVING))
        {
            final SynodServer follower = awaitFigure(left, "zk_server_state\tfollower\n");
            left.remove(follower);
            follower.close();
            awaitFigure(left, expected);
        }
        final int port = left.get(0).port();
        assertEquals(Reports.NOT_SERVING + "\n", ServerProcess.askPatiently(port, "srvr"));
        assertEquals("null", ServerProcess.askPatiently(port, "isro"));
        assertEquals("imok", ServerProcess.askPatiently(port, "ruok"));
    }

    /** In the form that ZooKeeper's own classes read, and there for the first client at once or soon. */
    @Test
    void clientsAreToldWhoTheMembersAre() throws Exception
    {
        try (WireClient client = new WireClient(servers.get(0).port()))
        {
            final Properties list = new Properties();
            while (list.isEmpty())
            {
                list.load(new ByteArrayInputStream(client.call(OpCode.GET_DATA,
                    path(TreeRequest.MEMBERS_PATH).writeBoolean(true)).body().readBytesOrNull()));
            }
            assertEquals(Set.of(0L, 1L, 2L), new QuorumMaj(list).getVotingMembers().keySet());
            assertTrue(client.events.size() <= 1, "written once");
        }
    }
}
