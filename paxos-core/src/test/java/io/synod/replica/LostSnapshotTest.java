// SPDX-License-Identifier: Apache-2.0
package io.synod.replica;

import org.junit.jupiter.api.Test;

import io.synod.memory.MemoryJournal;
import io.synod.protocol.Ballot;
import io.synod.protocol.Heartbeat;
import io.synod.quorum.CurrentMembership;
import io.synod.quorum.Membership;
import io.synod.quorum.Quorum;
import io.synod.session.LogState;
import io.synod.testkit.Entries;
import io.synod.testkit.RecordingOutbox;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A member that has truncated its log, and whose own snapshots are damaged. */
final class LostSnapshotTest
{
    private static final long BALLOT = Ballot.pack(1, 0);

    private final Membership membership = new Membership(1, 0b0111, 0b0, Quorum.majority(3));
    private final RecordingOutbox outbox = new RecordingOutbox();
    private final MemoryJournal journal = new MemoryJournal();

    private Replica start(final LogState snapshot)
    {
        return new Replica(
            ReplicaConfig.defaults(1, membership), new CurrentMembership(membership), journal, outbox, snapshot);
    }

    @Test
    void takesNoFillsForTruncatedSlotsAndGoesOnBehindASnapshotOfAPeer()
    {
        Replica replica = start(LogState.EMPTY);
        for (long slot = 1; slot <= 3; slot++)
        {
            replica.inbox().onAccept(0, BALLOT, 1, 0, 0, Entries.noOp(slot, BALLOT));
        }
        replica.inbox().onHeartbeat(0, new Heartbeat().links(BALLOT, BALLOT, -1L, true, true).log(BALLOT, 3, 3));
        assertEquals(3, replica.decidedThrough());

        journal.dropThrough(2);
        replica = start(LogState.EMPTY);
        final int records = journal.records().size();
        replica.inbox().onFill(2, 3, Entries.noOp(1, BALLOT));

        assertEquals(0, replica.decidedThrough());
        assertTrue(replica.view().hasHole());
        assertEquals(records, journal.records().size(), "the journal cannot keep what is truncated");

        assertTrue(replica.snapshots().install(
            new LogState(2, BALLOT, 1, 0, LogState.EMPTY.sessions(),
                LogState.EMPTY.positions(), LogState.EMPTY.membership())));
        replica.inbox().onHeartbeat(0, new Heartbeat().links(BALLOT, BALLOT, -1L, true, true).log(BALLOT, 3, 3));
        assertEquals(3, replica.decidedThrough());
    }

    /** Who takes snapshots waits for the state, and asks for no other one before. */
    @Test
    void finishesTheStateThatItCopiesWhenAPeersIsInstalled()
    {
        final Replica replica = start(LogState.EMPTY);
        replica.inbox().onFill(2, 3, Entries.noOp(1, BALLOT));
        assertEquals(1, replica.snapshots().start());

        assertTrue(replica.snapshots().install(
            new LogState(3, BALLOT, 1, 0, LogState.EMPTY.sessions(),
                LogState.EMPTY.positions(), LogState.EMPTY.membership())));
        replica.onDurable(journal.tailPosition());

        assertEquals(1, replica.snapshots().take().slot());
    }
}
