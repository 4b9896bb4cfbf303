// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.function.Consumer;

import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.collections.LongArrayList;
import org.agrona.collections.LongHashSet;

import io.synod.backup.Restore;
import io.synod.journal.Durability;
import io.synod.journal.Incarnation;
import io.synod.journal.JournalConfig;
import io.synod.journal.MappedJournal;
import io.synod.journal.StorageFault;
import io.synod.journal.memory.BlockStorage;
import io.synod.memory.MemoryJournal;
import io.synod.memory.MemoryRecord;
import io.synod.port.Journal;
import io.synod.simulator.check.Violation;
import io.synod.snapshot.SnapshotStore;

/**
 * One machine's disk, with the production journal on it. A step of the member that writes records is followed by an
 * fsync, which completes after a delay. An fsync can be slow or fail permanently, the disk can fill up, and a crash
 * loses random unsynced blocks.
 */
final class SimDisk extends SimPart
{
    private static final long CLUSTER_ID = 7;
    private static final long RESTORE_STEP_NS = 1_000_000L;

    private final SimMember member;
    private final Incarnation incarnation;
    /** The disk that the journal shares with other logs; null if it shares none. */
    private final NodeDisk nodeDisk;
    private final boolean usesWriteAhead;
    final BlockStorage storage;
    private final JournalConfig config;
    private final LongArrayList ends = new LongArrayList();
    private final Rot rot;
    private final LongHashSet struckHeaders = new LongHashSet();
    private MappedJournal mapped;
    private SimJournal journal;
    private MemoryJournal memory = new MemoryJournal();
    private int durableRecords;
    private boolean isForcing;
    private boolean isFailing;
    private boolean isFull;
    private long fullUntilNs;
    private long capacity = Long.MAX_VALUE;
    private long addedLength;
    private boolean isLost;
    private boolean mayRefuse;
    private int syncingRecords;
    private long syncs;
    private long slowUntilNs;
    private long slowByNs;

    SimDisk(final SimMember member, final NodeDisk nodeDisk)
    {
        super(member.options, member.events, new SimRandom(member.options.seed(), "disk" + member.memberId));
        this.member = member;
        this.nodeDisk = nodeDisk;
        usesWriteAhead = nodeDisk != null && member.logId != 0;
        // The write-ahead file must distinguish successive directories of the same log.
        incarnation = new Incarnation(options.seed(), usesWriteAhead ? member.origin.digest() : member.memberId);
        storage = new BlockStorage(member.crashPoint::onCall);
        // Named logs use small journals, whose files and in-memory tables grow on demand.
        if (usesWriteAhead || Boolean.getBoolean("synod.small"))
        {
            storage.small();
        }
        if (options.disks().isLimited())
        {
            storage.reportSpace();
        }
        rot = new Rot(storage, options.disks().segmentLength(), random);
        config = new JournalConfig(CLUSTER_ID, member.memberId, usesWriteAhead ? member.logId : 0,
            options.disks().segmentLength(), options.disks().durability(), 0, 8)
            .checkHolds(options.limits().maxBatchLength());
    }

    /**
     * Opens the journal from the data that survived the last crash.
     *
     * @throws StorageFault if the member must not start.
     */
    SimJournal start(final Consumer<MemoryRecord> listener)
    {
        isForcing = false;
        isFailing = false;
        mayRefuse = isFull || storage.isForceFailing();
        mapped = null;
        mapped = MappedJournal.open(storage, config, incarnation);
        if (usesWriteAhead)
        {
            mapped.shareForces(nodeDisk.file(), () -> {});
        }
        int left = 0;
        while (left < ends.size() && ends.getLong(left) <= mapped.tailPosition())
        {
            left++;
        }
        Violation.check(left >= durableRecords, "S1", "member {} has {} records after a crash, but {} were durable",
            member.memberId, left, durableRecords);
        markDurable(left, Long.MAX_VALUE);
        while (ends.size() > left)
        {
            ends.removeAt(ends.size() - 1);
        }
        memory = MemoryJournal.afterCrash(memory, left, listener);
        final int firstRecord = firstRecord(mapped, ends, memory);
        journal = new SimJournal(member.memberId, mapped, memory, firstRecord, member.crashPoint, this::onAppended);
        return journal;
    }

