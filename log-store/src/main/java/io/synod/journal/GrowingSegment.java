// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import org.agrona.BitUtil;

/**
 * Grows the last file of a {@linkplain Storage#isSmall small} journal (one of many in a process) up to the full segment
 * length. The file is either the first segment, or the successor (next file) of a segment that was closed early. The
 * writer thread doubles the file when a record needs the space. This needs no fsync, because the new length does not
 * have to be durable before the records are.
 * <p>
 * The syncer thread (which runs the fsyncs) takes over in two cases. It does the last doubling, to the full length,
 * because writing that many zeros would block the writer too long. It also retries an extension that failed on a full
 * disk. Only one of the two threads extends the file at a time.
 */
final class GrowingSegment
{
    private static final int FIRST_LENGTH = 16 << 10;
    private static final int FIRST_PART = 8;
    private static final int WRITERS_TURN = 0;

    final String name;
    final long basePosition;
    private final Storage storage;
    private final Segments segments;
    private final int initialLength;

    /** The length to which the syncer extends the file, or {@link #WRITERS_TURN} while the writer extends it. */
    private volatile int wantedLength;

    GrowingSegment(final Storage storage, final Segments segments, final long basePosition, final int fileLength)
    {
        this.storage = storage;
        this.segments = segments;
        this.basePosition = basePosition;
        this.name = SegmentDescriptor.nameOf(basePosition);
        this.initialLength = fileLength;
    }

    /** Makes this the file that the writer appends to. */
    void begin()
    {
        passTurn(initialLength);
        segments.growing(this);
        segments.filledLimit(basePosition + initialLength);
    }

    /**
     * Fills the {@link Holes} after the tail at startup; that part must contain only zeros. If the disk is full, the
     * writer may not use that part until the syncer has filled it.
     */
    void refill(final long tailPosition)
    {
        final int offset = (int)(tailPosition - basePosition);
        final int length = initialLength - offset;
        // Asking for space releases the catalog's reserve, if this is the catalog's journal.
        if (length > 0 && !fill(offset, length) && !(storage.hasSpaceFor(length) && fill(offset, length)))
        {
            wantedLength = initialLength;
            segments.filledLimit(tailPosition);
        }
    }

    private boolean fill(final int offset, final int length)
    {
        return storage.fill(name, offset, length, SegmentAllocator.PIECE_LENGTH);
    }

    /**
     * Extends the file to fit the padding record that closes it. The writer may do this at any time once the successor
     * exists, because the syncer then leaves this file alone.
     */
    boolean extendFor(final long position, final int length)
    {
        return storage.freeSpaceToTruncate(length) && fill((int)(position - basePosition), length);
    }

    static int firstLength(final int segmentLength)
    {
        return Math.min(FIRST_LENGTH, segmentLength / FIRST_PART);
    }

    boolean isWritersTurn()
    {
        return wantedLength == WRITERS_TURN;
    }

    /** Extends the file to at least this position. Returns false if the writer has to wait for the syncer. */
    boolean grow(final long neededLimit)
    {
        if (!isWritersTurn())
        {
            return false;
        }
        final int from = (int)(segments.filledLimit() - basePosition);
        final int needed = (int)Math.min(segments.segmentLength(), neededLimit - basePosition);
        final int length = BitUtil.findNextPositivePowerOfTwo(needed);
        if (length == segments.segmentLength() || !fill(from, length - from))
        {
            wantedLength = length;
            segments.wakeSyncer();
            return false;
        }
        segments.filledLimit(basePosition + length);
        passTurn(length);
        return true;
    }

    /** Returns the position up to which the syncer fills the file when it has taken over. */
    long wantedLimit()
    {
        return basePosition + wantedLength;
    }

    /**
     * Called after the syncer has filled the file up to {@code limit}. If that completes the requested extension,
     * chooses the thread for the next one.
     */
    void onFilled(final long limit)
    {
        if (limit == wantedLimit())
        {
            passTurn(wantedLength);
        }
    }

    private void passTurn(final int fileLength)
    {
        wantedLength = fileLength < segments.segmentLength() / 2 ? WRITERS_TURN : segments.segmentLength();
    }
}
