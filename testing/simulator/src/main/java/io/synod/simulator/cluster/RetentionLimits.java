// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.cluster;

import io.synod.journal.MappedJournal;
import io.synod.protocol.Entry;
import io.synod.replica.Replica;
import io.synod.retention.RetentionConfig;
import io.synod.simulator.environment.SimJournal;

/** The options {@code retention.bytes}, {@code retention.age} and {@code retention.maxBytes}. */
public record RetentionLimits(long bytes, long ageNs, long maxBytes)
{
    /** Whether the size cap justifies the removal of all files removed so far, whatever slots they contained. */
    boolean isCutToCap(final MappedJournal journal)
    {
        return journal.firstPositionKept() <= journal.tailPosition() - maxBytes + journal.segmentLength();
    }

    /** The first slot with a command that the limits still require a member to keep at a given time. */
    long firstSlotNeeded(final Replica replica, final SimJournal simulated, final long timeNs)
    {
        final MappedJournal journal = simulated.mapped;
        final long cappedBefore = journal.tailPosition() - maxBytes + journal.segmentLength();
        final long keptFrom = bytes == RetentionConfig.ALL ? Long.MAX_VALUE : journal.positionKeeping(bytes);
        final Entry entry = new Entry();
        long needed = Long.MAX_VALUE;
        long filePosition = Long.MAX_VALUE;
        for (long slot = journal.lastSlot(); slot >= journal.firstSlotKept(); slot--)
        {
            if (!journal.readHeader(slot, entry))
            {
                continue;
            }
            // Size limits apply to whole files. A slot that was written late, after higher slots, counts as part of the
            // earliest file that contains a higher slot.
            filePosition = Math.min(filePosition, journal.positionOf(slot) & -journal.segmentLength());
            final boolean isYoung = ageNs != RetentionConfig.ALL && entry.timeNs() >= timeNs - ageNs;
            final boolean isKept = filePosition > cappedBefore && (filePosition > keptFrom || isYoung);
            needed = isKept && entry.commandCount() > 0 && slot <= replica.decidedThrough() ? slot : needed;
        }
        return needed;
    }
}
