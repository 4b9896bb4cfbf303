// SPDX-License-Identifier: Apache-2.0
package io.synod.tree;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import io.synod.tree.NodeChange.Kind;
import io.synod.tree.TreeDriver.Client;
import io.synod.tree.TreeOp.Create;
import io.synod.tree.TreeOp.Lifetime;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** ZooKeeper's rules, one by one. */
class TreeMachineTest
{
    private final TreeDriver host = new TreeDriver();
    private final Client client = host.open();

    private static Create node(final String path)
    {
        return new Create(path, null, Acl.OPEN, Lifetime.PERSISTENT, false, 0);
    }

    private static Create numbered(final String path)
    {
        return new Create(path, null, Acl.OPEN, Lifetime.PERSISTENT, true, 0);
    }

    private int errorOf(final TreeOp op)
    {
        return host.change(client, op).error();
    }

    private Znode find(final String path)
    {
        return host.machine.view().find(path);
    }

    @Test
    void numbersInNamesCountWhatWasEverCreated()
    {
        host.change(client, node("/queue"));
        assertEquals("/queue/n-0000000000", host.change(client, numbered("/queue/n-")).path());
        assertEquals("/queue/n-0000000001", host.change(client, numbered("/queue/n-")).path());
        assertEquals(TreeError.OK, errorOf(new TreeOp.Delete("/queue/n-0000000001", -1)));
        assertEquals("/queue/0000000002", host.change(client, numbered("/queue/")).path());
        assertEquals(4, find("/queue").stat().cversion());
        assertEquals(List.of("0000000002", "n-0000000000"), host.machine.view().children("/queue"));
    }

    @Test
    void anEphemeralNodeEndsWithItsSessionAndHasNoChildren()
    {
        host.create(client, "/here", Lifetime.EPHEMERAL);
        final Client other = host.open();
        assertEquals(TreeError.NO_CHILDREN_FOR_EPHEMERALS, errorOf(node("/here/below")));
        assertEquals(client.session(), find("/here").stat().owner());
        assertEquals(List.of("/here"), host.machine.view().ownedBy(client.session()));

        host.pass(6_000);
        host.apply(TreeRequest.touch(host.origin(), List.of(client.session())));
        host.pass(6_000);
        assertNotNull(find("/here"), "its session was heard 6 seconds ago");
        assertEquals(TreeError.SESSION_EXPIRED, errorOfClosed(other));
        host.pass(5_000);
        assertNull(find("/here"));
        final Applied end = host.last();
        assertEquals(client.session(), end.session().id());
        assertEquals(List.of(Kind.DELETED), end.changes().stream().map(NodeChange::kind).toList());
    }

    private int errorOfClosed(final Client closed)
    {
        host.apply(TreeRequest.close(host.origin(), closed.session(), closed.attachment()));
        return host.last().error();
    }

    @Test
    void sessionsDoNotEndBecauseTheClusterWasAway()
    {
        host.create(client, "/here", Lifetime.EPHEMERAL);
        host.sleep(3_600_000);
        assertNotNull(find("/here"));
        host.pass(9_000);
        assertNotNull(find("/here"));
        host.pass(2_000);
        assertNull(find("/here"));
    }

    @Test
    void aSessionMovesWithItsPasswordAlone()
    {
        host.attach(client, 9);
        assertEquals(TreeError.SESSION_EXPIRED, host.last().error());
        final Client moved = host.attach(client, 3);
        assertEquals(TreeError.OK, host.last().error());
        host.change(client, List.of(), node("/late"));
        assertEquals(TreeError.SESSION_MOVED, host.last().error());
        assertEquals(TreeError.SESSION_MOVED, errorOfClosed(client));
        assertEquals("/new", host.change(moved, node("/new")).path());
        assertEquals(TreeError.OK, errorOfClosed(moved));
    }

    @Test
    void aConnectionEndsWithTheSessionOfTheLogThatItSendsIn()
    {
        host.logSession = 2;
        host.change(client, List.of(), node("/behind"));
        assertEquals(TreeError.SESSION_MOVED, host.last().error(), "what was sent before it may be lost");
        assertEquals(TreeError.SESSION_MOVED, errorOfClosed(client));
        final Client again = host.attach(client, 3);
        assertEquals("/next", host.change(again, node("/next")).path());
    }

