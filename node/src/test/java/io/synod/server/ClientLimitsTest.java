// SPDX-License-Identifier: Apache-2.0
package io.synod.server;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.synod.protocol.AppendRequest;
import io.synod.quorum.Membership;
import io.synod.replica.Replica;
import io.synod.replica.ReplicaConfig;
import io.synod.testkit.DirectCluster;
import io.synod.transport.client.ClientVersions;
import io.synod.transport.client.MemberStatus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Two clients with names, at a member that leads alone: no threads, no sockets, the clock of the test. */
final class ClientLimitsTest
{
    private static final long SECOND_NS = 1_000_000_000L;
    private static final long STEP_NS = SECOND_NS / 200;

    private final DirectCluster cluster =
        new DirectCluster(List.of(ReplicaConfig.defaults(0, Membership.ofVoters(1))));
    private final Replica replica = cluster.replica(0);
    private final Told told = new Told();
    private final Wires wires = new Wires(client -> told);
    private final List<String> log = new ArrayList<>();
    private final Client loop = new Client("loop", 1);
    private final Client billing = new Client("billing", 2);
    private final Client member = new Client("", 3);
    private String sender = "";
    private ClientService service;

    /** Appends as much as it may. */
    private final class Client
    {
        private final String name;
        private final long connectionId;
        private long session;
        private long taken;

        private Client(final String name, final long connectionId)
        {
            this.name = name;
            this.connectionId = connectionId;
        }

        private void open()
        {
            service.onConnect(connectionId, 1, 2, "at " + connectionId, ClientVersions.CURRENT);
            service.onOpenSession(connectionId, connectionId);
            pass(SECOND_NS);
            session = Long.parseLong(told.last("opened " + connectionId).split(" ")[2]);
        }

        private boolean append(final int length)
        {
            sender = name;
            final boolean isTaken =
                service.onAppend(connectionId, AppendRequest.of(session, taken + 1, new byte[length]));
            taken += isTaken ? 1 : 0;
            return isTaken;
        }
    }

    private final class Member implements MemberServices
    {
        @Override
        public void fill(final MemberStatus status)
        {
            status.sessions = 0;
        }

        @Override
        public String client()
        {
            return sender;
        }

        @Override
        public void onRefused(final String line)
        {
            log.add(line);
        }
    }

    @BeforeEach
    void open()
    {
        service = new ClientService(
            replica, new DeskConfig(1, 10 * SECOND_NS, 8, 1024, 1024), wires, wires, new Member());
        cluster.run(SECOND_NS);
        loop.open();
        billing.open();
        member.open();
    }

    private void pass(final long durationNs)
    {
        final long endNs = cluster.nowNs() + durationNs;
        while (cluster.nowNs() < endNs)
        {
            cluster.run(STEP_NS);
            service.work(cluster.nowNs());
        }
    }

    /** All append for a time, once in each step. */
    private void appendFor(final long durationNs, final int length)
    {
        for (long passed = 0; passed < durationNs; passed += STEP_NS)
        {
            loop.append(length);
            billing.append(length);
            member.append(length);
            pass(STEP_NS);
        }
    }

    @Test
    void aClientThatAppendsTooMuchWaitsAndNobodyElse()
    {
        service.limits(new ClientLimits(Map.of("loop", 20L), Map.of()));

        appendFor(2 * SECOND_NS, 8);

        assertEquals(40, (double)loop.taken, 3);
        assertEquals(400, billing.taken);
        assertEquals(1, service.throttledClients());
        assertEquals(List.of("client 'loop' is held back: it appends more than 20 commands a second"), log);
        assertTrue(replica.sessions().isOpen(loop.session));

        pass(2 * SECOND_NS);
        assertEquals(0, service.throttledClients());
    }

    @Test
    void aLimitForAllCountsForEachAndNotForMembers()
    {
        service.limits(new ClientLimits(Map.of(ClientLimits.OTHERS, 20L, "billing", 50L), Map.of()));

        appendFor(2 * SECOND_NS, 8);

        assertEquals(40, (double)loop.taken, 3);
        assertEquals(100, (double)billing.taken, 6);
        assertEquals(400, member.taken);
    }

    @Test
    void bytesCountToo()
    {
        service.limits(new ClientLimits(Map.of(), Map.of("loop", 10_000L)));

        appendFor(2 * SECOND_NS, 1000);

        assertEquals(20, (double)loop.taken, 2);
        assertEquals(400, billing.taken);
    }

    @Test
    void aCommandLongerThanTheLimitIsTakenAndPaidForAfterwards()
    {
        service.limits(new ClientLimits(Map.of(), Map.of("loop", 500L)));

        assertTrue(loop.append(1000));
        pass(SECOND_NS);
        assertFalse(loop.append(1));
        pass(SECOND_NS);
        assertTrue(loop.append(1));
    }

    @Test
    void aCommandThatComesAgainIsNotCounted()
    {
        service.limits(new ClientLimits(Map.of("loop", 1L), Map.of()));
        assertTrue(loop.append(8));
        for (int i = 0; i < 100; i++)
        {
            assertTrue(service.onAppend(loop.connectionId, AppendRequest.of(loop.session, 1, new byte[8])));
        }
        pass(SECOND_NS);
        assertTrue(loop.append(8));
    }

    @Test
    void otherLimitsCountAtOnce()
    {
        service.limits(new ClientLimits(Map.of("loop", 1L), Map.of()));
        assertTrue(loop.append(8));
        pass(STEP_NS);
        assertFalse(loop.append(8));

        service.limits(ClientLimits.NONE);

        assertTrue(loop.append(8));
        assertEquals(0, service.throttledClients());
    }
}
