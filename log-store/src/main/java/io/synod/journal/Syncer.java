// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongConsumer;

import org.agrona.CloseHelper;

import io.synod.annotation.Internal;

/**
 * Syncs a journal to disk and preallocates its segments. Each fsync covers everything that was appended during the
 * previous one (group commit), so under load the fsyncs become larger rather than more frequent. It runs on a separate
 * thread, but an idle writer thread may also sync ({@link #tryForce}). "Force" means fsync, and "the mark" is the file
 * {@link Mark}, which stores the durable position.
 */
@Internal
public final class Syncer
{
    private static final long NOT_SHARED = Long.MAX_VALUE;

    final SyncLoad load;
    private final Segments files;
    private final SegmentView segments;
    private final SegmentAllocator allocator;
    private final SlotMemory indexMemory;
    private final Mark mark;
    private final Watermark tail;
    private final Watermark durable;
    private final Durability durability;
    /** A try-lock for the writer and syncer threads, which also makes the other fields visible to the next owner. */
    private final AtomicBoolean isBusy = new AtomicBoolean();
    private boolean isFailed;
    private boolean isClosed;
    private boolean isMarkDue;

    /** The link to the shared {@link WriteAhead} file, which makes small appends durable; null if it is not used. */
    private SharedSync shared;

    /** Durable records from this position on are in the write-ahead file, but may be unsynced in the journal. */
    private long sharedFrom = NOT_SHARED;
    private long forces;
    private LongConsumer forceTimes = ns ->
    {
        // No listener by default.
    };

    Syncer(
        final Segments files,
        final SegmentView segments,
        final SegmentAllocator allocator,
        final SlotMemory indexMemory,
        final Mark mark,
        final Watermark tail,
        final Watermark durable,
        final Durability durability)
    {
        this.files = files;
        this.segments = segments;
        this.allocator = allocator;
        this.load = allocator.lazyZeros.load;
        this.indexMemory = indexMemory;
        this.mark = mark;
        this.tail = tail;
        this.durable = durable;
        this.durability = durability;
    }

    /**
     * Syncs any new records, and does one step of preallocation if needed. Returns 0 if there was nothing to do, or if
     * the writer thread is syncing.
     *
     * @throws StorageFault if the disk fails. Do not call this again, because the data on disk is then unknown.
     */
    public int doWork(final long nowNs)
    {
        // The caller is the writer, or wakes it itself.
        return doWork(nowNs, () -> {});
    }

    /**
     * Like {@link #doWork(long)}, and wakes the writer after each kind of work. A vote then waits only for the fsync,
     * not for the mark and the preallocation.
     */
    public int doWork(final long nowNs, final Runnable wakeWriter)
    {
        if (!isBusy.compareAndSet(false, true))
        {
            return 0;
        }
        try
        {
            final boolean wasForced = !tryShare() && forceUnmarked();
            if (wasForced)
            {
                wakeWriter.run();
            }
            storeMark();
            final int segmentWork = makeSegment(nowNs);
            if (segmentWork > 0)
            {
                wakeWriter.run();
            }
            return segmentWork + (wasForced ? 1 : 0);
        }
        finally
        {
            isBusy.set(false);
        }
    }

    /**
     * Passes the new records to the write-ahead file, if there is one. Returns false if it passed nothing, for example
     * because the records are too long or span more than one segment.
     */
    private boolean tryShare()
    {
        if (shared == null)
        {
            return false;
        }
        refuseAfterFailure();
        shared.file.ensureSpace();
        final long position = tail.getAcquire();
        final long from = durable.getPlain();
        if (position <= from || position - from > shared.file.maxPieceLength() ||
            (Math.min(from, sharedFrom) ^ position - 1) >= files.segmentLength())
        {
            return false;
        }
        sharedFrom = Math.min(from, sharedFrom);
        shared.file.add(shared, segments.at(from), from, position);
        return true;
    }

    /** Called when the write-ahead file has made the records up to a position durable. */
    void onShared(final long limit, final long tookNs)
    {
        forceTimes.accept(tookNs);
        durable.setRelease(Math.max(durable.getPlain(), limit));
    }

    /** Returns whether some records are durable only in the write-ahead file. */
    synchronized boolean needsCheckpoint()
    {
        return sharedFrom != NOT_SHARED;
    }

    /**
     * Syncs the records that are durable only in the write-ahead file. Takes the lock to exclude a concurrent close.
     */
    synchronized void checkpoint()
    {
        if (needsCheckpoint())
        {
            // A clean close leaves nothing to checkpoint. So if the journal is closed, its last fsync has failed.
            isFailed |= isClosed;
            refuseAfterFailure();
            force(sharedFrom, tail.getAcquire());
            storeMark();
            shared.onDurable.run();
        }
    }

    void share(final SharedSync newShared)
    {
        shared = durability == Durability.WRITTEN ? null : newShared;
    }

    /**
     * Sets the callback that wakes this syncer. The writer runs it to request work other than an fsync, such as a new
     * segment. Call this before any thread uses the journal.
     */
    public void onNeeded(final Runnable wake)
    {
        files.onNeeded(wake);
    }

