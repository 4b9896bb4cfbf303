// SPDX-License-Identifier: Apache-2.0
package io.synod.replica;

import org.agrona.DirectBuffer;

import io.synod.port.Journal;
import io.synod.protocol.Entry;
import io.synod.protocol.Proposal;
import io.synod.protocol.SlotSearch;
import io.synod.protocol.SubscriptionDescriptor;
import io.synod.role.Pipeline;
import io.synod.role.Proposer;
import io.synod.session.SavedPositions;

/** Decides which position a leader saves for a named subscription whose start may be beyond the end of the log. */
final class StartRules
{
    private final Journal journal;
    private final SavedPositions positions;
    private final Pipeline pipeline;
    private final Proposer proposer;
    private final Entry probe = new Entry();
    private final SlotSearch earlier = new SlotSearch(this::isEarlier);
    private long startTimeNs;

    StartRules(final Journal journal, final SavedPositions positions, final Pipeline pipeline, final Proposer proposer)
    {
        this.journal = journal;
        this.positions = positions;
        this.pipeline = pipeline;
        this.proposer = proposer;
    }

    /** Returns the position to save for a request, or {@link Proposal#NOT_LEADER}, which the client retries. */
    long positionFor(
        final DirectBuffer name, final int offset, final int length, final long requested, final long timeNs)
    {
        final int i = positions.find(name, offset, length);
        final boolean isKnown = i != SavedPositions.NOT_FOUND;
        if (requested > proposer.nextSequence() && !(isKnown && requested <= positions.nextSequence(i)))
        {
            // The client has read commands that are not in this chain, so there is a later leader.
            return Proposal.NOT_LEADER;
        }
        startTimeNs = isKnown ? positions.startTimeNs(i) : 0;
        if (startTimeNs == 0 || requested == SubscriptionDescriptor.REMOVED)
        {
            return requested;
        }
        // A reader begins when its position is saved, and the position is known only once the time has come.
        final boolean isEarly = proposer.entryTimeNs(timeNs) < startTimeNs;
        return isEarly ? Proposal.NOT_LEADER : Math.max(requested, sequenceAtStart());
    }

    /** The sequence after the last retained entry that is older than the start time; 0 if there is no such entry. */
    private long sequenceAtStart()
    {
        final long slot = earlier.last(journal.firstSlotKept(), pipeline.proposedThrough());
        return slot >= journal.firstSlotKept() && journal.readHeader(slot, probe) ? probe.nextSequence() : 0;
    }

    private boolean isEarlier(final long slot)
    {
        return journal.readHeader(slot, probe) && probe.timeNs() < startTimeNs;
    }
}
