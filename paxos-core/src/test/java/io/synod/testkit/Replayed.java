// SPDX-License-Identifier: Apache-2.0
package io.synod.testkit;

import io.synod.port.AcceptorState;
import io.synod.port.Journal;
import io.synod.port.RecordHandler;

/** Replays a journal: places the entry of each record, and keeps the greatest promise. */
public final class Replayed implements RecordHandler
{
    private final Journal journal;
    private long promisedBallot;

    public Replayed(final Journal journal)
    {
        this.journal = journal;
    }

    public long promisedBallot()
    {
        return promisedBallot;
    }

    @Override
    public void onAcceptRecord(final long ballot, final long slot, final long chainFrom, final long recoveryEnd)
    {
        journal.place(slot);
    }

    @Override
    public void onDecidedEntryRecord(final long ballot, final long slot)
    {
        journal.place(slot);
    }

    @Override
    public void onPromiseRecord(final long ballot)
    {
        promisedBallot = Math.max(promisedBallot, ballot);
    }

    @Override
    public void onDecidedMarkRecord(final long decidedThrough)
    {
        // Changes no entry.
    }

    @Override
    public void onStateRecord(final AcceptorState state)
    {
        promisedBallot = Math.max(promisedBallot, state.promisedBallot());
    }

    @Override
    public void onSnapshotRecord(final long ballot, final long slot)
    {
        journal.dropThrough(slot);
    }
}
