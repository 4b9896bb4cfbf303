// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator;

import java.util.List;
import java.util.Random;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.clock.ExpiryClock;
import io.synod.feed.EntryReader;
import io.synod.journal.Durability;
import io.synod.memory.MemoryRecord;
import io.synod.protocol.Entry;
import io.synod.replica.Replica;
import io.synod.retention.BackupSender;
import io.synod.retention.RetentionConfig;
import io.synod.retention.RetentionManager;
import io.synod.retention.SnapshotMailbox;
import io.synod.retention.SnapshotSections;
import io.synod.retention.SnapshotSource;
import io.synod.retention.SnapshotTransfer;
import io.synod.retention.TruncatableLog;
import io.synod.session.LogState;
import io.synod.session.SavedPositions;
import io.synod.simulator.check.Violation;
import io.synod.snapshot.SnapshotInfo;
import io.synod.snapshot.SnapshotStore;
import io.synod.snapshot.memory.SnapshotDisk;
import io.synod.transport.FrameSink;
import io.synod.transport.PeerIdentity;
import io.synod.transport.SnapshotAdapter;
import io.synod.transport.SnapshotEncoder;
import io.synod.transport.client.Refusals;

/** A member's snapshots on a simulated disk, and the production components that take, send and receive them. */
final class SimSnapshots extends SimPart
{
    private static final int BACKUP_PART = 1 << 12;

    private final SimCluster cluster;
    private final int memberId;
    private final CrashPoint crashPoint;
    private final SnapshotDisk disk;
    private boolean isTruncating;
    private boolean isDead;
    private int starts;
    private long truncations;
    private long installs;
    private SnapshotInfo seenNewest;
    /** A new snapshot of this slot is read back before {@link #damageNewest} sees it. */
    private long readBackSlot = -1;
    private final Entry probe = new Entry();
    private Replica replica;
    private SimJournal journal;
    private RetentionManager retention;
    private SnapshotTransfer transfer;
    private SnapshotAdapter adapter;
    private SnapshotStore store;
    private SnapshotMailbox mailbox;
    private UnaryOperator<LogState> onLoad = UnaryOperator.identity();

    /** The retention limits that an operator has set while the member ran; null if there are none. */
    private RetentionSteps.Limits altered;
    /** The time by which commands may expire. */
    private LongSupplier expiryTimeNs = () -> replica.timeNs();

    SimSnapshots(final SimCluster cluster, final int memberId, final CrashPoint crashPoint)
    {
        super(cluster.options, cluster.events, new SimRandom(cluster.options.seed(), "snapshots" + memberId));
        this.cluster = cluster;
        this.memberId = memberId;
        this.crashPoint = crashPoint;
        // Half of the clusters with small disks start without a retention setting. The operator adds it when the
        // faults end, also for the members that join later.
        isTruncating =
            !options.disks().isLimited() || options.seed() % 2 == 0 || cluster.events.nowNs() >= options.safetyNs();
        disk = new SnapshotDisk(new Random(random.nextLong()), this::beforeOperation);
    }

    /** Fails every disk operation after a crash, including those made while files are being closed. */
    private void beforeOperation()
    {
        if (isDead)
        {
            throw new CrashNow();
        }
        try
        {
            crashPoint.onCall();
        }
        catch (final CrashNow died)
        {
            isDead = true;
            throw died;
        }
    }

    void open()
    {
        isDead = false;
        starts++;
        disk.time(events.nowNs());
        store = SnapshotStore.open(disk, options.disks().durability() == Durability.FLUSHED);
        store.reserve(options.disks().isLimited() ? 2L * options.disks().segmentLength() : 0);
    }

    void onRestored()
    {
        store.list().forEach(restored -> readBackSlot = restored.head().slot());
    }

    LogState newestThrough(final long slot)
    {
        return onLoad.apply(SnapshotSections.newestLog(store, 1, slot));
    }

    /** Converts the snapshots from which the member starts, as if another release had written them. */
    void loadAs(final UnaryOperator<LogState> conversion)
    {
        onLoad = conversion;
    }

    SnapshotStore store()
    {
        return store;
    }

    void start(
        final Replica newReplica, final SimJournal newJournal, final SnapshotSource machine,
        final PeerIdentity identity, final FrameSink wire)
    {
        replica = newReplica;
        journal = newJournal;
        mailbox = new SnapshotMailbox();
        retention = new RetentionManager(
            new RetentionConfig(isTruncating ? options.disks().keptLength() : RetentionConfig.ALL, RetentionConfig.ALL,
                options.disks().snapshotInterval(), options.disks().heldLength()),
            new RetentionManager.Parts(
            replica, new CheckedLog(), machine, store, mailbox, new SnapshotEncoder(identity, wire),
                this::write, problem -> {}),
            options.timing().leaderTimeoutNs());
        transfer = new SnapshotTransfer(store, mailbox, machine != null, problem -> {});
        adapter = new SnapshotAdapter(identity, retention.inbox());
        if (isAltered())
        {
            alter(altered);
        }
    }