    /**
     * Syncs any new records, blocking on the disk. The writer thread calls this when it is otherwise idle, which saves
     * waking the syncer thread. Returns false if there was nothing to sync or the syncer thread is busy. Always returns
     * false at {@link Durability#WRITTEN}, or if a write-ahead file is used. Call {@link #tryMark} once the
     * acknowledgements have been sent.
     *
     * @throws StorageFault if the disk fails.
     */
    public boolean tryForce()
    {
        if (durability == Durability.WRITTEN || shared != null || !isBusy.compareAndSet(false, true))
        {
            return false;
        }
        try
        {
            return forceUnmarked();
        }
        finally
        {
            isBusy.set(false);
        }
    }

    /**
     * Updates the mark file with the position that the last {@link #tryForce} made durable. If the syncer thread is
     * busy, this leaves the work to that thread's next iteration.
     */
    public void tryMark()
    {
        if (isBusy.compareAndSet(false, true))
        {
            try
            {
                storeMark();
            }
            finally
            {
                isBusy.set(false);
            }
        }
    }

    private void storeMark()
    {
        if (isMarkDue)
        {
            isMarkDue = false;
            mark.durable(durable.getPlain());
        }
    }

    /**
     * Does one step of preallocation if needed, removes truncated segments, and pages out the slot index.
     *
     * @throws StorageFault if the disk fails.
     */
    public int makeSegment(final long nowNs)
    {
        refuseAfterFailure();
        unmapPassed();
        final int erasures = allocator.erasures();
        // Leave isFailed set if the call throws, because retrying a failed fsync could report success for lost data.
        isFailed = true;
        final int workCount = allocator.work(tail.getAcquire(), nowNs);
        isFailed = false;
        if (shared != null && allocator.erasures() != erasures)
        {
            shared.file.wantWipe();
        }
        return workCount + indexMemory.work();
    }

    /** Unmaps old segments. At {@link Durability#FLUSHED}, segments with unsynced records stay mapped. */
    private void unmapPassed()
    {
        segments.shareFrom(files.unmapPassed(durability == Durability.WRITTEN ? Long.MAX_VALUE : durable.getPlain()));
    }

    /**
     * Syncs any new records. Does nothing at {@link Durability#WRITTEN}.
     *
     * @throws StorageFault if the disk fails.
     */
    public boolean force()
    {
        final boolean wasForced = forceUnmarked();
        storeMark();
        return wasForced;
    }

    private boolean forceUnmarked()
    {
        refuseAfterFailure();
        // Read the tail before the fsync. Records that are appended meanwhile wait for the next one.
        final long position = tail.getAcquire();
        final long from = durable.getPlain();
        if (durability == Durability.WRITTEN || position <= from)
        {
            return false;
        }
        force(Math.min(from, sharedFrom), position);
        return true;
    }

    /** Sets how many bytes of the disk new segments must leave free; initially 0. Any thread may call this. */
    public void leaveFree(final long bytes)
    {
        allocator.leave(bytes);
    }

    /** Returns whether the disk is too full for the next segment. The syncer keeps retrying. Thread-safe. */
    public boolean isOutOfSpace()
    {
        return allocator.isOutOfSpace();
    }

    /** Describes why the disk has no space, with the system's error message if there is one. Syncer thread only. */
    public String refusal()
    {
        return allocator.refusal();
    }

    /** Sets a listener for each fsync's duration in nanoseconds. Call this before any thread runs the syncer. */
    public void measure(final LongConsumer times)
    {
        forceTimes = times;
    }

    /** Returns the number of fsyncs since the journal was opened. Syncer thread only. */
    public long forces()
    {
        return forces;
    }

    long acknowledgeablePosition(final long tailPosition)
    {
        return durability == Durability.WRITTEN ? tailPosition : durable.getAcquire();
    }

    void forceAll()
    {
        refuseAfterFailure();
        final long from = Math.max(Math.min(durable.getPlain(), sharedFrom), files.firstPosition());
        isFailed = true;
        segments.forceHeadersAgain(from);
        isFailed = false;
        force(from, tail.getAcquire());
        storeMark();
    }

    /** Deletes an unfinished segment, and unmaps files. The syncer thread must have stopped. */
    void close()
    {
        isClosed = true;
        CloseHelper.closeAll(allocator, segments);
    }

    private void force(final long from, final long limit)
    {
        load.onSync(limit - from);
        isFailed = true;
        final long startNs = System.nanoTime();
        segments.force(from, limit);
        forceTimes.accept(System.nanoTime() - startNs);
        isFailed = false;
        forces++;
        allocator.lazyZeros.onSynced(limit);
        sharedFrom = NOT_SHARED;
        durable.setRelease(limit);
        isMarkDue = true;
    }

    private void refuseAfterFailure()
    {
        if (isFailed)
        {
            throw earlierFailure(Mark.NAME);
        }
    }

    static StorageFault earlierFailure(final String name)
    {
        return new StorageFault(name, "an earlier fsync failed, so the data on disk is unknown, and retrying " +
            "would not be safe. Restart the member.");
    }
}
