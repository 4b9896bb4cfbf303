// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper;

import java.util.Arrays;
import java.util.List;

import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import io.synod.tree.Acl;
import io.synod.tree.Identity;
import io.synod.tree.RecordWriter;
import io.synod.tree.TreeError;
import io.synod.tree.TreeOp;
import io.synod.tree.TreeRequest;
import io.synod.zookeeper.SimGateways.Session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

/** The syntax of digests, and the gateway's sweeps. */
class DigestsAndSweepsTest
{
    private static final int CONTAINER = 4;

    private final SimGateways cluster = new SimGateways();
    private final Session session = cluster.first.open();

    @AfterEach
    void close()
    {
        cluster.close();
    }

    private int create(final String path, final List<Acl> acl, final int mode)
    {
        return cluster.call(session, mode == CONTAINER ? OpCode.CREATE_CONTAINER : OpCode.CREATE,
            new RecordWriter().writeText(path).writeBytes(null).writeAcl(acl).writeInt(mode));
    }

    private int createFor(final String digest)
    {
        return create("/" + cluster.log.size(), List.of(new Acl(Acl.READ, new Identity("digest", digest))), 0);
    }

    @Test
    void aDigestMayHaveAnEmptyUserName()
    {
        for (final String digest : List.of(":hash", "ann:hash", "ann:hash:", "", ":", "ann", "ann:", "a:b:c", "a::b"))
        {
            final boolean isValid = new DigestAuthenticationProvider().isValid(digest);
            assertEquals(isValid ? TreeError.OK : TreeError.INVALID_ACL, createFor(digest), digest);
        }
    }

    @Test
    void aStoredChangeWithoutTheLastFieldStillRefusesAnEmptyUserName()
    {
        final TreeOp op = new TreeOp.SetAcl("/", List.of(new Acl(Acl.READ, new Identity("digest", ":hash"))), -1);
        final TreeRequest.Origin origin = new TreeRequest.Origin(0, 0);
        cluster.tree.append(TreeRequest.open(origin, new byte[1], SimGateways.TIMEOUT_MS), 0);
        final byte[] change = TreeRequest.change(origin, new TreeRequest.Change(
            cluster.tree.last().zxid(), cluster.tree.last().step(), List.of(), false, List.of(op)));

        cluster.tree.append(Arrays.copyOf(change, change.length - 1), 0);
        assertEquals(Acl.OPEN, cluster.tree.last().find("/").acl());
        cluster.tree.append(change, 0);
        assertEquals(":hash", cluster.tree.last().find("/").acl().get(0).identity().id());
    }

    private int commandsOfSweep()
    {
        final int before = cluster.log.size();
        cluster.first.clients.sweep(0);
        cluster.work();
        return cluster.log.size() - before;
    }

    @Test
    void aSweepDeletesOnlyEmptiedContainers()
    {
        create("/unused", Acl.OPEN, CONTAINER);
        create("/used", Acl.OPEN, CONTAINER);
        create("/used/child", Acl.OPEN, 0);
        assertEquals(0, commandsOfSweep());
        cluster.call(session, OpCode.DELETE, new RecordWriter().writeText("/used/child").writeInt(-1));
        assertEquals(1, commandsOfSweep());
        assertNull(cluster.tree.last().find("/used"));
        assertNotNull(cluster.tree.last().find("/unused"));
    }
}
