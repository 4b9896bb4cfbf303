// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongConsumer;

import org.agrona.CloseHelper;

import io.synod.annotation.Internal;

/**
 * Forces a journal to the disk, and creates segments ahead of use. Each force covers everything that was appended
 * during the one before it (group commit), so that under load the forces become larger, not more. Runs on a thread of
 * its own; the writer's thread may force in between ({@link #tryForce}).
 */
@Internal
public final class Syncer
{
    private static final long NOT_SHARED = Long.MAX_VALUE;

    private final Segments files;
    private final SegmentView segments;
    private final SegmentMaker maker;
    private final SlotIndex index;
    private final Mark mark;
    private final Watermark tail;
    private final Watermark durable;
    private final Durability durability;
    /** Whether a thread is in here. It hands all other fields over to the next one. */
    private final AtomicBoolean isAtWork = new AtomicBoolean();
    private boolean isFailed;
    private boolean isClosed;
    private boolean isMarkDue;

    /** Null unless short runs of records become durable in a {@link WriteAhead} file. */
    private SharedForce shared;

    /** From this position on, durable records are in the write-ahead file but perhaps not in the journal's. */
    private long sharedFrom = NOT_SHARED;
    private long forces;
    private LongConsumer forceTimes = ns ->
    {
        // Nobody measures them.
    };

    Syncer(
        final Segments files,
        final SegmentView segments,
        final SegmentMaker maker,
        final SlotIndex index,
        final Mark mark,
        final Watermark tail,
        final Watermark durable,
        final Durability durability)
    {
        this.files = files;
        this.segments = segments;
        this.maker = maker;
        this.index = index;
        this.mark = mark;
        this.tail = tail;
        this.durable = durable;
        this.durability = durability;
    }

    /**
     * Forces new records if there are any, and does one step of creating a segment if one is needed. Returns 0 if there
     * was nothing to do, or if the writer's thread is forcing.
     *
     * @throws StorageFault if the disk fails. Do not call this again then: it is unknown what is on the disk.
     */
    public int doWork(final long nowNs)
    {
        if (!isAtWork.compareAndSet(false, true))
        {
            return 0;
        }
        try
        {
            final boolean wasForced = !tryShare() && force();
            return makeSegment(nowNs) + (wasForced ? 1 : 0);
        }
        finally
        {
            isAtWork.set(false);
        }
    }

    /** Leaves the new records to the write-ahead file, if there is one and they are few and in one segment. */
    private boolean tryShare()
    {
        if (shared == null)
        {
            return false;
        }
        refuseAfterFailure();
        shared.file.makeRoom();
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

    /** The write-ahead file has the records up to a position. */
    void onShared(final long limit, final long tookNs)
    {
        forceTimes.accept(tookNs);
        durable.setRelease(Math.max(durable.getPlain(), limit));
    }

    /** Whether the journal depends on the write-ahead file. */
    synchronized boolean needsCheckpoint()
    {
        return sharedFrom != NOT_SHARED;
    }

    /** Forces what the write-ahead file has of this journal. Another thread may be closing the journal. */
    synchronized void checkpoint()
    {
        if (needsCheckpoint())
        {
            // A journal that was closed in order needs no checkpoint.
            isFailed |= isClosed;
            refuseAfterFailure();
            force(sharedFrom, tail.getAcquire());
            storeMark();
            shared.onDurable.run();
        }
    }

    void share(final SharedForce newShared)
    {
        shared = durability == Durability.WRITTEN ? null : newShared;
    }

    /**
     * Has the writer report when it waits for this syncer although it has appended nothing. Call this before any thread
     * uses the journal.
     */
    public void onNeeded(final Runnable wake)
    {
        files.onNeeded(wake);
    }

    /**
     * Forces new records if there are any, and waits for the disk. For the writer's thread, when it has nothing else to
     * do: no other thread has to wake up then. Does nothing at {@link Durability#WRITTEN}. Returns false if nothing was
     * forced, or if the syncer's thread is at work. Call {@link #tryMark} once the votes have been sent.
     *
     * @throws StorageFault if the disk fails.
     */
    public boolean tryForce()
    {
        if (durability == Durability.WRITTEN || shared != null || !isAtWork.compareAndSet(false, true))
        {
            return false;
        }
        try
        {
            return forceUnmarked();
        }
        finally
        {
            isAtWork.set(false);
        }
    }

    /**
     * Stores the position of the last {@link #tryForce} in the mark. If the syncer's thread is at work, it does so in
     * its next step.
     */
    public void tryMark()
    {
        if (isAtWork.compareAndSet(false, true))
        {
            try
            {
                storeMark();
            }
            finally
            {
                isAtWork.set(false);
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
     * Does one step of creating a segment if one is needed, removes truncated ones, and keeps the slot index small.
     *
     * @throws StorageFault if the disk fails.
     */
    public int makeSegment(final long nowNs)
    {
        refuseAfterFailure();
        unmapPassed();
        final int erasures = maker.erasures();
        // Stays set if the call throws: a file whose force failed must not be forced again and then used.
        isFailed = true;
        final int workCount = maker.work(tail.getAcquire(), nowNs);
        isFailed = false;
        if (shared != null && maker.erasures() != erasures)
        {
            shared.file.wantWipe();
        }
        return workCount + index.work();
    }

    /** If records are forced, the segments with records that are not durable yet stay mapped. */
    private void unmapPassed()
    {
        segments.shareFrom(files.unmapPassed(durability == Durability.WRITTEN ? Long.MAX_VALUE : durable.getPlain()));
    }

    /**
     * Forces new records if there are any. Does nothing at {@link Durability#WRITTEN}.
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
        // Read the tail before the force: records that are appended during the force are covered by the next one.
        final long position = tail.getAcquire();
        final long from = durable.getPlain();
        if (durability == Durability.WRITTEN || position <= from)
        {
            return false;
        }
        force(Math.min(from, sharedFrom), position);
        return true;
    }

    /** Leaves this many bytes of the disk free when it makes new segments; 0 at first. Any thread may call this. */
    public void leave(final long bytes)
    {
        maker.leave(bytes);
    }

    /** Whether the disk has no room for the next segment; the syncer keeps trying. Any thread may call this. */
    public boolean isOutOfRoom()
    {
        return maker.isOutOfRoom();
    }

    /** Why the disk has no room, in the system's words if there are any. For the thread that runs this. */
    public String refusal()
    {
        return maker.refusal();
    }

    /** Reports to a listener how many nanoseconds each force takes. Call this before any thread runs this. */
    public void measure(final LongConsumer times)
    {
        forceTimes = times;
    }

    /** The number of forces since the journal was opened. For the thread that runs this. */
    public long forces()
    {
        return forces;
    }

    /** The position up to which the member may vouch for its records. */
    long vouchablePosition(final long tailPosition)
    {
        return durability == Durability.WRITTEN ? tailPosition : durable.getAcquire();
    }

    void forceAll()
    {
        refuseAfterFailure();
        final long from = Math.max(Math.min(durable.getPlain(), sharedFrom), files.firstPosition());
        isFailed = true;
        segments.forceHeadersAnew(from);
        isFailed = false;
        force(from, tail.getAcquire());
        storeMark();
    }

    /** Removes a segment that is not finished, and unmaps files. The syncer's thread must have stopped. */
    void close()
    {
        isClosed = true;
        CloseHelper.closeAll(maker, segments);
    }

    private void force(final long from, final long limit)
    {
        isFailed = true;
        final long startNs = System.nanoTime();
        segments.force(from, limit);
        forceTimes.accept(System.nanoTime() - startNs);
        isFailed = false;
        forces++;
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
