// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper;

import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.node.SynodNode;
import io.synod.processes.FreePorts;
import io.synod.tree.Acl;
import io.synod.tree.RecordWriter;
import io.synod.tree.TreeError;
import io.synod.tree.TreeMachine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A gateway without a member inside, while members come and go. */
@Timeout(value = 1, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("once")
@Tag("slow")
class GatewayApartTest
{
    private static final int EPHEMERAL = 1;
    private static final int TIMEOUT_MS = WireClient.LONG_TIMEOUT_MS;

    @TempDir
    private Path directory;

    private static RecordWriter path(final String path)
    {
        return new RecordWriter().writeText(path);
    }

    private static WireClient.Frame create(final WireClient client, final String path, final int mode)
        throws IOException
    {
        return client.call(OpCode.CREATE, path(path).writeBytes(new byte[]{1}).writeAcl(Acl.OPEN).writeInt(mode));
    }

    private static WireClient.Frame exists(final WireClient client, final String path, final boolean isWatched)
        throws IOException
    {
        return client.call(OpCode.EXISTS, path(path).writeBoolean(isWatched));
    }

    private SynodServer member(final int id, final String members) throws IOException
    {
        return SynodServer.start(id, members, directory, new TreeMachine(), null);
    }

    /** Tries until it is let in, as all clients do: a gateway closes connections while it finds its members again. */
    private static WireClient comeBack(final SynodServer server, final WireClient before, final long zxid)
        throws IOException
    {
        while (true)
        {
            try
            {
                return new WireClient(server.awaitServing().port(), TIMEOUT_MS, before.session, before.password, zxid);
            }
            catch (final EOFException | SocketException ex)
            {
                // It was not ready.
            }
        }
    }

    /** The gateway asks the first one that has answered, and then another one. */
    @Test
    void clientsNoticeNothingWhenMembersEndOneAfterTheOther() throws IOException
    {
        final String members = FreePorts.members(3);
        final List<SynodServer> servers = new ArrayList<>();
        try (SynodServer apart = SynodServer.apart(members))
        {
            for (int id = 0; id < 3; id++)
            {
                servers.add(member(id, members));
            }
            apart.awaitServing();
            try (WireClient client = new WireClient(apart.port()); WireClient watcher = new WireClient(apart.port()))
            {
                for (int id = 0; id < 2; id++)
                {
                    assertEquals(TreeError.NO_NODE, exists(watcher, "/n" + id, true).error());
                    servers.get(id).close();
                    assertEquals(TreeError.OK, create(client, "/n" + id, 0).error());
                    watcher.call(OpCode.SYNC, path("/"));
                    assertEquals(id + 1, watcher.events.size());
                    if (id == 0)
                    {
                        servers.set(id, member(id, members));
                    }
                }
            }
        }
        finally
        {
            servers.forEach(SynodServer::close);
        }
    }

    @Test
    void sessionsMoveBetweenItAndMembersAndOutliveARestartOfAll() throws IOException
    {
        final String members = FreePorts.members(1);
        SynodServer member = member(0, members);
        try (SynodServer apart = SynodServer.apart(members).awaitServing())
        {
            final WireClient first = new WireClient(apart.port());
            WireClient.Frame last = create(first, "/mine", EPHEMERAL);
            for (int i = 1; i <= 20; i++)
            {
                final int port = i % 2 == 0 ? apart.port() : member.awaitServing().port();
                try (WireClient next = new WireClient(port, TIMEOUT_MS, first.session, first.password, last.zxid()))
                {
                    assertEquals(first.session, next.session);
                    assertTrue(exists(next, "/mine", false).zxid() >= last.zxid(), "the past");
                    last = next.call(OpCode.SET_DATA, path("/mine").writeBytes(new byte[i]).writeInt(i - 1));
                    assertEquals(TreeError.OK, last.error());
                }
            }
            assertTrue(first.isClosedByServer(), "another connection has the session");
            member.close();
            member = member(0, members);
            try (WireClient next = comeBack(apart, first, last.zxid()))
            {
                assertEquals(first.session, next.session);
                assertEquals(TreeError.OK, exists(next, "/mine", false).error());
                assertEquals(TreeError.OK, create(next, "/more", 0).error());
                assertEquals(TreeError.OK, exists(next, "/more", false).error());
            }
        }
        finally
        {
            member.close();
        }
    }

    @Test
    void membersWithoutATreeAreToldAndLeftAlone() throws Exception
    {
        final String members = FreePorts.members(1);
        try (SynodNode node = SynodNode.builder(0, members, directory).start();
            SynodServer apart = SynodServer.apart(members))
        {
            assertTrue(assertThrows(ExecutionException.class, () -> apart.status().get()).getCause()
                instanceof IllegalStateException);
            assertTrue(ServerProcess.askPatiently(apart.port(), "srvr").contains("not currently serving"));
            assertEquals(1, node.append(new byte[1]).get(), "nothing was written");
        }
    }
}
