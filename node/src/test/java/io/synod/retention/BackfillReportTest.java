// SPDX-License-Identifier: Apache-2.0
package io.synod.retention;

import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Test;

import io.synod.memory.MemoryJournal;
import io.synod.protocol.Ballot;
import io.synod.protocol.Heartbeat;
import io.synod.quorum.Membership;
import io.synod.quorum.Quorum;
import io.synod.replica.Replica;
import io.synod.replica.ReplicaConfig;
import io.synod.session.LogState;
import io.synod.testkit.RecordingOutbox;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Member 1 has a snapshot of slot 10. Member 2 retains the log from slot 4, and then goes down. */
final class BackfillReportTest
{
    private static final long BALLOT = Ballot.pack(1, 0);
    private static final LogState SNAPSHOT = new LogState(
        10, BALLOT, 1, 0, LogState.EMPTY.sessions(), LogState.EMPTY.positions(), LogState.EMPTY.membership());

    private final ReplicaConfig config = ReplicaConfig.defaults(1, new Membership(1, 0b111, 0, Quorum.majority(3)));
    private final Replica replica = new Replica(config, new MemoryJournal(), new RecordingOutbox());
    private final List<String> errors = new ArrayList<>();
    private final BackfillReport report = new BackfillReport(new RetentionManager.Parts(
        replica, null, null, null, null, null, null, error -> errors.add(error.getMessage())));
    private long nowNs;

    private void hear(final int peer, final long firstSlotKept)
    {
        replica.inbox().onHeartbeat(peer, new Heartbeat().links(BALLOT, BALLOT, -1L, true, true)
            .log(BALLOT, 12, 12).firstSlotKept(firstSlotKept));
    }

    private void runWithMember0From(final long firstSlotKept)
    {
        for (int step = 0; step < 100; step++)
        {
            nowNs += config.timing().leaderTimeoutNs() / 4;
            replica.doWork(nowNs, nowNs);
            hear(0, firstSlotKept);
            replica.snapshots().installAfterBackfill(SNAPSHOT);
            report.work();
        }
    }

    @Test
    void theWaitAndTheGapAreEachLoggedOnce()
    {
        replica.doWork(nowNs, nowNs);
        hear(2, 4);
        runWithMember0From(7);
        assertEquals(1, errors.size(), errors::toString);
        assertTrue(errors.get(0).contains("that only member 2 may retain. Start that member."), errors::toString);

        runWithMember0From(8);
        assertEquals(2, errors.size(), errors::toString);
        assertTrue(errors.get(1).contains("without the commands up to slot 7, because member 2,"), errors::toString);
    }
}
