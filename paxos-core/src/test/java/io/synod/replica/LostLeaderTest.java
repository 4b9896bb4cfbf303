// SPDX-License-Identifier: Apache-2.0
package io.synod.replica;

import java.util.List;

import org.junit.jupiter.api.Test;

import io.synod.memory.MemoryJournal;
import io.synod.protocol.Ballot;
import io.synod.protocol.Heartbeat;
import io.synod.quorum.Membership;
import io.synod.testkit.RecordingOutbox;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** What a member says when its leader falls silent. */
final class LostLeaderTest
{
    private static final long BALLOT = Ballot.pack(1, 1);

    private final ReplicaConfig config = ReplicaConfig.defaults(0, Membership.ofVoters(3));
    private final long intervalNs = config.timing().heartbeatIntervalNs();
    private final long timeoutNs = config.timing().leaderTimeoutNs();
    private final RecordingOutbox outbox = new RecordingOutbox();
    private final Replica replica = new Replica(config, new MemoryJournal(), outbox);

    @Test
    void itTellsTheOthersAtOnceAndOnce()
    {
        // given: a leader that was heard half an interval after this member's own heartbeat
        work(0);
        work(intervalNs / 2);
        replica.inbox().onHeartbeat(1, new Heartbeat().links(BALLOT, BALLOT, 0b111, true, true));
        for (long nowNs = intervalNs; nowNs <= timeoutNs; nowNs += intervalNs)
        {
            assertEquals(2, work(nowNs), "the regular ones, at " + nowNs);
        }
        // when
        final long lostNs = intervalNs / 2 + timeoutNs;
        assertEquals(0, work(lostNs - 1));
        // then
        assertEquals(2, work(lostNs));
        assertEquals(0, work(lostNs + 1));
    }

    private int work(final long nowNs)
    {
        replica.doWork(nowNs, nowNs);
        final List<String> said = outbox.take();
        assertEquals(said.size(), said.stream().filter(line -> line.startsWith("heartbeat ")).count(), said.toString());
        return said.size();
    }
}
