// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import org.agrona.collections.Hashing;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Creates segments ahead of use, so that the writer never waits for the file system. The next segment is ready when the
 * writer has filled half of the last one; if records are not forced, there is one more. Each time the writer comes near
 * the end of the last segment too early, the number of segments ahead is doubled, because a busy file system can delay
 * the creation of files for seconds. A file is filled in small steps, at most twice as fast as the writer appends: all
 * members reach the end of a segment at the same time, and filling whole files at once would slow down their real work.
 * If the disk is full, the segment is tried again later. Runs on the syncer's thread.
 */
final class SegmentMaker implements AutoCloseable
{
    /**
     * Linux caches a file in pieces of the size in which it was first written, and a reader has one page fault for
     * each. Pieces of 2 MiB, the size of a huge page, would be too large: one such write can block a processor for 14
     * ms.
     */
    static final int PIECE_LENGTH = 64 << 10;

    private static final int STEP_LENGTH = 1 << 20;
    /** Segments ahead if records are not forced: the writer may then fill one faster than the next gets its name. */
    private static final int WRITTEN_AHEAD = 2;
    private static final int MAX_AHEAD = 8;
    /** How much faster than the writer a file is filled. */
    private static final int MAX_SPEED_RATIO = 2;

    /** The next segment is late if less than a quarter of the last one is left for the writer. */
    private static final int LATE_PART = 4;

    private static final long RETRY_NS = 100_000_000L;

    /** Greatest random factor of the retry time, so that members on the same full disk try again at different times. */
    private static final int RETRY_SPREAD = 16;

    private final Storage storage;
    private final FirstSegment first;
    private final Segments segments;
    private final SegmentRemover remover;
    private final Incarnation incarnation;
    private final int segmentLength;
    private final boolean isForced;
    private Storage.NewFile making;
    private long filled;
    private boolean isResting;
    private boolean isWhole;
    private long retryNs = Long.MIN_VALUE;
    private volatile boolean isOutOfRoom;
    private volatile long leftBytes;
    private long attempts;
    private int waits = 1;
    private int ahead;
    private boolean isLate;
    private boolean isRefused;
    private boolean isRecycling;
    private long successorRetryNs = Long.MIN_VALUE;
    private int erasures;

    SegmentMaker(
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
        ahead = leastAhead();
    }

    private int leastAhead()
    {
        return isForced ? 1 : WRITTEN_AHEAD;
    }

    /** Removes truncated segments, and does one step if too few new ones are ready. Returns 0 if it did nothing. */
    int work(final long tailPosition, final long nowNs)
    {
        final int removed = remover.work() + erase();
        // The files that were removed are room for a new one.
        if (removed > 0)
        {
            retryNs = Long.MIN_VALUE;
        }
        if (segments.successor() != null)
        {
            return removed;
        }
        return removed + (makeSuccessor(nowNs) ? 1 : make(tailPosition, nowNs));
    }

    /** A recycled file has old records until it is filled, and so may one that an earlier process has left. */
    private int erase()
    {
        if (!remover.erase())
        {
            return 0;
        }
        if (isRecycling || making == null && !isWhole)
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
        making = null;
        isWhole = false;
        isRecycling = false;
        if (storage.list().contains(SegmentDescriptor.NEW_NAME))
        {
            storage.delete(SegmentDescriptor.NEW_NAME);
        }
    }

    /** How often the remains of truncated segments were deleted at the writer's request. */
    int erasures()
    {
        return erasures;
    }

    /** A file of full length that lacks blocks is filled first, because a startup fills only the last one. */
    private boolean makeSuccessor(final long nowNs)
    {
        if (!segments.isSuccessorWanted() || nowNs < successorRetryNs ||
            !first.isFilled() && segments.growing() == null)
        {
            return false;
        }
        discardUnfinished();
        if (!storage.makeRoomToTruncate(GrowingSegment.firstLength(segmentLength)) || !first.makeSuccessor(incarnation))
        {
            successorRetryNs = nowNs + RETRY_NS * RETRY_SPREAD;
            return false;
        }
        isOutOfRoom = false;
        isLate = false;
        ahead = leastAhead();
        return true;
    }

