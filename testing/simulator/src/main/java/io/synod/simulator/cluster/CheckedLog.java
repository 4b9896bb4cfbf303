// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.cluster;

import java.util.List;

import io.synod.member.storage.TruncatableJournal;
import io.synod.protocol.Entry;
import io.synod.retention.RetentionConfig;
import io.synod.session.SavedPositions;
import io.synod.simulator.check.Violation;
import io.synod.snapshot.SnapshotInfo;

/** The journal as the retention code sees it. Checks that no slot is truncated while it is needed. */
final class CheckedLog extends TruncatableJournal
{
    /** How long a log must have kept needless files before one snapshot is enough to delete them. */
    private static final long QUIET_NS = 5_000_000_000L;

    private final SimMember member;
    private final ReplicaProbe parts;
    private final Entry probe = new Entry();
    private final long startNs;
    private final long lastSlotAtStart;

    CheckedLog(final SimMember member, final ReplicaProbe parts)
    {
        super(parts.journal.mapped, new Entry());
        this.member = member;
        this.parts = parts;
        startNs = member.node.clock.localNs();
        lastSlotAtStart = parts.journal.mapped.lastSlot();
    }

    @Override
    public void dropThrough(final long slot)
    {
        final long next = positionOf(slot + 1);
        truncateAndCheck(() -> parts.journal.dropThrough(slot), next == 0 ? Long.MAX_VALUE : next);
    }

    @Override
    public boolean truncate(final long throughSlot, final long neededPosition)
    {
        return truncateAndCheck(() -> parts.journal.truncate(throughSlot, neededPosition), neededPosition);
    }

    private boolean truncateAndCheck(final Runnable truncation, final long neededPosition)
    {
        final RetentionLimits altered = member.snapshots.altered();
        final LeaderTimeCheck clocks = member.cluster.nodes.clocks;
        final long keptFrom = altered == null ? Long.MAX_VALUE : altered.firstSlotNeeded(
            parts.replica, parts.journal, clocks == null ? parts.replica.timeNs() : clocks.latestNs());
        final long before = firstSlotKept();
        final long sequenceBefore = firstSequence();
        final long positionBefore = firstPosition();
        final boolean isOneEnough = isOutOfSpace() || altered != null || before <= lastSlotAtStart ||
            member.node.clock.localNs() - startNs >= QUIET_NS;
        truncation.run();
        final boolean isCutToCap = altered != null && firstPosition() > positionBefore &&
            altered.isCutToCap(parts.journal.mapped);
        Violation.check(firstSlotKept() <= keptFrom || isCutToCap, "E1",
            "member {} must retain the log from slot {}, but its log starts at slot {}",
            member.memberId, keptFrom, firstSlotKept());
        checkPositions(neededPosition, sequenceBefore, altered);
        if (firstSlotKept() == before)
        {
            return false;
        }
        Violation.check(isCovered(isOneEnough), "I10",
            "member {} deleted the slots before {}, although too few durable snapshots cover them",
            member.memberId, firstSlotKept());
        Violation.check(member.options.disks().keptLength() != Long.MAX_VALUE || firstSequence() - 1 <=
            member.cluster.clients.releases.releasedByAll(parts.replica.view().currentMembership()), "I16",
            "member {} deleted the commands before {}, although an application has not released them",
            member.memberId, firstSequence());
        member.snapshots.truncations++;
        return true;
    }

    /**
     * Whether two snapshots cover the truncated slots. One that is intact and has been read back is enough on a full
     * disk, after a change of the limits, for what a restart has found, and after a quiet period.
     */
    private boolean isCovered(final boolean isOneEnough)
    {
        final List<SnapshotInfo> snapshots = member.snapshots.store().list();
        final long truncatedThrough = firstSlotKept() - 1;
        return snapshots.size() >= 2 && snapshots.get(1).head().slot() >= truncatedThrough ||
            isOneEnough && !snapshots.isEmpty() && snapshots.get(0).head().slot() >= truncatedThrough &&
            member.disk.snapshotFiles.isReopened(SimSnapshots.nameOf(snapshots.get(0))) &&
            !member.disk.snapshotFiles.isFlipped(SimSnapshots.nameOf(snapshots.get(0)));
    }

    private long firstSequence()
    {
        final long first = firstSlotKept();
        return first <= parts.replica.decidedThrough() && readHeader(first, probe) ?
            probe.firstSequence() : parts.replica.decidedSequence() + 1;
    }

    private void checkPositions(
        final long neededPosition, final long sequenceBefore, final RetentionLimits altered)
    {
        final SavedPositions positions = parts.replica.positions();
        final long first = firstSequence();
        final boolean isExcused = altered != null && altered.maxBytes() != RetentionConfig.ALL ||
            neededPosition <= tailPosition() - member.options.disks().heldLength();
        for (int i = 0; i < positions.size(); i++)
        {
            final long position = positions.nextSequence(i);
            Violation.check(isExcused || position < sequenceBefore || position >= first, "I15",
                "member {} must retain sequence {} for a named subscription, but its log now starts at {}",
                member.memberId, position, first);
        }
    }
}
