// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import org.agrona.collections.Hashing;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Preallocates segments, which means creating their files and filling them with zeros. It runs on the syncer thread, so
 * that the writer (the thread that appends records) never waits for the file system.
 * <p>
 * By the time the writer is halfway through a segment, the next segment should be ready (the next two at {@link
 * Durability#WRITTEN}). Each time a segment is late, this lookahead doubles, because a busy file system can block file
 * creation for seconds. If the disk is full, preallocation is retried later.
 * <p>
 * A file is filled in small steps, at most twice as fast as the writer appends. All members reach the end of a segment
 * at the same time, so filling a whole file in one burst would slow down the whole cluster. At {@link
 * Durability#FLUSHED} each MiB is synced, unless the segment is {@linkplain LazyZeros lazy}.
 */
final class SegmentAllocator implements AutoCloseable
{
    /**
     * The size of each write of zeros. Linux caches a file in units of the size in which it was first written, and a
     * reader takes one page fault per unit. So large writes are better, but one of 2 MiB (a huge page) can block a CPU
     * for 14 ms.
     */
    static final int PIECE_LENGTH = 64 << 10;

    static final int STEP_LENGTH = 1 << 20;

    /**
     * The minimum lookahead at {@link Durability#WRITTEN}, in segments. At that level, the writer can use up a segment
     * in less time than it takes to create one.
     */
    private static final int WRITTEN_AHEAD = 2;
    private static final int MAX_AHEAD = 8;
    /** A file is filled with zeros at most this many times as fast as the writer appends. */
    private static final int MAX_SPEED_RATIO = 2;

    /** A new segment is late if the writer has less than {@code 1 / LATE_PART} of a segment left without it. */
    private static final int LATE_PART = 4;

    private static final long RETRY_NS = 100_000_000L;

    /** The maximum random factor of the retry delay, so that members on one full disk retry at different times. */
    private static final int RETRY_SPREAD = 16;

    final LazyZeros lazyZeros;
    private final Storage storage;
    private final FirstSegment first;
    private final Segments segments;
    private final SegmentRemover remover;
    private final Incarnation incarnation;
    private final int segmentLength;
    private final boolean isForced;
    private Storage.NewFile unfinished;
    private long filled;
    private boolean isPaused;
    private boolean isAwaitingRename;
    private long retryNs = Long.MIN_VALUE;
    private volatile boolean isOutOfSpace;
    private volatile long bytesToLeaveFree;
    private long attempts;
    private int retryFactor = 1;

    /** The lookahead, in segments. */
    private int ahead;
    private boolean isLate;
    private boolean wasDiskFull;
    private boolean isRecycling;
    private boolean isLazy;
    private long successorRetryNs = Long.MIN_VALUE;
    private int erasures;

    SegmentAllocator(
        final Storage storage,
        final Segments segments,
        final SegmentRemover remover,
        final Incarnation incarnation,
        final Durability durability)
    {
        this.storage = storage;
        this.first = new FirstSegment(storage, segments, durability);
        this.segments = segments;
        this.remover = remover;
        this.incarnation = incarnation;
        this.segmentLength = segments.segmentLength();
        this.isForced = durability == Durability.FLUSHED;
        this.lazyZeros = new LazyZeros(storage, segments, isForced);
        ahead = leastAhead();
    }

    private int leastAhead()
    {
        return isForced ? 1 : WRITTEN_AHEAD;
    }

    /** Removes truncated segments, and does one step of preallocation if needed. Returns 0 if it did nothing. */
    int work(final long tailPosition, final long nowNs)
    {
        final int removed = remover.work() + erase();
        // Removing files has freed space, so retry immediately.
        if (removed > 0)
        {
            retryNs = Long.MIN_VALUE;
        }
        if (segments.successor() != null)
        {
            return removed;
        }
        final int synced = lazyZeros.work(tailPosition, nowNs);
        return removed + synced + (makeSuccessor(nowNs) ? 1 : preallocate(tailPosition, nowNs));
    }

    /**
     * Deletes files that still contain truncated records, if the writer has requested it. That includes the file that
     * is being preallocated, if it is a recycled old segment or an earlier process left it behind. Such a file may
     * contain old records until it is filled with zeros.
     */
    private int erase()
    {
        if (!remover.erase())
        {
            return 0;
        }
        if (isRecycling || unfinished == null && !isAwaitingRename)
        {
            discardUnfinished();
        }
        storage.forceDirectory();
        erasures++;
        return 1;
    }

    private void discardUnfinished()
    {
        close();
        unfinished = null;
        isAwaitingRename = false;
        isRecycling = false;
        if (storage.list().contains(SegmentDescriptor.NEW_NAME))
        {
            storage.delete(SegmentDescriptor.NEW_NAME);
        }
    }

    /** Returns how many of the writer's requests to erase truncated records have been carried out. */
    int erasures()
    {
        return erasures;
    }

    /**
     * Creates a successor if the writer has requested one. A successor is a short file in which the writer continues
     * after closing its segment early. While the last file has its full length but lacks disk blocks, the successor is
     * postponed, because a restart adds missing blocks only to the last file.
     */
    private boolean makeSuccessor(final long nowNs)
    {
        if (!segments.isSuccessorWanted() || nowNs < successorRetryNs ||
            !first.isFilled() && segments.growing() == null)
        {
            return false;
        }
        discardUnfinished();
        if (!storage.freeSpaceToTruncate(GrowingSegment.firstLength(segmentLength)) ||
            !first.makeSuccessor(incarnation))
        {
            successorRetryNs = nowNs + RETRY_NS * RETRY_SPREAD;
            return false;
        }
        isOutOfSpace = false;
        isLate = false;
        ahead = leastAhead();
        return true;
    }

    private int preallocate(final long tailPosition, final long nowNs)
    {
        final long bytesLeft = segments.nextBasePosition() - tailPosition;
        final boolean isWanted = isWanted(bytesLeft);
        isLate |= bytesLeft < segmentLength / LATE_PART;
        isOutOfSpace &= isWanted;
        if (!isWanted || isOutOfSpace && nowNs < retryNs || skipStep(bytesLeft))
        {
            return 0;
        }
        isOutOfSpace = !(first.isFilled() ? step() : backOffUnless(first.fill(tailPosition)));
        wasDiskFull |= isOutOfSpace;
        // On a full disk, do not take space for files that are not needed yet.
        if (isOutOfSpace)
        {
            ahead = leastAhead();
        }
        retryNs = nowNs + RETRY_NS * retryFactor;
        retryFactor = 1;
        return 1;
    }

    /**
     * Returns whether to preallocate now. A {@linkplain Storage#isSmall small} journal starts half a segment later than
     * other journals, unless the writer needs more space than is left. It then fills the file without pausing, because
     * a pause would keep a file descriptor open.
     */
    private boolean isWanted(final long bytesLeft)
    {
        if (!first.isFilled())
        {
            return !segments.isGrownByWriter();
        }
        final boolean isPostponed = storage.isSmall() && !segments.isNextMissed();
        return bytesLeft <= (long)ahead * segmentLength - (isPostponed ? segmentLength / 2 : 0);
    }

    /**
     * Returns whether to pause filling, to stay within {@link #MAX_SPEED_RATIO}. A pause lasts until the writer has
     * caught up by a whole step, because waking up for each write of zeros costs too much.
     */
    private boolean skipStep(final long bytesLeft)
    {
        final long lead = filled - MAX_SPEED_RATIO * ((long)ahead * segmentLength - bytesLeft);
        isPaused = lead > (isPaused ? 0 : STEP_LENGTH);
        final boolean isUnfinished = unfinished != null && filled < segmentLength;
        // Do not pause if the writer needs the new segment. That can happen while the current segment is still nearly
        // empty, if a long entry does not fit into it.
        final boolean isNeeded = bytesLeft < segmentLength / LATE_PART || segments.isNextMissed();
        // Finish a lazy file when the load ends, so that its zeros are synced in steps, not by the system in one burst.
        final boolean isLeftOver = isLazy && !lazyZeros.load.isHeavy();
        return isUnfinished && isPaused && !isNeeded && !isLeftOver && !storage.isSmall();
    }

    /** Sets how many bytes of the disk must remain free after a new segment is created. */
    void leave(final long bytes)
    {
        bytesToLeaveFree = bytes;
    }

    boolean isOutOfSpace()
    {
        return isOutOfSpace;
    }

    String refusal()
    {
        return storage.refusal();
    }

    @Override
    public void close()
    {
        if (unfinished != null)
        {
            unfinished.abandon();
        }
    }

    /** Does one step of creating a segment. Returns false if the disk is full. */
    private boolean step()
    {
        if (isAwaitingRename)
        {
            // The file is completely filled, but the last attempt to rename it failed.
            return add();
        }
        if (unfinished == null)
        {
            isLazy = lazyZeros.tryBegin();
            unfinished = newFile();
            if (unfinished == null)
            {
                return false;
            }
            filled = 0;
            if (!isForced || isLazy)
            {
                filled = PIECE_LENGTH;
                return backOffUnless(unfinished.begin(header()));
            }
        }
        if (!unfinished.isFilled())
        {
            return fill();
        }
        finish();
        return add();
    }

    /**
     * Returns the file for the next segment, or null if the disk is full. It prefers to recycle a truncated segment's
     * file, which needs neither new disk blocks nor new pages.
     */
    private Storage.NewFile newFile()
    {
        final String spare = remover.takeSpare();
        if (spare != null && isLazy)
        {
            // Under unsynced zeros, old records would reappear after a power failure, and look like damage.
            storage.delete(spare);
        }
        isRecycling = spare != null && !isLazy && storage.rename(spare, SegmentDescriptor.NEW_NAME);
        if (isRecycling)
        {
            return storage.reuse(SegmentDescriptor.NEW_NAME, segmentLength, PIECE_LENGTH);
        }
        return storage.hasSpaceFor(segmentLength + bytesToLeaveFree) ?
            storage.create(SegmentDescriptor.NEW_NAME, segmentLength, PIECE_LENGTH) : null;
    }

    private boolean fill()
    {
        final int length = isForced ? stepLength() : PIECE_LENGTH;
        filled += length;
        return backOffUnless(unfinished.fill(length));
    }

    /** Records wait for their fsync during a step, so it is only as long as it must be to outrun the writer. */
    private int stepLength()
    {
        final long pieces = MAX_SPEED_RATIO * (1 + lazyZeros.load.averageLength() / PIECE_LENGTH);
        // A small journal starts to fill later, and its fsyncs may be those of the write-ahead file.
        return isLate || storage.isSmall() ? STEP_LENGTH : (int)Math.min(STEP_LENGTH, pieces * PIECE_LENGTH);
    }

    private boolean backOffUnless(final boolean hasRoom)
    {
        if (!hasRoom)
        {
            // The disk seemed to have enough space, but other files have taken it.
            unfinished = null;
            attempts++;
            retryFactor = 1 + Math.floorMod(Hashing.hash(incarnation.digest() + attempts), RETRY_SPREAD);
        }
        return hasRoom;
    }

    private void finish()
    {
        if (isForced)
        {
            unfinished.write(0, header());
        }
        unfinished.finish();
        unfinished = null;
        if (isLazy)
        {
            SegmentDescriptor.forceNewHeader(storage);
        }
        isAwaitingRename = true;
        isRecycling = false;
    }

    private UnsafeBuffer header()
    {
        return SegmentDescriptor.header(
            SegmentDescriptor.FORMAT_VERSION, segments.nextBasePosition(), segmentLength, incarnation);
    }

    private boolean add()
    {
        final String name = SegmentDescriptor.nameOf(segments.nextBasePosition());
        if (!storage.rename(SegmentDescriptor.NEW_NAME, name))
        {
            return false;
        }
        isAwaitingRename = false;
        if (isForced)
        {
            // Sync the name before any record in the file is acknowledged, or a crash could lose the whole file.
            storage.forceDirectory();
        }
        segments.add(Segment.open(storage, name));
        if (isLate && !wasDiskFull)
        {
            // The segment was late because the disk was slow, not because it was full.
            ahead = Math.min(MAX_AHEAD, 2 * ahead);
        }
        isLate = false;
        wasDiskFull = false;
        return true;
    }
}