    @Test
    void severalChangesAreDoneAllOrNotAtAll()
    {
        host.change(client, node("/a"));
        final long digest = host.machine.view().nodeCount();
        final List<OpResult> results = host.change(client, TreeDriver.NOBODY,
            node("/a/b"), new TreeOp.SetData("/a", new byte[5], 0), new TreeOp.Check("/a", 0), node("/c"));
        assertEquals(List.of(TreeError.OK, TreeError.OK, TreeError.BAD_VERSION, TreeError.RUNTIME_INCONSISTENCY),
            results.stream().map(OpResult::error).toList());
        assertEquals(TreeError.OK, host.last().error());
        assertEquals(List.of(), host.last().changes());
        assertNull(find("/a/b"));
        assertEquals(0, find("/a").stat().dataLength());
        assertEquals(digest, host.machine.view().nodeCount());

        host.change(client, TreeDriver.NOBODY, node("/a/b"), node("/a/b/c"), new TreeOp.Delete("/a/b/c", 0));
        assertEquals(List.of(Kind.CREATED, Kind.CREATED, Kind.DELETED),
            host.last().changes().stream().map(NodeChange::kind).toList());
        assertEquals(1, host.last().changes().stream().mapToLong(NodeChange::zxid).distinct().count());
    }

    @Test
    void whatIsNotAllowedIsRefusedWithItsReason()
    {
        host.change(client, node("/a"));
        host.change(client, node("/a/b"));
        assertEquals(TreeError.NODE_EXISTS, errorOf(node("/a")));
        assertEquals(TreeError.NO_NODE, errorOf(node("/x/y")));
        assertEquals(TreeError.NOT_EMPTY, errorOf(new TreeOp.Delete("/a", -1)));
        assertEquals(TreeError.BAD_VERSION, errorOf(new TreeOp.Delete("/a/b", 1)));
        assertEquals(TreeError.NO_NODE, errorOf(new TreeOp.Delete("/a/c", -1)));
        assertEquals(TreeError.BAD_ARGUMENTS, errorOf(new TreeOp.Delete("/", -1)));
        assertEquals(TreeError.BAD_ARGUMENTS, errorOf(new TreeOp.Delete("/zookeeper", -1)));
        assertEquals(TreeError.INVALID_ACL,
            errorOf(new Create("/c", null, List.of(), Lifetime.PERSISTENT, false, 0)));
        for (final String bad : List.of("", "a", "/a/", "/a//b", "/a/./b", "/a/../b", "/a/\u0001", "/a/\ud83d\ude00"))
        {
            assertEquals(TreeError.BAD_ARGUMENTS, errorOf(new TreeOp.SetData(bad, null, -1)), bad);
            assertNull(find(bad));
        }
        assertEquals(TreeError.BAD_ARGUMENTS, errorOf(new Create("/c", null, Acl.OPEN, Lifetime.TTL, false, 0)));
    }

    @Test
    void failedChangesUseUpAZxidToo()
    {
        final long before = host.machine.view().zxid();
        errorOf(node("/x/y"));
        errorOf(node("/x"));
        assertEquals(before + 2, find("/x").stat().czxid());
    }

    @Test
    void accessListsDecide()
    {
        final Identity ann = new Identity("digest", "ann:hash");
        final List<Identity> asAnn = List.of(new Identity("ip", "10.1.2.3"), ann);
        final List<Acl> own = List.of(new Acl(Acl.ALL, new Identity("auth", "")));
        assertEquals(TreeError.INVALID_ACL, errorOf(new Create("/ann", null, own, Lifetime.PERSISTENT, false, 0)));
        host.change(client, asAnn, new Create("/ann", null, own, Lifetime.PERSISTENT, false, 0));
        assertEquals(List.of(new Acl(Acl.ALL, ann)), find("/ann").acl());
        assertEquals(TreeError.NO_AUTH, errorOf(node("/ann/x")));
        assertEquals(TreeError.NO_AUTH, errorOf(new TreeOp.SetData("/ann", null, -1)));
        assertEquals(TreeError.OK, host.change(client, asAnn, node("/ann/x")).get(0).error());
        assertEquals(TreeError.NO_AUTH, errorOf(new TreeOp.Delete("/ann/x", -1)));
        assertEquals(TreeError.OK, errorOf(new TreeOp.SetData("/ann/x", null, -1)));
        final TreeOp readInNet =
            new TreeOp.SetAcl("/ann", List.of(new Acl(Acl.READ, new Identity("ip", "10.1.0.0/16"))), 0);
        assertEquals(TreeError.NO_AUTH, errorOf(readInNet));
        assertEquals(TreeError.OK,
            host.change(client, List.of(new Identity("super", "")), readInNet).get(0).error());
        assertTrue(AccessRules.allows(find("/ann").acl(), Acl.READ, asAnn));
        assertTrue(!AccessRules.allows(find("/ann").acl(), Acl.READ, List.of(new Identity("ip", "10.2.2.3"))));
        assertEquals(1, find("/ann").stat().aversion());
    }

