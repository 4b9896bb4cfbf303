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
            final boolean wasForced = force();
            return makeSegment(nowNs) + (wasForced ? 1 : 0);
        }
        finally
        {
            isAtWork.set(false);
        }
    }

    /**
     * Forces new records if there are any, and waits for the disk. For the writer's thread, when it has nothing else to
     * do: no other thread has to wake up then. Does nothing at {@link Durability#WRITTEN}. Returns false if nothing was
     * forced, or if the syncer's thread is at work.
     *
     * @throws StorageFault if the disk fails.
     */
    public boolean tryForce()
    {
        if (durability == Durability.WRITTEN || !isAtWork.compareAndSet(false, true))
        {
            return false;
        }
        try
        {
            return force();
        }
        finally
        {
            isAtWork.set(false);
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
        // Stays set if the call throws: a file whose force failed must not be forced again and then used.
        isFailed = true;
        final int workCount = maker.work(tail.getAcquire(), nowNs);
        isFailed = false;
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
        refuseAfterFailure();
        // Read the tail before the force: records that are appended during the force are covered by the next one.
        final long position = tail.getAcquire();
        final long from = durable.getPlain();
        if (durability == Durability.WRITTEN || position <= from)
        {
            return false;
        }
        force(from, position);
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
        final long from = Math.max(durable.getPlain(), files.firstPosition());
        isFailed = true;
        segments.forceHeadersAnew(from);
        isFailed = false;
        force(from, tail.getAcquire());
    }

    /** Removes a segment that is not finished, and unmaps files. The syncer's thread must have stopped. */
    void close()
    {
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
        durable.setRelease(limit);
        mark.durable(limit);
    }

    private void refuseAfterFailure()
    {
        if (isFailed)
        {
            throw new StorageFault(Mark.NAME, "an earlier fsync failed, so the data on disk is unknown, and retrying " +
                "would not be safe. Restart the member.");
        }
    }
}
