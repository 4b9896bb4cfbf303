// SPDX-License-Identifier: Apache-2.0
package io.synod.replica;

import io.synod.quorum.Group;
import io.synod.role.Learner;
import io.synod.session.LogState;
import io.synod.session.SavedPositions;
import io.synod.session.SessionTable;
import io.synod.session.SessionsCopy;

/**
 * The state of the log at one slot, for a snapshot, copied in small steps while the log goes on. It may be used when
 * the journal durably knows the slot to be decided: after a crash the snapshot is then never ahead of the journal.
 */
final class LogStateCopy
{
    private final SessionTable table;
    private final SessionsCopy sessions;
    private final long markPosition;
    final LogState state;
    private boolean isWhole;

    /**
     * Begins a copy. Positions are so few that they are copied at once. {@code markPosition} is the end of the record
     * that says that the slot is decided.
     */
    LogStateCopy(
        final Learner learner,
        final SessionTable table,
        final SavedPositions positions,
        final Group group,
        final long markPosition)
    {
        this.table = table;
        this.markPosition = markPosition;
        sessions = table.startCopy();
        state = new LogState(
            learner.decidedThrough(),
            learner.greatestBallot(),
            learner.nextSequence(),
            learner.lastTimeNs(),
            sessions.buffer(),
            positions.copy(),
            group.description());
    }

    int work()
    {
        if (isWhole)
        {
            return 0;
        }
        isWhole = sessions.step();
        if (isWhole)
        {
            table.endCopy();
        }
        return 1;
    }

    boolean isReady(final long durablePosition)
    {
        return isWhole && durablePosition >= markPosition;
    }
}
