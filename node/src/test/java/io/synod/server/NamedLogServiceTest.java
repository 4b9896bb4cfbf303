// SPDX-License-Identifier: Apache-2.0
package io.synod.server;

import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;

import io.synod.protocol.AppendRequest;
import io.synod.quorum.Membership;
import io.synod.replica.ReplicaConfig;
import io.synod.testkit.DirectCluster;
import io.synod.transport.client.ClientVersions;
import io.synod.transport.client.MemberStatus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The clients of named logs, at members that lead alone: no threads, no sockets, the clock of the test. */
final class NamedLogServiceTest
{
    private static final long SECOND_NS = 1_000_000_000L;
    private static final int MAX_IN_FLIGHT = 4;
    private static final int MAX_CLIENTS = 2;

    private final NodeClients node = new NodeClients();
    private final Log log = new Log(true);

    private final class Log implements MemberServices
    {
        private final DirectCluster cluster =
            new DirectCluster(List.of(ReplicaConfig.defaults(0, Membership.ofVoters(1))));
        private final Told told = new Told();
        private final Wires wires = new Wires(client -> told);
        private final ClientService service;
        private long session;

        private Log(final boolean isNamed)
        {
            wires.isNamedLog = isNamed;
            wires.nodeClients = node;
            service = new ClientService(cluster.replica(0),
                new DeskConfig(1, 10 * SECOND_NS, MAX_CLIENTS, 1024, MAX_IN_FLIGHT), wires, wires, this);
            cluster.run(SECOND_NS);
        }

        @Override
        public void fill(final MemberStatus status)
        {
            status.sessions = 0;
        }

        @Override
        public String client()
        {
            return "billing";
        }

        private void pass(final long durationNs)
        {
            final long endNs = cluster.nowNs() + durationNs;
            while (cluster.nowNs() < endNs)
            {
                cluster.run(SECOND_NS / 200);
                service.work(cluster.nowNs());
            }
        }

        private Log open()
        {
            service.onConnect(1, 1, 2, "here", ClientVersions.CURRENT);
            service.onOpenSession(1, 1);
            pass(SECOND_NS);
            session = Long.parseLong(told.last("opened 1").split(" ")[2]);
            return this;
        }

        private void append(final long first, final long last)
        {
            for (long requestId = first; requestId <= last; requestId++)
            {
                assertTrue(service.onAppend(1, AppendRequest.of(session, requestId, new byte[8])),
                "the frame leaves its stream");
            }
        }

        private List<String> expected()
        {
            return told.words.stream().filter(line -> line.startsWith("expected")).toList();
        }
    }

    @Test
    void commandsWithoutCapacityAreDroppedAndAskedForOnce()
    {
        log.open().append(1, 8);
        log.pass(SECOND_NS / 10);
        // These were on their way.
        log.append(9, 10);
        log.pass(SECOND_NS / 10);

        assertEquals(4, log.service.commands());
        assertEquals(List.of("expected 5"), log.expected());

        log.append(5, 8);
        log.pass(SECOND_NS);
        assertEquals(8, log.cluster.replica(0).decidedSequence());
    }

    @Test
    void aClientThatNeverResendsTheDroppedCommandIsToldOfTheGap()
    {
        log.open().append(1, 5);
        log.pass(SECOND_NS);

        log.append(6, 6);
        log.pass(SECOND_NS / 10);

        assertEquals(2, log.expected().size());
    }

    @Test
    void aRateLimitCoversAllLogsOfTheNode()
    {
        final Log other = new Log(true).open();
        log.open();
        new Log(false).service.limits(new ClientLimits(Map.of("billing", 1L), Map.of()));
        other.service.limits(ClientLimits.NONE);

        log.append(1, 1);
        other.append(1, 1);
        other.pass(SECOND_NS);

        assertEquals(1, log.service.commands());
        assertEquals(0, other.service.commands());
        assertEquals(List.of("expected 1"), other.expected());
    }

    @Test
    void theLimitOfClientsCoversAllLogsUntilALogCloses()
    {
        final Log other = new Log(true);
        log.service.onConnect(1, 1, 2, "first", ClientVersions.CURRENT);
        log.service.onConnect(2, 1, 2, "second", ClientVersions.CURRENT);

        other.service.onConnect(3, 1, 2, "second", ClientVersions.CURRENT);
        assertEquals(0, other.service.refusedClients());
        other.service.onConnect(4, 1, 2, "third", ClientVersions.CURRENT);
        assertEquals(1, other.service.refusedClients());

        log.wires.onClose.run();
        other.service.onConnect(4, 1, 2, "third", ClientVersions.CURRENT);
        assertEquals(1, other.service.refusedClients());
        assertEquals(0, log.service.connectionCount());
    }
}
