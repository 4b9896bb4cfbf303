// SPDX-License-Identifier: Apache-2.0
package io.synod.tree;

import java.util.List;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import io.synod.StateLimit;
import io.synod.tree.TreeDriver.Client;
import io.synod.tree.TreeOp.Create;
import io.synod.tree.TreeOp.Lifetime;
import io.synod.tree.TreeRequest.Change;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A tree that may take little heap. */
class TreeLimitTest
{
    private static final long LIMIT = 100_000;
    private static final int LENGTH = 1_000;

    private final TreeDriver host = new TreeDriver(TreeMachine.withLimit(LIMIT));
    private final Client client = host.open();

    private static byte[] command(final TreeDriver to, final Client by, final TreeOp... ops)
    {
        return TreeRequest.change(to.origin(),
            new Change(by.session(), by.attachment(), TreeDriver.NOBODY, ops.length > 1, List.of(ops)));
    }

    /** As the leader does it: a refusal takes the place of the command. */
    private static int change(final TreeDriver to, final Client by, final TreeOp... ops)
    {
        final byte[] command = command(to, by, ops);
        final DirectBuffer refusal = to.machine.limit().refusalOf(new UnsafeBuffer(command), 0, command.length);
        if (refusal == null)
        {
            to.apply(command);
        }
        else
        {
            final byte[] bytes = new byte[refusal.capacity()];
            refusal.getBytes(0, bytes);
            to.apply(bytes);
        }
        return to.last().error();
    }

    private static Create node(final int number)
    {
        return new Create("/n" + number, new byte[LENGTH], Acl.OPEN, Lifetime.PERSISTENT, false, 0);
    }

    private static int fill(final TreeDriver full, final Client by)
    {
        int nodes = 0;
        while (change(full, by, node(nodes)) == TreeError.OK)
        {
            nodes++;
        }
        assertEquals(TreeError.QUOTA_EXCEEDED, full.last().error());
        return nodes;
    }

    @Test
    void refusesWhatGrowsAndTakesAllElse()
    {
        final int nodes = fill(host, client);
        assertTrue(nodes > 70 && nodes < 90, () -> nodes + " nodes");
        assertNotNull(host.machine.limit().alarm());
        assertNotNull(host.last().origin(), "its client is told");
        assertEquals(TreeError.QUOTA_EXCEEDED,
            change(host, client, new TreeOp.Delete("/n0", -1), new TreeOp.SetData("/n1", new byte[1], -1)));
        assertEquals(TreeError.OK, change(host, client, new TreeOp.SetData("/n1", new byte[0], -1)));
        assertEquals(TreeError.OK, change(host, client, new TreeOp.SetAcl("/n1", Acl.OPEN, -1)));
        for (int i = 0; i < nodes; i++)
        {
            assertEquals(TreeError.OK, change(host, client, new TreeOp.Delete("/n" + i, -1)));
        }
        assertNull(host.machine.limit().alarm());
        assertEquals(nodes, fill(host, client), "as many as before");
    }

    @Test
    void accessListsCount()
    {
        final List<Acl> longList = List.of(
            new Acl(Acl.ALL, Identity.ANYONE), new Acl(Acl.ALL, new Identity("digest", "a:" + "x".repeat((int)LIMIT))));
        assertEquals(TreeError.OK, change(host, client, node(0), node(1)));
        assertEquals(TreeError.OK, change(host, client, new TreeOp.SetAcl("/n0", longList, -1)));
        assertEquals(TreeError.QUOTA_EXCEEDED, change(host, client, node(2)));
        assertEquals(TreeError.QUOTA_EXCEEDED, change(host, client, new TreeOp.SetAcl("/n1", longList, -1)));
        assertEquals(TreeError.OK, change(host, client, new TreeOp.SetAcl("/n0", Acl.OPEN, -1)));
        assertNull(host.machine.limit().alarm());
    }

    @Test
    void whatASessionTakesWithItMakesRoom()
    {
        final Client owner = host.open();
        final TreeOp mine = new Create("/mine", new byte[(int)LIMIT], Acl.OPEN, Lifetime.EPHEMERAL, false, 0);
        assertEquals(TreeError.OK, change(host, owner, mine));
        assertEquals(TreeError.QUOTA_EXCEEDED, change(host, client, node(0)));
        host.pass(20_000);
        assertNull(host.machine.limit().alarm());
    }

    @Test
    void theLeastLimitOfAllMembersCounts()
    {
        final TreeDriver leader = new TreeDriver(TreeMachine.withLimit(10 * LIMIT));
        final Client there = leader.open();
        final StateLimit small = host.machine.limit();
        assertNull(small.ownCommand());
        fill(host, client);
        final byte[] told = small.ownCommand();
        assertNull(small.ownCommand(), "told once");

        final long digest = leader.machine.digest();
        leader.apply(told);
        assertEquals(digest, leader.machine.digest(), "it is no part of the state");
        assertTrue(fill(leader, there) < 90);
    }

    @Test
    void aMemberThatComesBackKnowsHowMuchThereIs() throws Exception
    {
        fill(host, client);
        final TreeDriver other = new TreeDriver(TreeMachine.withLimit(LIMIT));
        other.restore(host, host.snapshot());
        assertNotNull(other.machine.limit().alarm());
    }
}
