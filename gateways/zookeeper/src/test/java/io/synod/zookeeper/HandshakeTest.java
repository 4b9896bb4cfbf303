// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import io.synod.tree.RecordWriter;
import io.synod.tree.TreeError;
import io.synod.tree.TreeRequest;
import io.synod.zookeeper.SimGateways.Gateway;
import io.synod.zookeeper.SimGateways.Session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Opening and resuming sessions while members are cut off, and with what a reader of the log can learn. */
class HandshakeTest
{
    private final SimGateways cluster = new SimGateways();
    private final Gateway first = cluster.first;
    private final Gateway second = cluster.second;

    @AfterEach
    void close()
    {
        cluster.close();
    }

    private void assertWorks(final Session session)
    {
        assertTrue(session.connection().isOpen(), "the connection was closed");
        assertEquals(TreeError.OK, cluster.call(session, OpCode.SYNC, new RecordWriter().writeText("/")));
    }

    /** The first gateway is cut off after this many commands, and the client gives up and moves to the second. */
    private void abandonHandshakeAfter(final int commands)
    {
        final Session session = second.open();
        first.reach = commands;
        final SimConnection abandoned = first.begin(session.id(), session.password());
        cluster.work();
        abandoned.close();
        final Session healthy = second.resume(session.id(), session.password());
        assertEquals(1, first.pending.size());
        first.reach = Integer.MAX_VALUE;
        cluster.work();
        assertWorks(healthy);
    }

    @Test
    void anAbandonedHandshakeLeavesTheSessionWhereItIs()
    {
        abandonHandshakeAfter(0);
        abandonHandshakeAfter(1);
    }

    @Test
    void aClientThatLosesARaceIsNotToldThatItsSessionHasExpired()
    {
        final Session session = second.open();
        first.reach = 1;
        final SimConnection late = first.begin(session.id(), session.password());
        cluster.work();
        second.resume(session.id(), session.password());
        first.reach = Integer.MAX_VALUE;
        cluster.work();
        assertNull(late.receive());
        assertFalse(late.isOpen());
    }

    @Test
    void withoutALeaderClientsAreSentAway()
    {
        final Session idle = first.open();
        cluster.pass(2);
        first.hasLeader = false;
        first.reach = 0;
        assertFalse(first.clients.isServing());
        final SimConnection waiting = first.begin(0, null);
        cluster.pass(3);
        assertFalse(waiting.isOpen());

        final int sent = first.pending.size();
        final SimConnection next = first.begin(idle.id(), idle.password());
        cluster.work();
        assertFalse(next.isOpen());
        assertEquals(sent, first.pending.size());
        cluster.pass(2);
        assertFalse(idle.connection().isOpen());

        first.hasLeader = true;
        first.reach = Integer.MAX_VALUE;
        assertTrue(first.clients.isServing());
        assertWorks(first.resume(idle.id(), idle.password()));
    }

    @Test
    void aHandshakeOutlastsAnElection()
    {
        first.hasLeader = false;
        first.reach = 0;
        final SimConnection waiting = first.begin(0, null);
        cluster.pass(1);
        first.hasLeader = true;
        first.reach = Integer.MAX_VALUE;
        cluster.work();
        assertNotNull(waiting.receive());
    }

    @Test
    void aHandshakeThatTheLeaderDoesNotAnswerIsClosed()
    {
        first.reach = 0;
        final SimConnection waiting = first.begin(0, null);
        cluster.work();
        cluster.pass(5);
        assertFalse(waiting.isOpen());
    }

    @Test
    void manyClientsThatResumeAtOnceDoNotOverfillTheLog()
    {
        final List<SimConnection> all = new ArrayList<>();
        for (int i = 0; i < TreeChannel.MAX_PENDING + 200; i++)
        {
            all.add(first.begin(1, new byte[SessionPasswords.LENGTH]));
        }
        cluster.work();
        all.forEach(connection -> assertNotNull(connection.receive()));
        assertEquals(TreeChannel.MAX_PENDING, first.mostPending);
    }

    @Test
    void nothingInTheLogOrASnapshotResumesASession()
    {
        final Session opened = first.open();
        final Session session = second.resume(opened.id(), opened.password());
        assertEquals(opened.id(), session.id());
        final List<byte[]> stored = new ArrayList<>(cluster.log);
        stored.add(Arrays.copyOf(cluster.tree.save().bytes(), 160));
        for (final byte[] bytes : stored)
        {
            for (final int length : new int[]{SessionPasswords.LENGTH, 32})
            {
                for (int at = 0; at + length <= bytes.length; at++)
                {
                    assertEquals(0, first.resume(session.id(), Arrays.copyOfRange(bytes, at, at + length)).id());
                }
            }
        }
        assertEquals(0, first.resume(session.id(), null).id());
        assertWorks(session);
    }

    @Test
    void aSessionWhosePasswordIsStoredUnhashedIsResumed()
    {
        final byte[] password = new byte[SessionPasswords.LENGTH];
        Arrays.fill(password, (byte)7);
        cluster.tree.append(TreeRequest.open(new TreeRequest.Origin(0, 0), password, SimGateways.TIMEOUT_MS), 0);
        final long id = cluster.tree.last().zxid();
        final Session session = first.resume(id, password);
        assertEquals(id, session.id());
        assertWorks(session);
    }
}
