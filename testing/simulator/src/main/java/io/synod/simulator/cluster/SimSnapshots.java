// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.cluster;

import java.util.function.UnaryOperator;

import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.journal.JournalReader;
import io.synod.member.config.LiveOptions;
import io.synod.member.storage.JournalEntries;
import io.synod.memory.MemoryRecord;
import io.synod.protocol.MemberSet;
import io.synod.retention.BackupSender;
import io.synod.retention.RetentionConfig;
import io.synod.retention.SnapshotSections;
import io.synod.session.LogState;
import io.synod.simulator.environment.SimPart;
import io.synod.simulator.plan.DiskOptions;
import io.synod.simulator.plan.SimRandom;
import io.synod.snapshot.SnapshotInfo;
import io.synod.snapshot.SnapshotStore;
import io.synod.transport.client.BackupKind;
import io.synod.transport.client.Refusals;

/** A member's retention limits, and the faults and backups of its snapshots. */
public final class SimSnapshots extends SimPart
{
    /** Converts the snapshots from which the member starts, as if another release had written them. */
    public UnaryOperator<LogState> onLoad = UnaryOperator.identity();
    long truncations;
    private final SimMember member;
    private ReplicaProbe parts;
    private boolean isTruncating;
    private long installs;
    private SnapshotInfo seenNewest;
    /** A new snapshot of this slot is read back before {@link #damageNewest} sees it. */
    private long readBackSlot = -1;
    /** The retention limits that an operator has set while the member ran; null if there are none. */
    private RetentionLimits altered;

    SimSnapshots(final SimMember member)
    {
        super(member.options, member.events, new SimRandom(member.options.seed(), "snapshots" + member.memberId));
        this.member = member;
        // Half of the clusters with small disks start without a retention setting. The operator adds it when the
        // faults end, also for the members that join later.
        isTruncating =
            !options.disks().isLimited() || options.seed() % 2 == 0 || events.nowNs() >= options.safetyNs();
    }

    void onOpened(final ReplicaProbe opened)
    {
        final boolean isRestored = parts == null && member.origin.backup() != null;
        parts = opened;
        if (isRestored)
        {
            store().list().forEach(restored -> readBackSlot = restored.head().slot());
        }
        store().reserve(options.disks().isLimited() ? 2L * options.disks().segmentLength() : 0);
        parts.reconfigure();
    }

    LiveOptions options(final LiveOptions fitted)
    {
        final DiskOptions disks = options.disks();
        final RetentionLimits limits = isAltered() ? altered : new RetentionLimits(
            isTruncating ? disks.keptLength() : RetentionConfig.ALL, RetentionConfig.ALL, RetentionConfig.ALL);
        return fitted.withMaxBytes(limits.maxBytes()).withRetention(
            new RetentionConfig(limits.bytes(), limits.ageNs(), disks.snapshotInterval(), disks.heldLength()));
    }

    SnapshotStore store()
    {
        return parts.host.member().snapshots().store;
    }

    /** Changes the retention limits. The new limits also apply after restarts. */
    public void alter(final RetentionLimits limits)
    {
        altered = limits;
        if (member.isAlive())
        {
            parts.reconfigure();
        }
    }

    public RetentionLimits altered()
    {
        return altered;
    }

    boolean isAltered()
    {
        return altered != null;
    }

    /** Takes a backup of the member's current state. Returns null if the member cannot provide one. */
    DirectBuffer backUp()
    {
        final ExpandableArrayBuffer backup = new ExpandableArrayBuffer();
        final long[] length = {0};
        final JournalEntries log = parts.host.newReader();
        try (JournalReader reader = log.journal();
            BackupSender sender = parts.host.member().snapshots().newBackupSender(
            new JournalEntries(reader, log.firstSequence()), parts.host.machine() != null,
            parts.host.member().featureLevel()::isCurrent))
        {
            sender.start(1, (backupId, position, refusal, buffer, offset, partLength) ->
            {
                backup.putBytes((int)position, buffer, offset, partLength);
                length[0] = refusal == Refusals.NONE ? position + partLength : Long.MIN_VALUE;
                return true;
            }, BackupKind.COPY, 1, 0, Long.MAX_VALUE);
            long nowNs = events.nowNs();
            while (sender.work(parts.replica.decidedThrough(), nowNs) > 0)
            {
                nowNs++;
            }
        }
        return length[0] <= 0 ? null : new UnsafeBuffer(backup.byteArray(), 0, (int)length[0]);
    }

    /** Enables log truncation from the next start on. Returns false if it was already enabled. */
    boolean setRetention()
    {
        final boolean isNew = !isTruncating;
        isTruncating = true;
        return isNew;
    }

    /** Records that this member's application no longer needs the commands through this sequence. */
    void release(final long throughSequence)
    {
        parts.host.member().snapshots().released.accumulateAndGet(throughSequence, Math::max);
    }

    void onWork()
    {
        if (member.node.catalogNode == null && parts.replica.snapshots().awaitedPeers() != MemberSet.EMPTY)
        {
            // A peer may stay down for good, and no operator removes it. Give its older commands up, as a removal does.
            parts.replica.snapshots().install(onLoad.apply(SnapshotSections.newestLog(store(), 1, Long.MAX_VALUE)));
        }
        if (options.disks().isLimited() || isAltered())
        {
            damageNewest();
        }
    }

    /**
     * Sometimes corrupts a new snapshot, as a faulty write would. At most one snapshot is corrupt at a time. One that
     * replaces a snapshot of the same slot has been read back by now, so its write was not faulty. So has one from a
     * backup, because the member has started from it.
     */
    private void damageNewest()
    {
        final SnapshotInfo newest = store().list().isEmpty() ? null : store().list().get(0);
        if (newest == null || newest.equals(seenNewest))
        {
            return;
        }
        final boolean isReadBack = readBackSlot == newest.head().slot();
        readBackSlot = newest.head().slot();
        seenNewest = newest;
        if (random.chance(0.2) && !member.disk.snapshotFiles.hasFlipped() && !isReadBack)
        {
            member.disk.snapshotFiles.flip(nameOf(newest), (int)newest.length() / 2, 1);
        }
    }

    static String nameOf(final SnapshotInfo info)
    {
        return String.format("%016x.snapshot", info.head().slot());
    }

    void onAppend(MemoryRecord record)
    {
        installs += record.type() == MemoryRecord.Type.SNAPSHOT ? 1 : 0;
    }

    public long installs()
    {
        return installs;
    }
}
