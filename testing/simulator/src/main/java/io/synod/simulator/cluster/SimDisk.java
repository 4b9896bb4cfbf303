// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.cluster;

import java.util.Random;
import java.util.function.Consumer;

import org.agrona.LangUtil;
import org.agrona.collections.LongArrayList;
import org.agrona.collections.LongHashSet;

import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.journal.MappedJournal;
import io.synod.journal.StorageFault;
import io.synod.journal.memory.BlockStorage;
import io.synod.memory.MemoryJournal;
import io.synod.memory.MemoryRecord;
import io.synod.port.Journal;
import io.synod.protocol.ConfigException;
import io.synod.protocol.HistoryFault;
import io.synod.simulator.check.Violation;
import io.synod.simulator.environment.CrashNow;
import io.synod.simulator.environment.Rot;
import io.synod.simulator.environment.SimJournal;
import io.synod.simulator.environment.SimPart;
import io.synod.simulator.plan.SimRandom;
import io.synod.snapshot.memory.SnapshotDisk;

/**
 * The disk under one replica's directory. When a step of the member has written records, the syncer's fsync completes
 * after a delay. An fsync can be slow or fail permanently, the disk can fill up, and a crash
 * loses random unsynced blocks.
 */
public final class SimDisk extends SimPart
{
    public final BlockStorage storage;
    final SnapshotDisk snapshotFiles;
    public final SimNode node;
    public final int incarnation;
    /** Null until the directory's replica knows its cluster. */
    public SimMember member;
    /** Whether the directory is never used again, because it is unrecoverable or its member was removed. */
    public boolean isRetired;
    /** Whether a fault has destroyed a part of the directory, so that its replica may refuse to start. */
    public boolean isLost;
    /** Whether the journal, or the file {@code node}, was replaced by an older copy. */
    public boolean hasGoneBack;
    private final double inlineChance;
    private final LongArrayList ends = new LongArrayList();
    private final Rot rot;
    private final LongHashSet struckHeaders = new LongHashSet();
    private MappedJournal mapped;
    private SimJournal journal;
    private MemoryJournal memory = new MemoryJournal();
    private int durableRecords;
    private long openedPosition;
    private boolean isForcing;
    private boolean isFailing;
    private boolean isFull;
    private long fullUntilNs;
    private long capacity = Long.MAX_VALUE;
    private long addedLength;
    /** Whether an injected fault was active at the last start. If so, even an intact journal may fail to open. */
    private boolean mayRefuse;
    private int syncingRecords;
    private long syncs;
    private long slowUntilNs;
    private long slowByNs;

    SimDisk(final SimNode node, final int incarnation)
    {
        this(node, incarnation, new BlockStorage(node.crashPoint::onCall), null);
    }

    private SimDisk(final SimNode node, final int incarnation, final BlockStorage storage, final SnapshotDisk snapshots)
    {
        super(node.options, node.events,
            new SimRandom(node.options.seed(), "disk" + MemberOrigin.digestOf(node.memberId, incarnation)));
        this.node = node;
        this.incarnation = incarnation;
        this.storage = storage;
        snapshotFiles =
            snapshots == null ? new SnapshotDisk(new Random(random.nextLong()), node.crashPoint::onCall) : snapshots;
        if (options.disks().isLimited())
        {
            storage.reportSpace();
        }
        rot = new Rot(storage, options.disks().segmentLength(), random);
        inlineChance = new SimRandom(options.seed(), "inline").pick(0, 0, 10, 50) / 100.0;
    }

    /** Identifies the directory. */
    public long digest()
    {
        return MemberOrigin.digestOf(node.memberId, incarnation);
    }

    /** Copies the journal's files as they are now. */
    public BlockStorage copy()
    {
        storage.forceDirectory();
        return storage.copy(node.crashPoint::onCall);
    }

    /** Returns this disk with an older copy of its journal. Its replica gets new checkers. */
    public SimDisk goBackTo(final BlockStorage copy)
    {
        final SimDisk older = new SimDisk(node, incarnation, copy, snapshotFiles);
        older.ends.addAll(ends);
        older.memory = memory;
        older.hasGoneBack = true;
        return older;
    }

    BlockStorage open()
    {
        mayRefuse = isFull || storage.isForceFailing();
        snapshotFiles.time(events.nowNs());
        return storage;
    }

    /** Checks that the replica in this directory had a reason to stop, and rethrows the fault if not. */
    void judge(final Throwable fault, final boolean hasTakenPart)
    {
        if (fault instanceof ConfigException refusal && refusal.prospect() == ConfigException.Prospect.REMOVED)
        {
            member.checker.onDismissed();
            isRetired = true;
        }
        else if (hasGoneBack && (fault instanceof ConfigException || fault instanceof HistoryFault))
        {
            isRetired = true;
        }
        else if (fault instanceof StorageFault && !hasTakenPart)
        {
            isRetired |= isLost && node.catalogNode == null;
            Violation.check(isLost || hasGoneBack || node.disks.all().stream().anyMatch(disk -> disk.mayRefuse), "S3",
                "an undamaged directory of node {} was rejected: " + fault.getMessage(), node.memberId);
        }
        else if (!isExpected(fault))
        {
            LangUtil.rethrowUnchecked(fault);
        }
    }