    /** Changes the retention limits of the running member. The new limits also apply after restarts. */
    void alter(final RetentionSteps.Limits limits)
    {
        altered = limits;
        retention.retain(new RetentionConfig(limits.bytes(), limits.ageNs(), options.disks().snapshotInterval(),
            options.disks().heldLength()), limits.maxBytes());
    }

    /** Makes the running member expire commands by a clock, and checks that by another. */
    void expireBy(final ExpiryClock clock, final LongSupplier latestNs)
    {
        retention.expireBy(clock);
        expiryTimeNs = latestNs;
    }

    RetentionSteps.Limits altered()
    {
        return altered;
    }

    private boolean isAltered()
    {
        return altered != null;
    }

    SimJournal journal()
    {
        return journal;
    }

    /** Takes a backup of the member's current state. Returns null if the member cannot provide one. */
    DirectBuffer backUp(final EntryReader log, final boolean hasMachine)
    {
        final ExpandableArrayBuffer backup = new ExpandableArrayBuffer();
        final long[] length = {0};
        try (BackupSender sender = new BackupSender(
            new BackupSender.Parts(store, mailbox, log, problem -> {}), hasMachine, 0, () -> 0, BACKUP_PART))
        {
            sender.start(1, (backupId, position, refusal, buffer, offset, partLength) ->
            {
                backup.putBytes((int)position, buffer, offset, partLength);
                length[0] = refusal == Refusals.NONE ? position + partLength : Long.MIN_VALUE;
                return true;
            }, 1, 0, Long.MAX_VALUE);
            long nowNs = events.nowNs();
            while (sender.work(replica.decidedThrough(), nowNs) > 0)
            {
                nowNs++;
            }
        }
        return length[0] <= 0 ? null : new UnsafeBuffer(backup.byteArray(), 0, (int)length[0]);
    }

    /** Simulates the thread that writes a snapshot: the job runs after a delay, unless the process crashes first. */
    private void write(final Runnable job)
    {
        final int startId = starts;
        events.after(random.exponential(options.timing().heartbeatIntervalNs()), () ->
        {
            if (startId == starts && !isDead)
            {
                try
                {
                    job.run();
                }
                catch (final CrashNow died)
                {
                    isDead = true;
                }
            }
        });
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
        retention.release(throughSequence);
    }

    void onFrame(final DirectBuffer frame, final int length)
    {
        adapter.onFrame(frame, 0, length);
    }

    long used()
    {
        return disk.used();
    }

    void share(final long othersLength)
    {
        disk.capacity(options.disks().size() - othersLength);
    }

    int work(final long nowNs)
    {
        if (isDead)
        {
            // The process died while it wrote a snapshot.
            throw new CrashNow();
        }
        if (options.disks().isLimited() || isAltered())
        {
            store.makeReserve();
            damageNewest();
        }
        return retention.work(nowNs) + transfer.work(nowNs) + (isAltered() ? workAsSyncer() : 0);
    }

    /** Does the work of the syncer thread, which runs even while the replica sleeps. Any work wakes the replica. */
    private int workAsSyncer()
    {
        return journal.mapped.syncer().makeSegment(events.nowNs());
    }

    long restNs()
    {
        return retention.restNs();
    }

    /**
     * Sometimes corrupts a new snapshot, as a faulty write would. At most one snapshot is corrupt at a time. One that
     * replaces a snapshot of the same slot has been read back by now, so its write was not faulty. So has one from a
     * backup, because the member has started from it.
     */
    private void damageNewest()
    {
        final SnapshotInfo newest = store.list().isEmpty() ? null : store.list().get(0);
        if (newest == null || newest.equals(seenNewest))
        {
            return;
        }
        final boolean isReadBack = readBackSlot == newest.head().slot();
        readBackSlot = newest.head().slot();
        seenNewest = newest;
        if (random.chance(0.2) && !disk.hasFlipped() && !isReadBack)
        {
            disk.flip(nameOf(newest), (int)newest.length() / 2, 1);
        }
    }

    private static String nameOf(final SnapshotInfo info)
    {
        return String.format("%016x.snapshot", info.head().slot());
    }

    void onAppend(final MemoryRecord record)
    {
        installs += record.type() == MemoryRecord.Type.SNAPSHOT ? 1 : 0;
    }

    long truncations()
    {
        return truncations;
    }

    long installs()
    {
        return installs;
    }

    void crash(final boolean isPowerLost)
    {
        isDead = true;
        if (isPowerLost)
        {
            disk.losePower();
        }
    }

    /** The journal as the retention code sees it. Checks that only slots covered by snapshots are truncated. */
    private final class CheckedLog implements TruncatableLog
    {
        @Override
        public long tailPosition()
        {
            return journal.tailPosition();
        }

        @Override
        public long durablePosition()
        {
            return journal.mapped.durablePosition();
        }

        @Override
        public long firstPosition()
        {
            return journal.mapped.firstPositionKept();
        }

        @Override
        public int segmentLength()
        {
            return journal.mapped.segmentLength();
        }

        @Override
        public long appendedBytes()
        {
            return journal.mapped.appendedBytes();
        }

