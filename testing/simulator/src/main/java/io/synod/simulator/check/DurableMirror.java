// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.check;

import java.util.HashMap;
import java.util.Map;

import org.agrona.collections.Long2LongHashMap;

import io.synod.memory.MemoryRecord;
import io.synod.protocol.Ballot;

/**
 * A simple, independent model of one member's durable state, derived from its durable records. The state is the
 * member's promise and its chain: the range of consecutive slots that it has accepted at one ballot. Entries of a new
 * ballot are first staged (kept aside). They replace the chain once they extend to the recovery end, which is the last
 * slot that the new leader must propose again. The model survives the member's crashes.
 */
final class DurableMirror
{
    /** Receives each vote once it is durable. */
    interface Votes
    {
        void onVote(int memberId, long ballot, long slot, long originBallot);
    }

    private final int memberId;
    private final Votes votes;
    private final Long2LongHashMap acceptedAt = new Long2LongHashMap(0);
    private final Map<Long, Long> staged = new HashMap<>();
    private long promisedBallot;
    private long chainBallot;
    private long chainFrom = 1;
    private long acceptedThrough;
    private long stagedBallot;
    private long stagedFrom;
    private long stagedThrough;

    DurableMirror(final int memberId, final Votes votes)
    {
        this.memberId = memberId;
        this.votes = votes;
    }

    void onDurable(final MemoryRecord record)
    {
        if (record.type() == MemoryRecord.Type.DECIDED_MARK || record.type() == MemoryRecord.Type.STATE)
        {
            return;
        }
        promisedBallot = Math.max(promisedBallot, record.ballot());
        switch (record.type())
        {
            case ACCEPT, RE_ACCEPT -> onAccept(record);
            case DECIDED_ENTRY -> skipThrough(record.slot());
            case SNAPSHOT -> onSnapshot(record.slot());
            default ->
            {
                // A promise only raises the ballot, which was done above.
            }
        }
    }

    private void onSnapshot(final long slot)
    {
        staged.clear();
        stagedBallot = Ballot.NONE;
        stagedThrough = 0;
        skipThrough(slot);
    }

    /** Skips slots that are known to be decided, because they need no vote. The chain continues after them. */
    private void skipThrough(final long slot)
    {
        chainFrom = Math.max(chainFrom, slot + 1);
        acceptedThrough = Math.max(acceptedThrough, slot);
        if (promisedBallot == chainBallot)
        {
            acceptedAt.put(chainBallot, Math.max(acceptedThrough, acceptedAt.get(chainBallot)));
        }
    }

    private void onAccept(final MemoryRecord record)
    {
        final long ballot = record.ballot();
        final long slot = record.slot();
        if (ballot == chainBallot)
        {
            // An accept inside the chain replaces a damaged entry.
            if (slot > acceptedThrough + 1)
            {
                chainFrom = slot;
            }
            accept(slot, record.originBallot());
            return;
        }
        if (ballot != stagedBallot || slot != stagedThrough + 1)
        {
            staged.clear();
            stagedBallot = ballot;
            stagedFrom = slot;
        }
        staged.put(slot, record.originBallot());
        stagedThrough = slot;
        if (slot >= record.recoveryEnd())
        {
            chainBallot = ballot;
            chainFrom = stagedFrom;
            acceptedThrough = stagedFrom - 1;
            for (long s = stagedFrom; s <= stagedThrough; s++)
            {
                accept(s, staged.get(s));
            }
            staged.clear();
            stagedBallot = Ballot.NONE;
        }
    }

    private void accept(final long slot, final long originBallot)
    {
        acceptedThrough = Math.max(acceptedThrough, slot);
        acceptedAt.put(chainBallot, Math.max(slot, acceptedAt.get(chainBallot)));
        votes.onVote(memberId, chainBallot, slot, originBallot);
    }

    long promisedBallot()
    {
        return promisedBallot;
    }

    long chainBallot()
    {
        return chainBallot;
    }

    long chainFrom()
    {
        return chainFrom;
    }

    long acceptedThrough()
    {
        return acceptedThrough;
    }

    /** The greatest slot that was ever durable in the chain of a ballot. */
    long acceptedThroughAt(final long ballot)
    {
        return acceptedAt.get(ballot);
    }
}
