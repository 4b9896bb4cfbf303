// SPDX-License-Identifier: Apache-2.0
package io.synod.tree;

import java.io.IOException;
import java.util.List;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import io.synod.tree.NodeChange.Kind;
import io.synod.tree.TreeDriver.Client;
import io.synod.tree.TreeOp.Create;
import io.synod.tree.TreeOp.Lifetime;
import io.synod.tree.TreeRequest.ForeignNode;
import io.synod.tree.TreeRequest.Import;
import io.synod.tree.TreeRequest.Position;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The tree of a ZooKeeper comes in parts, with its figures. */
class TreeImportTest
{
    private static final long ZXID = 7L << 32;
    private static final List<Identity> ADMINISTRATOR = List.of(new Identity(Identity.SUPER, ""));

    private final TreeDriver host = new TreeDriver();
    private final Client client = host.open();

    private static ForeignNode node(final String path, final int version, final int creations, final long owner)
    {
        return new ForeignNode(path, new byte[]{1, 2}, List.of(new Acl(Acl.READ, Identity.ANYONE)),
            new Stat(ZXID - 9, ZXID - 8, 100, 200, version, creations, 3, owner, 0, 0, ZXID - 7));
    }

    private static ForeignNode node(final String path)
    {
        return node(path, 0, 0, NodeOwner.NOBODY);
    }

    private Position add(final String source, final int from, final boolean isLast, final ForeignNode... nodes)
    {
        return host.apply(
            TreeRequest.importNodes(host.origin(), new Import(source, ZXID, from, isLast, List.of(nodes))));
    }

    private static void assertAnswer(final int error, final int number, final Position answer)
    {
        assertEquals(List.of(error, number), List.of(answer.error(), answer.number()));
    }

    private Znode find(final String path)
    {
        return host.machine.view().find(path);
    }

    @Test
    void nodesHaveTheirFiguresAndNoNumberComesTwice()
    {
        assertAnswer(TreeError.OK, 3, add("a", 0, true, node("/", 4, 9, 0), node("/q", 5, 17, 0), node("/q/n-16")));
        assertEquals(new Stat(ZXID - 9, ZXID - 8, 100, 200, 5, 2 * 17 - 1, 3, 0, 2, 1, ZXID - 7), find("/q").stat());
        assertEquals(4, find("/").stat().version());
        assertEquals(2, find("/").stat().children());
        assertEquals(List.of(new Acl(Acl.READ, Identity.ANYONE)), find("/q").acl());
        assertEquals(List.of(Kind.DATA_CHANGED, Kind.CREATED, Kind.CREATED),
            host.last().changes().stream().map(NodeChange::kind).toList());
        final Create next = new Create("/q/n-", null, Acl.OPEN, Lifetime.PERSISTENT, true, 0);
        assertEquals("/q/n-0000000017", host.change(client, ADMINISTRATOR, next).get(0).path());
        assertTrue(find("/q/n-0000000017").stat().czxid() > ZXID, "old clients may know all zxids before");
    }

    @Test
    void numbersThatWereGivenHereDoNotComeAgain()
    {
        host.create(client, "/x", Lifetime.PERSISTENT);
        host.create(client, "/y", Lifetime.PERSISTENT);
        host.change(client, TreeDriver.NOBODY, new TreeOp.Delete("/x", -1), new TreeOp.Delete("/y", -1));
        add("a", 0, true, node("/", 0, 1, 0));
        assertEquals(2, find("/").creations());
    }

    @Test
    void anImportGoesOnWhereItWasBrokenOff() throws IOException
    {
        assertAnswer(TreeError.OK, 2, add("a", 0, false, node("/"), node("/a")));
        assertEquals(2, find(TreeImport.MARK).stat().version());
        assertAnswer(TreeError.OTHER_IMPORT, 2, add("b", 0, false, node("/"), node("/b")));
        assertAnswer(TreeError.BAD_VERSION, 2, add("a", 0, false, node("/"), node("/a")));
        assertAnswer(TreeError.BAD_VERSION, 2, add("a", 3, false, node("/c")));

        final TreeDriver other = new TreeDriver();
        other.restore(host, host.snapshot());
        assertEquals(host.machine.digest(), other.machine.digest());

        assertAnswer(TreeError.OK, 3, add("a", 2, false, node("/a/b")));
        assertAnswer(TreeError.OK, 4, add("a", 3, true, node("/c")));
        assertNull(find(TreeImport.MARK));
        assertEquals(3, host.machine.view().nodeCount() - new TreeDriver().machine.view().nodeCount());
        assertAnswer(TreeError.NOT_EMPTY, 3, add("a", 0, false, node("/")));
    }

    @Test
    void aPartIsDoneAsAWholeOrNotAtAll()
    {
        add("a", 0, false, node("/"));
        host.change(client, ADMINISTRATOR, new Create("/b", null, Acl.OPEN, Lifetime.PERSISTENT, false, 0));
        final long nodes = host.machine.view().nodeCount();
        assertAnswer(TreeError.NODE_EXISTS, 2, add("a", 1, false, node("/a"), node("/b"), node("/c")));
        assertAnswer(TreeError.NO_NODE, 1, add("a", 1, false, node("/x/y")));
        assertAnswer(TreeError.BAD_ARGUMENTS, 1, add("a", 1, false, node("/x//y")));
        assertAnswer(TreeError.BAD_ARGUMENTS, 1, add("a", 1, false, node("/x", 0, 0, client.session())));
        assertAnswer(TreeError.BAD_ARGUMENTS, 1, host.apply(TreeRequest.importNodes(
            host.origin(), new Import("a", Long.MAX_VALUE, 1, false, List.of(node("/x"))))));
        assertEquals(nodes, host.machine.view().nodeCount());
        assertNull(find("/a"));
        assertEquals(List.of(), host.last().changes());
    }

    @Test
    void containersAndOldNodesGoHereToo()
    {
        add("a", 0, true, node("/"), node("/container", 0, 1, NodeOwner.CONTAINER), node("/ttl", 0, 0,
            NodeOwner.ofTtl(1_000)), node("/new", 0, 0, NodeOwner.CONTAINER));
        assertNotNull(find("/ttl"));
        host.pass(61_000);
        assertNull(find("/container"));
        assertNull(find("/ttl"));
        assertNotNull(find("/new"), "it never had a child");
    }

    @Test
    void withoutHeapItIsRefused()
    {
        final TreeDriver full = new TreeDriver(TreeMachine.withLimit(100));
        full.pass(0);
        full.apply(TreeRequest.limit(0, 100));
        full.create(full.open(), "/a", Lifetime.PERSISTENT);
        final byte[] part = TreeRequest.importNodes(full.origin(), new Import("a", ZXID, 0, true, List.of(node("/"))));
        final DirectBuffer refusal = full.machine.limit().refusalOf(new UnsafeBuffer(part), 0, part.length);
        final byte[] bytes = new byte[refusal.capacity()];
        refusal.getBytes(0, bytes);
        assertEquals(TreeError.QUOTA_EXCEEDED, full.apply(bytes).error());
    }
}
