// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

import org.agrona.CloseHelper;

/**
 * Tracks a journal's contiguous sequence of segment files, and owns the mappings of the newest ones. The writer thread
 * (which appends records) and the syncer thread share these mappings. A thread that reads an older segment maps it
 * temporarily in its {@link SegmentView}. So the number of mappings, which Linux limits to 65,530 per process, does not
 * grow with the journal.
 *
 * <pre>
 *    first file         keepFrom             tail        nextBasePosition
 *      v                   v                  v                v
 *      | not mapped here   | mapped                            |
 * </pre>
 * The syncer thread adds and unmaps segments, the writer publishes which ones it no longer needs, and any thread may
 * read the positions.
 */
final class Segments implements AutoCloseable
{
    /** An immutable list of the shared mappings. The syncer publishes a new one for each change. */
    @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
    private record Shared(long fromNumber, Segment... mapped)
    {
    }

    /** Value of {@link #filledLimit} if all segments have their disk blocks. */
    static final long ALL_FILLED = Long.MAX_VALUE;

    private final int shift;
    private volatile long firstNumber;
    private final Watermark neededFrom = new Watermark();
    private final Watermark keptFrom = new Watermark();
    private final Watermark filledLimit = new Watermark();
    private volatile Shared shared;

    /** The number of private mappings of each segment, by segment number. Guarded by this. */
    private final Map<Long, Integer> mappings = new HashMap<>();

    /** Whether the writer is waiting for a new segment. */
    private volatile boolean isNextMissed;

    /** The most recent file that was shorter than a full segment when the writer began to use it; null if none was. */
    private volatile GrowingSegment growing;

    /** Whether the writer wants to close its segment early, and to continue in a short file, the successor. */
    private volatile boolean isSuccessorWanted;

    /** The successor that the syncer has created and the writer has not yet moved to; otherwise null. */
    private volatile GrowingSegment successor;

    /** Files before this position may be short, and are not recycled. */
    private volatile long shortBefore;

    /** The writer wants all data before this position erased from the disk; -1 before the first request. */
    private volatile long erasedBefore = -1;
    private Runnable onNeeded = () ->
    {
        // A syncer with a dedicated thread polls for work, and needs no wake-up.
    };

    Segments(final long firstPosition, final int segmentLength)
    {
        this.shift = Integer.numberOfTrailingZeros(segmentLength);
        this.firstNumber = firstPosition >> shift;
        this.shared = new Shared(firstNumber);
        filledLimit.setRelease(ALL_FILLED);
    }

    // The following methods are called at startup, before there are other threads.

    /** Adds an existing file without mapping it. */
    void found(final String name)
    {
        checkNext(name);
        shared = new Shared(shared.fromNumber + 1, shared.mapped);
    }

    /** Forgets the last file, which was deleted before any was mapped. */
    void forgetLast()
    {
        shared = new Shared(shared.fromNumber - 1);
    }

    /** Notes that a segment was closed early, so files before this position may be shorter than a full segment. */
    void onClosedEarly(final long nextBasePosition)
    {
        shortBefore = Math.max(shortBefore, nextBasePosition);
    }

    /** Maps the segment in which the writer will continue, and all later ones. */
    void share(final long position, final SegmentView.Opener opener)
    {
        final long limit = nextBasePosition();
        close();
        shared = new Shared(position >> shift);
        while (nextBasePosition() < limit)
        {
            add(opener.open(SegmentDescriptor.nameOf(nextBasePosition())));
        }
    }

    void onNeeded(final Runnable wake)
    {
        onNeeded = wake;
    }

    void growing(final GrowingSegment newGrowing)
    {
        growing = newGrowing;
    }

    // The following methods are called by the syncer thread.

    void add(final Segment segment)
    {
        checkNext(segment.name);
        final Shared old = shared;
        final Segment[] grown = Arrays.copyOf(old.mapped, old.mapped.length + 1);
        grown[old.mapped.length] = segment;
        isNextMissed = false;
        shared = new Shared(old.fromNumber, grown);
    }

    /**
     * Sets the position from which the file may lack disk blocks (see {@link FirstSegment}). After startup, this
     * position decreases only when the writer moves to a successor.
     */
    void filledLimit(final long newFilledLimit)
    {
        filledLimit.setRelease(newFilledLimit);
    }

    /**
     * Unmaps the segments that the writer has released and that lie before {@code neededFrom}, the first position that
     * the syncer needs. Returns the position of the first segment that is still mapped.
     */
    long unmapPassed(final long neededFrom)
    {
        final Shared old = shared;
        final long fromNumber = Math.min(keptFrom.getAcquire(), neededFrom) >> shift;
        if (fromNumber > old.fromNumber)
        {
            final int passed = (int)(fromNumber - old.fromNumber);
            shared = new Shared(fromNumber, Arrays.copyOfRange(old.mapped, passed, old.mapped.length));
            CloseHelper.closeAll(Arrays.copyOf(old.mapped, passed));
        }
        return sharedFrom();
    }

    /**
     * Removes the first segment, which must be truncated, and returns true if no thread has it mapped. The caller may
     * then delete the file in either case, but may recycle it only if the result is true.
     */
    synchronized boolean removeFirst()
    {
        final boolean isMapped = mappings.containsKey(firstNumber);
        firstNumber++;
        return !isMapped;
    }

