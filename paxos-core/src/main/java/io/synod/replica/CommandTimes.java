// SPDX-License-Identifier: Apache-2.0
package io.synod.replica;

import io.synod.protocol.Entry;
import io.synod.protocol.SlotSearch;

/**
 * Checks that a command which a client has read is in the leader's chain. A restored log reuses the sequences of the
 * commands that it has lost, but gives them later times.
 */
final class CommandTimes
{
    private final Leader leader;
    private final Entry probe = new Entry();
    private final SlotSearch search = new SlotSearch(this::startsBySequence);
    private long sequence;

    CommandTimes(final Leader leader)
    {
        this.leader = leader;
    }

    /** Whether the command with this sequence has another time. False if it is truncated or damaged. */
    boolean differs(final long readSequence, final long timeNs)
    {
        if (readSequence >= leader.proposer.nextSequence())
        {
            // Nobody has read the open batch.
            return true;
        }
        sequence = readSequence;
        final long first = leader.journal.firstSlotKept();
        final long through = leader.pipeline.proposedThrough();
        // Most positions are recent, so search from the end, and leave old segments on disk.
        long from = Math.max(first, through);
        for (long step = 1; from > first && !startsBySequence(from); step *= 2)
        {
            from = Math.max(first, from - step);
        }
        final long slot = search.last(from, through);
        return slot >= first && leader.journal.readHeader(slot, probe) && probe.nextSequence() > sequence &&
            probe.timeNs() != timeNs;
    }

    private boolean startsBySequence(final long slot)
    {
        return leader.journal.readHeader(slot, probe) && probe.firstSequence() <= sequence;
    }
}