    private boolean isExpected(final Throwable fault)
    {
        if (fault instanceof ConfigException refusal)
        {
            // A cluster may refuse a directory that it has not admitted.
            return member == null || refusal.prospect() == ConfigException.Prospect.LATER;
        }
        return fault instanceof CrashNow || fault instanceof StorageFault ||
            fault instanceof SynodException stop && stop.reason() == Reason.CLUSTER_REPLACED;
    }

    /**
     * Compares a journal that was just opened with what must have survived, and returns it with its checks.
     */
    SimJournal start(final MappedJournal opened, final Consumer<MemoryRecord> listener)
    {
        isFailing = false;
        mapped = opened;
        openedPosition = mapped.durablePosition();
        int left = 0;
        while (left < ends.size() && ends.getLong(left) <= mapped.tailPosition())
        {
            left++;
        }
        Violation.check(left >= durableRecords, "S1", "member {} has {} records after a crash, but {} were durable",
            node.memberId, left, durableRecords);
        markDurable(left, Long.MAX_VALUE);
        while (ends.size() > left)
        {
            ends.removeAt(ends.size() - 1);
        }
        memory = MemoryJournal.afterCrash(memory, left, listener);
        final int firstRecord = firstRecord(mapped, ends, memory);
        journal = new SimJournal(node.memberId, mapped, memory, firstRecord, node.crashPoint, this::onAppended);
        return journal;
    }

    /** Index of the first acceptor state record in the oldest file. A truncated journal begins at that record. */
    public static int firstRecord(final MappedJournal mapped, final LongArrayList ends, final MemoryJournal memory)
    {
        int first = 0;
        while (first < ends.size() && (ends.getLong(first) <= mapped.firstPosition() ||
            memory.records().get(first).type() != MemoryRecord.Type.STATE))
        {
            first++;
        }
        return first;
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
    public SimJournal journal()
    {
        return journal;
    }

    void work()
    {
        if (options.disks().isLimited())
        {
            capacity = options.disks().size() + addedLength - snapshotFiles.used();
            snapshotFiles.capacity(options.disks().size() - storage.used());
            if (!isFull)
            {
                storage.capacity(capacity);
            }
        }
        if (isForcing || durableRecords == ends.size())
        {
            return;
        }
        isForcing = true;
        syncingRecords = ends.size();
        final long slowNs = events.nowNs() < slowUntilNs ? slowByNs : 0;
        await((options.diskNs() == 0 ? 1 : random.exponential(options.diskNs())) + slowNs);
    }

    private void await(final long delayNs)
    {
        final long syncId = ++syncs;
        // An fsync goes on during a pause of the process, but the syncer cannot report it.
        node.after(delayNs, () ->
        {
            if (syncId == syncs)
            {
                node.input(this::finishSync);
            }
        });
    }

    private void finishSync()
    {
        final BlockStorage synced = member.logId == 0 || !isFailing ? storage : node.disks.shared().storage;
        if (isFailing)
        {
            synced.failNextForce();
        }
        try
        {
            node.running.sync(member.logId);
        }
        finally
        {
            synced.healForce();
        }
        isForcing = false;
        // Records appended during the fsync are on disk too, but are not reported yet.
        report(syncingRecords);
        work();
        if (member.logId != 0)
        {
            node.running.manager().log(member.logId).wake();
        }
    }

    /** Whether the replica thread may call fsync itself now. Such an fsync takes no time. */
    boolean maySyncInline()
    {
        return !isForcing && !isFailing && events.nowNs() >= slowUntilNs && random.chance(inlineChance);
    }

    /** The durable position as the replica sees it. */
    long reportedPosition()
    {
        if (!isForcing && !isAllDurable())
        {
            report(ends.size());
        }
        return Math.max(openedPosition, durableRecords == 0 ? 0 : ends.getLong(durableRecords - 1));
    }

    private void report(final int records)
    {
        final int before = durableRecords;
        markDurable(records, mapped.durablePosition());
        if (durableRecords > before)
        {
            member.cluster.trace.durable(node.memberId, durableRecords);
        }
    }

    void onStopped()
    {
        isForcing = false;
        syncs++;
    }

    /** Keeps only a random share of the unsynced blocks and directory changes. */
    void losePower()
    {
        final double kept = random.pick(0, 1, 2, 3) / 3.0;
        storage.losePower((name, block) -> random.chance(kept), changes -> random.between(0, changes));
        snapshotFiles.losePower();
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

    public void slow(final long byNs)
    {
        slowByNs = byNs;
        slowUntilNs = events.nowNs() + 2 * byNs;
    }

    public void fail()
    {
        isFailing = true;
    }

    /** Enlarges the disk if it is full, and each of its files is needed for a slot after {@code decidedThrough}. */
    public void enlargeIfAllIsNeeded(final long decidedThrough)
    {
        if (mapped.syncer().isOutOfSpace() && !mapped.isTruncatable(decidedThrough, Long.MAX_VALUE))
        {
            addedLength += options.disks().size();
        }
    }

    public void fill(final long durationNs)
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

    public boolean isFull()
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
            await(1 + options.diskNs());
        }
    }

    public void freeSpace()
    {
        storage.capacity(capacity);
        isFull = false;
    }

    /** The in-memory reference journal. It loses records only in a crash, never by truncation. */
    public MemoryJournal memory()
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

    /** The snapshot record that was appended at startup; null if there was none. */
    MemoryRecord installedAtStart()
    {
        return isAllDurable() ? null : memory.records().get(durableRecords);
    }

    public boolean isAllDurable()
    {
        return durableRecords == ends.size();
    }
}