    void offer(final GrowingSegment newSuccessor)
    {
        onClosedEarly(newSuccessor.basePosition);
        successor = newSuccessor;
    }

    boolean isSuccessorWanted()
    {
        return isSuccessorWanted;
    }

    /** Whether a truncated file has the full length that recycling needs. */
    boolean isFullLength(final long basePosition)
    {
        return basePosition >= shortBefore;
    }

    long erasedBefore()
    {
        return erasedBefore;
    }

    /** Records before this position are truncated. */
    long neededFrom()
    {
        return neededFrom.getAcquire();
    }

    /** Position of the first segment with a shared mapping. */
    long sharedFrom()
    {
        return shared.fromNumber << shift;
    }

    // The following methods are called by the writer thread.

    /** Publishes that the writer no longer uses shared mappings below this position, which never decreases. */
    void keepFrom(final long position)
    {
        keptFrom.setRelease(position);
    }

    /** Publishes that the segments before this position are truncated. The position never decreases. */
    void truncate(final long position)
    {
        neededFrom.setRelease(position);
    }

    /** Asks the syncer to delete the files of the truncated segments before a position, instead of recycling them. */
    void erase(final long position)
    {
        // Release the writer's shared mappings of these files, or the newest one would stay mapped until a rollover.
        keepFrom(Math.max(keptFrom.getPlain(), position));
        erasedBefore = position;
        wakeSyncer();
    }

    /** Tries to extend the growing file on this thread, so that {@link #filledLimit} reaches a position. */
    boolean grow(final long neededLimit)
    {
        return growing != null && growing.grow(neededLimit);
    }

    void wantSuccessor()
    {
        isSuccessorWanted = true;
        wakeSyncer();
    }

    /** Moves the writer to the successor and clears {@link #successor}, so the syncer can fill and add files again. */
    void takeSuccessor()
    {
        successor.begin();
        isSuccessorWanted = false;
        successor = null;
    }

    /** Signals that the writer cannot continue without the next segment. */
    void onNextMissed()
    {
        if (!isNextMissed)
        {
            isNextMissed = true;
            wakeSyncer();
        }
    }

    void wakeSyncer()
    {
        onNeeded.run();
    }

    boolean isNextMissed()
    {
        return isNextMissed;
    }

    /** The shared mapping that contains a position, for the writer and the syncer; null if there is none. */
    Segment at(final long position)
    {
        final Shared now = shared;
        final long i = (position >> shift) - now.fromNumber;
        return i >= 0 && i < now.mapped.length ? now.mapped[(int)i] : null;
    }

    // The following methods may be called by any thread.

    GrowingSegment growing()
    {
        return growing;
    }

    GrowingSegment successor()
    {
        return successor;
    }

    /** Whether the writer extends the last file itself when it needs space. */
    boolean isGrownByWriter()
    {
        return growing != null && growing.isWritersTurn();
    }

    /** Returns an opener that maps each segment with its full length, even if its file is still growing. */
    SegmentView.Opener opener(final Storage storage)
    {
        return name -> growing != null && growing.name.equals(name) ?
            new Segment(name, storage.openGrowing(name, segmentLength())) : Segment.open(storage, name);
    }

    /**
     * Registers a private mapping, which keeps the file from being recycled until {@link #unmapped}. Returns false if
     * the segment has been removed.
     */
    synchronized boolean map(final long position)
    {
        final long number = position >> shift;
        if (number < firstNumber)
        {
            return false;
        }
        mappings.merge(number, 1, Integer::sum);
        return true;
    }

    synchronized void unmapped(final long position)
    {
        mappings.computeIfPresent(position >> shift, (number, count) -> count == 1 ? null : count - 1);
    }

    boolean contains(final long position)
    {
        return position >= firstPosition() && position < nextBasePosition();
    }

    /**
     * Returns the position where the zero-filled part ends, which appends must not pass. It is {@link #ALL_FILLED}
     * unless the last file is still being filled or is growing.
     */
    long filledLimit()
    {
        return filledLimit.getAcquire();
    }

    long firstPosition()
    {
        return firstNumber << shift;
    }

    long nextBasePosition()
    {
        final Shared now = shared;
        return now.fromNumber + now.mapped.length << shift;
    }

    int segmentLength()
    {
        return 1 << shift;
    }

    long count()
    {
        return (nextBasePosition() >> shift) - firstNumber;
    }

    /**
     * Returns where the record after {@code end} starts. The record starts in the next segment if the rest of the
     * current one is too short for a record header.
     */
    long nextRecordPosition(final long end)
    {
        if (!contains(end))
        {
            return end;
        }
        final long base = end >> shift << shift;
        final long limit = base + segmentLength();
        final long inNext = limit + SegmentDescriptor.HEADER_LENGTH;
        return limit - end < RecordDescriptor.HEADER_LENGTH && contains(limit) ?
            inNext : Math.max(end, base + SegmentDescriptor.HEADER_LENGTH);
    }

    @Override
    public void close()
    {
        final Shared old = shared;
        shared = new Shared(old.fromNumber + old.mapped.length);
        CloseHelper.closeAll(old.mapped);
    }

    private void checkNext(final String name)
    {
        if (SegmentDescriptor.basePositionOf(name) != nextBasePosition())
        {
            throw new StorageFault(name, "does not continue the segments before it: the file for position " +
                nextBasePosition() + " is missing. Put it back, or replace the member.").asDamage();
        }
    }
}
