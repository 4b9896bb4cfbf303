// SPDX-License-Identifier: Apache-2.0
package io.synod.replica;

import java.util.List;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.synod.memory.MemoryJournal;
import io.synod.protocol.Ballot;
import io.synod.protocol.Heartbeat;
import io.synod.protocol.Role;
import io.synod.quorum.Membership;
import io.synod.quorum.Quorum;
import io.synod.testkit.RecordingOutbox;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** How a peer hears of what is decided while no other command follows, or just one. */
final class LoneDecisionTest
{
    private static final long MS = 1_000_000L;

    private final MemoryJournal journal = new MemoryJournal();
    private final RecordingOutbox outbox = new RecordingOutbox();
    /** The only voter: what its own disk has is decided. */
    private final Replica leader = new Replica(
        ReplicaConfig.defaults(0, new Membership(1, 0b01, 0b10, Quorum.majority(1))), journal, outbox);
    private long nowNs;
    private long session;

    @BeforeEach
    void leadWithASession()
    {
        while (leader.role() != Role.LEADER)
        {
            decide();
        }
        session = leader.openSession();
        step();
        decide();
        step();
        outbox.take();
    }

    @Test
    void aHeartbeatSaysItInTheNextStep()
    {
        offer(1);
        step();
        decide();
        assertEquals(List.of("accept -> 1 1.0 slot 3 chain from 1 recoveryEnd 0 decided 2"), outbox.take());
        step();
        assertEquals(List.of("heartbeat -> 1 leader 1.0 decided 3"), outbox.take());
        step();
        assertEquals(List.of(), outbox.take());
    }

    @Test
    void aCommandThatHasComeMeanwhileSaysIt()
    {
        offer(1);
        step();
        decide();
        offer(2);
        step();
        assertEquals(List.of("accept -> 1 1.0 slot 3 chain from 1 recoveryEnd 0 decided 2",
            "accept -> 1 1.0 slot 4 chain from 1 recoveryEnd 0 decided 3"), outbox.take());
    }

    @Test
    void theLeaderReportsWorkUntilAFastDecisionIsSent()
    {
        offer(1);
        step();
        outbox.take();
        leader.onDurable(journal.tailPosition());

        // The thread would sleep for a millisecond after a step without work.
        final long sentNs = nowNs;
        do
        {
            nowNs += 10_000;
        }
        while (leader.doWork(nowNs, nowNs) > 0);

        assertEquals(List.of("heartbeat -> 1 leader 1.0 decided 3"), outbox.take());
        assertEquals(110_000, nowNs - sentNs);
    }

    private void decide()
    {
        leader.onDurable(journal.tailPosition());
        step();
    }

    private void offer(final long request)
    {
        assertEquals(request, leader.offer(session, request, new UnsafeBuffer(new byte[8]), 0, 8));
    }

    private void step()
    {
        nowNs += MS;
        leader.inbox().onHeartbeat(1, new Heartbeat().links(Ballot.NONE, Ballot.NONE, 0b11, true, true)
            .log(Ballot.NONE, 0, 0));
        leader.doWork(nowNs, nowNs);
    }
}