    private int make(final long tailPosition, final long nowNs)
    {
        final long room = segments.nextBasePosition() - tailPosition;
        final boolean isWanted = isWanted(room);
        isLate |= room < segmentLength / LATE_PART;
        isOutOfRoom &= isWanted;
        if (!isWanted || isOutOfRoom && nowNs < retryNs || skipStep(room))
        {
            return 0;
        }
        isOutOfRoom = !(first.isFilled() ? step() : backOffUnless(first.fill(tailPosition)));
        isRefused |= isOutOfRoom;
        // On a full disk, files that are not needed yet are in the way.
        if (isOutOfRoom)
        {
            ahead = leastAhead();
        }
        retryNs = nowNs + RETRY_NS * waits;
        waits = 1;
        return 1;
    }

    /** A small journal waits half a segment longer, and then fills the file without rests, which keep it open. */
    private boolean isWanted(final long room)
    {
        if (!first.isFilled())
        {
            return !segments.isGrownByWriter();
        }
        return room <= (long)ahead * segmentLength - (storage.isSmall() ? segmentLength / 2 : 0);
    }

    /** Once it is ahead of the writer, it lets a step pass: a thread that wakes up for each piece costs too much. */
    private boolean skipStep(final long room)
    {
        final long lead = filled - MAX_SPEED_RATIO * ((long)ahead * segmentLength - room);
        isResting = lead > (isResting ? 0 : STEP_LENGTH);
        final boolean isUnfinished = making != null && filled < segmentLength;
        // A long entry may need the next segment even while the last one is nearly empty.
        final boolean isNeeded = room < segmentLength / LATE_PART || segments.isNextMissed();
        return isUnfinished && isResting && !isNeeded && !storage.isSmall();
    }

    /** Leaves this many bytes of the disk free when it makes new files. */
    void leave(final long bytes)
    {
        leftBytes = bytes;
    }

    boolean isOutOfRoom()
    {
        return isOutOfRoom;
    }

    String refusal()
    {
        return storage.refusal();
    }

    /** Removes a segment that is not finished. */
    @Override
    public void close()
    {
        if (making != null)
        {
            making.abandon();
        }
    }

    /** Returns false if the disk is full. */
    private boolean step()
    {
        if (isWhole)
        {
            // It is completely filled, but renaming it failed the last time.
            return add();
        }
        if (making == null)
        {
            making = newFile();
            if (making == null)
            {
                return false;
            }
            filled = 0;
            if (!isForced)
            {
                filled = PIECE_LENGTH;
                return backOffUnless(making.begin(header()));
            }
        }
        if (!making.isFilled())
        {
            return fill();
        }
        finish();
        return add();
    }

    /**
     * A file of a truncated segment if there is one: overwriting it with zeros needs neither new disk blocks nor new
     * memory. Null if there is no room for a new one.
     */
    private Storage.NewFile newFile()
    {
        final String spare = remover.takeSpare();
        isRecycling = spare != null && storage.rename(spare, SegmentDescriptor.NEW_NAME);
        if (isRecycling)
        {
            return storage.reuse(SegmentDescriptor.NEW_NAME, segmentLength, PIECE_LENGTH);
        }
        return storage.hasRoomFor(segmentLength + leftBytes) ?
            storage.create(SegmentDescriptor.NEW_NAME, segmentLength, PIECE_LENGTH) : null;
    }

    private boolean fill()
    {
        final int length = isForced ? STEP_LENGTH : PIECE_LENGTH;
        filled += length;
        return backOffUnless(making.fill(length));
    }

    private boolean backOffUnless(final boolean hasRoom)
    {
        if (!hasRoom)
        {
            // There seemed to be enough room, but other files have taken it.
            making = null;
            attempts++;
            waits = 1 + Math.floorMod(Hashing.hash(incarnation.digest() + attempts), RETRY_SPREAD);
        }
        return hasRoom;
    }

    private void finish()
    {
        if (isForced)
        {
            making.write(0, header());
        }
        making.finish();
        making = null;
        isWhole = true;
        isRecycling = false;
    }

    private UnsafeBuffer header()
    {
        return SegmentDescriptor.header(segments.nextBasePosition(), segmentLength, incarnation);
    }

    private boolean add()
    {
        final String name = SegmentDescriptor.nameOf(segments.nextBasePosition());
        if (!storage.rename(SegmentDescriptor.NEW_NAME, name))
        {
            return false;
        }
        isWhole = false;
        if (isForced)
        {
            // The name must be durable before the member vouches for a record in the file, or a crash may remove it.
            storage.forceDirectory();
        }
        segments.add(Segment.open(storage, name));
        if (isLate && !isRefused)
        {
            // The segment came late because the disk was slow, not because it was full.
            ahead = Math.min(MAX_AHEAD, 2 * ahead);
        }
        isLate = false;
        isRefused = false;
        return true;
    }
}