        @Override
        public long positionKeeping(final long bytes)
        {
            // Unless the limits were altered, count bytes by position, which includes the journal's padding. Some tests
            // use fixed seeds that reproduce their scenario only with this way of counting.
            return isAltered() ? journal.mapped.positionKeeping(bytes) : tailPosition() - bytes;
        }

        @Override
        public long positionOf(final long slot)
        {
            return journal.mapped.positionOf(slot);
        }

        @Override
        public boolean readHeader(final long slot, final Entry into)
        {
            return journal.readHeader(slot, into);
        }

        @Override
        public void dropThrough(final long slot)
        {
            final long next = positionOf(slot + 1);
            truncateAndCheck(() -> journal.dropThrough(slot), next == 0 ? Long.MAX_VALUE : next);
        }

        @Override
        public boolean hasDroppedRecords()
        {
            return journal.mapped.hasDroppedRecords();
        }

        @Override
        public void closeFileWithDroppedRecords()
        {
            journal.mapped.closeFileWithDroppedRecords();
        }

        @Override
        public void eraseTruncated()
        {
            journal.mapped.eraseTruncated();
        }

        @Override
        public long firstSlotKept()
        {
            return journal.firstSlotKept();
        }

        @Override
        public long positionFrom(final long timeNs)
        {
            return journal.mapped.positionFrom(timeNs);
        }

        @Override
        public long sequenceAfter(final long slot)
        {
            return journal.readHeader(slot, probe) ? probe.nextSequence() : UNKNOWN;
        }

        @Override
        public boolean isTruncatable(final long throughSlot, final long neededPosition)
        {
            return journal.mapped.isTruncatable(throughSlot, neededPosition);
        }

        @Override
        public boolean isOutOfSpace()
        {
            return journal.mapped.syncer().isOutOfSpace();
        }

        @Override
        public void leave(final long bytes)
        {
            journal.mapped.syncer().leaveFree(bytes);
        }

        @Override
        public boolean truncate(final long throughSlot, final long neededPosition)
        {
            return truncateAndCheck(() -> journal.truncate(throughSlot, neededPosition), neededPosition);
        }

        private boolean truncateAndCheck(final Runnable truncation, final long neededPosition)
        {
            final long keptFrom = isAltered() ?
                RetentionSteps.firstSlotNeeded(altered, replica, journal, expiryTimeNs.getAsLong()) : Long.MAX_VALUE;
            final long before = journal.firstSlotKept();
            final long sequenceBefore = firstSequence();
            final boolean wasFull = isOutOfSpace();
            final long positionBefore = firstPosition();
            truncation.run();
            final boolean isCutToCap = isAltered() && firstPosition() > positionBefore &&
                RetentionSteps.isCutToCap(altered, journal.mapped);
            Violation.check(journal.firstSlotKept() <= keptFrom || isCutToCap, "E1",
                "member {} must retain the log from slot {}, but its log starts at slot {}", memberId, keptFrom,
                journal.firstSlotKept());
            Violation.check(journal.firstSlotKept() == before || isCovered(wasFull || isAltered()), "I10",
                "member {} deleted the slots before {}, although too few durable snapshots cover them",
                memberId, journal.firstSlotKept());
            checkPositions(neededPosition, sequenceBefore);
            Violation.check(
                journal.firstSlotKept() == before || options.disks().keptLength() != Long.MAX_VALUE ||
                    firstSequence() - 1 <= cluster.clients.releases.releasedByAll(replica.view().currentMembership()),
                "I16", "member {} deleted the commands before {}, although an application has not released them",
                memberId, firstSequence());
            truncations += journal.firstSlotKept() > before ? 1 : 0;
            return journal.firstSlotKept() > before;
        }

        /**
         * Whether two snapshots cover the truncated slots. With a full disk or altered retention limits, one intact
         * snapshot is enough.
         */
        private boolean isCovered(final boolean wasFull)
        {
            final List<SnapshotInfo> snapshots = store.list();
            final long truncatedThrough = journal.firstSlotKept() - 1;
            return snapshots.size() >= 2 && snapshots.get(1).head().slot() >= truncatedThrough ||
                wasFull && !snapshots.isEmpty() && snapshots.get(0).head().slot() >= truncatedThrough &&
                    !disk.isFlipped(nameOf(snapshots.get(0)));
        }

        private long firstSequence()
        {
            final long first = journal.firstSlotKept();
            return first <= replica.decidedThrough() && journal.readHeader(first, probe) ?
                probe.firstSequence() : replica.decidedSequence() + 1;
        }

        private void checkPositions(final long neededPosition, final long sequenceBefore)
        {
            final SavedPositions positions = replica.positions();
            final long first = firstSequence();
            for (int i = 0; i < positions.size(); i++)
            {
                final long position = positions.nextSequence(i);
                final boolean isCutOff = position >= sequenceBefore && position < first;
                final boolean isCapped = isAltered() && altered.maxBytes() != RetentionConfig.ALL;
                Violation.check(
                    !isCutOff || isCapped || neededPosition <= tailPosition() - options.disks().heldLength(), "I15",
                    "member {} must retain sequence {} for a named subscription, but its log now starts at {}",
                    memberId, position, first);
            }
        }
    }
}