    /** Restores a backup onto a new machine. Returns the first slot after the backup. */
    long restore(final DirectBuffer backup, final SnapshotStore snapshots)
    {
        start(record -> {});
        final long[] timeNs = {events.nowNs()};
        try
        {
            final long nextSlot = Restore.restore(
                backup, journal, mapped.syncer(), () -> timeNs[0] += RESTORE_STEP_NS, snapshots);
            mapped.syncer().force();
            markDurable(ends.size(), Long.MAX_VALUE);
            return nextSlot;
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** Index of the first acceptor state record in the oldest file. A truncated journal begins at that record. */
    static int firstRecord(final MappedJournal mapped, final LongArrayList ends, final MemoryJournal memory)
    {
        int first = 0;
        while (first < ends.size() && (ends.getLong(first) <= mapped.firstPosition() ||
            memory.records().get(first).type() != MemoryRecord.Type.STATE))
        {
            first++;
        }
        return first;
    }

    /** Crashes the process, and sometimes the machine. Returns true for a power loss, which loses unsynced data. */
    boolean crash(final boolean isNodeRunning)
    {
        isForcing = false;
        if (nodeDisk != null && isNodeRunning)
        {
            CloseHelper.close(mapped);
            return false;
        }
        final boolean isPowerLost = nodeDisk != null ?
            nodeDisk.isPowerLost() : options.disks().durability() == Durability.FLUSHED && random.chance(0.7);
        if (isPowerLost)
        {
            NodeDisk.losePower(storage, random);
        }
        return isPowerLost;
    }

    /**
     * Corrupts a record. A later record must prove that it was durable, or recovery would take the damage for a torn
     * write.
     */
    void rot(final boolean isHeader)
    {
        final long durableMark = rot.durableMark(ends, memory, durableRecords);
        isLost |= rot.strike(ends, memory, durableMark, isHeader) != 0;
    }

    /**
     * Damages a record of the running member, other than one that the replica thread still trusts. A crash before a
     * header's repair has reached the disk leaves the member unable to start. Returns false if nothing was changed.
     */
    boolean decay(final Rot.Harm harm, final long fromPosition)
    {
        final long limit = Math.min(rot.durableMark(ends, memory, durableRecords), mapped.repairs().trustedFrom());
        final boolean isStruck = rot.decay(ends, memory, fromPosition, limit, harm, struckHeaders);
        isLost |= isStruck && harm != Rot.Harm.BODY;
        if (isStruck)
        {
            journal.onDecay();
        }
        return isStruck;
    }

    /** The journal since the last start. */
    SimJournal journal()
    {
        return journal;
    }

    /** Whether a record header was destroyed, so that the member may refuse to start. */
    boolean isLost()
    {
        return isLost;
    }

    /** Whether an injected fault was active at the last start. If so, even an intact journal may fail to open. */
    boolean mayRefuse()
    {
        return mayRefuse;
    }

    void work()
    {
        mapped.syncer().makeSegment(events.nowNs());
        if (isForcing || durableRecords == ends.size())
        {
            return;
        }
        isForcing = true;
        syncingRecords = ends.size();
        final long slowNs = events.nowNs() < slowUntilNs ? slowByNs : 0;
        await((options.diskNs() == 0 ? 0 : random.exponential(options.diskNs())) + slowNs);
    }

    private void await(final long delayNs)
    {
        if (usesWriteAhead)
        {
            nodeDisk.sync(this, delayNs);
            return;
        }
        final long syncId = ++syncs;
        events.after(delayNs, () ->
        {
            if (isForcing && syncId == syncs)
            {
                finishSync();
            }
        });
    }

    private void finishSync()
    {
        if (isFailing)
        {
            storage.failNextForce();
        }
        try
        {
            mapped.syncer().force();
        }
        catch (final StorageFault | CrashNow died)
        {
            member.fail(options.timing().leaderTimeoutNs());
            return;
        }
        onSynced();
    }

    /** Adds the new records to the next frame of the write-ahead file, or syncs the journal if they do not fit. */
    void stage()
    {
        mapped.syncer().doWork(events.nowNs());
    }

    void onSynced()
    {
        isForcing = false;
        // Records appended during the fsync may be on disk too, but are not reported yet.
        markDurable(syncingRecords, mapped.durablePosition());
        member.onSynced();
    }

    /** Tells the checker that the first {@code records} are durable, except any that end after {@code position}. */
    private void markDurable(final int records, final long position)
    {
        while (durableRecords < records && ends.getLong(durableRecords) <= position)
        {
            member.checker.onDurable(memory.records().get(durableRecords));
            durableRecords++;
        }
    }

    private long onAppended(final long end)
    {
        if (end != Journal.FULL)
        {
            ends.addLong(end);
        }
        return end;
    }

    void slow(final long byNs)
    {
        slowByNs = byNs;
        slowUntilNs = events.nowNs() + 2 * byNs;
    }

    void fail()
    {
        isFailing = true;
    }

    boolean isFailing()
    {
        return isFailing;
    }

    boolean isForcing()
    {
        return isForcing;
    }

    /** Enlarges the disk if it is full, and each of its files is needed for a slot after {@code decidedThrough}. */
    void enlargeIfAllIsNeeded(final long decidedThrough)
    {
        if (mapped.syncer().isOutOfSpace() && !mapped.isTruncatable(decidedThrough, Long.MAX_VALUE))
        {
            addedLength += options.disks().size();
        }
    }

    void share(final long othersLength)
    {
        capacity = options.disks().size() + addedLength - othersLength;
        if (!isFull)
        {
            storage.capacity(capacity);
        }
    }

    void fill(final long durationNs)
    {
        storage.fillUp();
        isFull = true;
        fullUntilNs = Math.max(fullUntilNs, events.nowNs() + durationNs);
        events.after(durationNs, () ->
        {
            if (events.nowNs() >= fullUntilNs)
            {
                freeSpace();
            }
        });
    }

    boolean isFull()
    {
        return isFull;
    }

    void mend()
    {
        slowUntilNs = 0;
        isFailing = false;
        storage.healForce();
        if (isForcing)
        {
            await(options.diskNs());
        }
    }

    void freeSpace()
    {
        storage.capacity(capacity);
        isFull = false;
    }

    /** The in-memory reference journal. It loses records only in a crash, never by truncation. */
    MemoryJournal memory()
    {
        return memory;
    }

    int records()
    {
        return ends.size();
    }

    int durableRecords()
    {
        return durableRecords;
    }

    long durablePosition()
    {
        return durableRecords == 0 ? 0 : ends.getLong(durableRecords - 1);
    }

    /** The snapshot record that was appended at startup; null if there was none. */
    MemoryRecord installedAtStart()
    {
        return isAllDurable() ? null : memory.records().get(durableRecords);
    }

    boolean isAllDurable()
    {
        return durableRecords == ends.size();
    }
}