    @Test
    void containersAndOldNodesGo()
    {
        host.create(client, "/container", Lifetime.CONTAINER);
        host.create(client, "/empty", Lifetime.CONTAINER);
        host.create(client, "/container/child", Lifetime.PERSISTENT);
        host.change(client, new Create("/old", null, Acl.OPEN, Lifetime.TTL, false, 70_000));
        final Client keeper = client;
        passAlive(keeper, 65_000);
        assertNotNull(find("/container"));
        host.change(client, new TreeOp.Delete("/container/child", -1));
        assertNotNull(find("/old"));
        passAlive(keeper, 120_000);
        assertNull(find("/container"));
        assertNull(find("/old"));
        assertNotNull(find("/empty"), "it never had a child");
    }

    private void passAlive(final Client keeper, final long milliseconds)
    {
        for (long left = milliseconds; left > 0; left -= 5_000)
        {
            host.pass(5_000);
            host.apply(TreeRequest.touch(host.origin(), List.of(keeper.session())));
        }
    }

    @Test
    void afterARestoreZxidsAreGreaterAndOldSessionsOnlyEnd()
    {
        host.create(client, "/here", Lifetime.EPHEMERAL);
        final long before = host.machine.view().zxid();
        host.machine.onRestored(1_800_000_000_000_000_000L);
        assertEquals(1, host.replaced);
        host.attach(client, 3);
        assertEquals(TreeError.SESSION_EXPIRED, host.last().error());
        final Client next = host.open();
        assertTrue(next.session() > before + (1L << 50), "a zxid that nobody can know");
        assertNotNull(find("/here"), "its client may not know yet");
        final long known = host.machine.view().zxid();
        host.machine.onRestored(0);
        assertTrue(host.machine.view().zxid() > known + (1L << 31), "the clock was set back");
        host.pass(11_000);
        assertNull(find("/here"));
    }

    @Test
    void clientsSeeWhoTheMembersAre()
    {
        for (int i = 0; i < 2; i++)
        {
            // The second time it is known.
            host.apply(TreeRequest.members(host.origin(), "server.0=a\n"));
            final Znode node = host.last().view().find(TreeRequest.MEMBERS_PATH);
            assertEquals("server.0=a\nversion=" + Long.toHexString(node.mzxid()),
                new String(node.data(), StandardCharsets.US_ASCII));
            assertEquals(1 - i, host.last().changes().size());
        }
        assertTrue(TreeRequest.isShown("server.0=a\n", host.last().view()));
        assertFalse(TreeRequest.isShown("server.0=a\nserver.1=b\n", host.last().view()));
    }

    @Test
    void whatIsNotKnownIsRefused()
    {
        final byte[] later = TreeRequest.hello(host.origin());
        later[0] = 99;
        host.apply(later);
        assertEquals(TreeError.UNIMPLEMENTED, host.last().error());
        assertNotNull(host.last().origin());
        host.apply(new byte[0]);
        assertNull(host.last().origin());
    }

    @Test
    void aSnapshotHasAllThatTheDigestHas() throws IOException
    {
        final Random random = new Random(1);
        final List<Client> clients = new ArrayList<>(IntStream.range(0, 5).mapToObj(i -> host.open()).toList());
        final TreeDriver other = new TreeDriver();
        for (int i = 0; i < 3_000; i++)
        {
            step(random, clients, i);
            if (i % 1_000 == 500)
            {
                final byte[] snapshot = host.snapshot();
                other.restore(host, snapshot);
                assertArrayEquals(snapshot, other.snapshot());
                assertEquals(host.machine.digest(), other.machine.digest());
                host.change(clients.get(1), numbered("/next"));
                other.change(clients.get(1), numbered("/next"));
                host.pass(1_000);
                other.pass(1_000);
                assertEquals(host.machine.digest(), other.machine.digest());
            }
        }
        assertTrue(host.machine.view().nodeCount() > 20);
    }

    private void step(final Random random, final List<Client> clients, final int i)
    {
        final Client one = clients.get(random.nextInt(clients.size()));
        final String path = "/n" + random.nextInt(5) + (random.nextBoolean() ? "" : "/m" + random.nextInt(5));
        switch (random.nextInt(8))
        {
            case 0 -> host.change(one, new TreeOp.Delete(path, -1));
            case 1 -> host.change(one, new TreeOp.SetData(path, new byte[random.nextInt(9)], random.nextInt(3) - 1));
            case 2 -> host.change(one, TreeDriver.NOBODY, node(path), numbered("/n1/"), new TreeOp.Delete(path, 0));
            case 3 -> host.pass(random.nextInt(1_000));
            case 4 -> host.change(one, new TreeOp.SetAcl(path, List.of(new Acl(i % 32, Identity.ANYONE)), -1));
            default -> host.create(one, path, Lifetime.values()[random.nextInt(3)]);
        }
        clients.forEach(alive -> host.apply(TreeRequest.touch(host.origin(), List.of(alive.session()))));
        if (i % 500 == 499)
        {
            clients.set(0, host.open());
        }
    }
}
