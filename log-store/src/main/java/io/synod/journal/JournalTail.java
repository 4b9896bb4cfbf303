// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

/**
 * Tracks where the next record goes, and rolls over to the next segment once that is ready. Until it is, the end of the
 * current segment is reserved for promises and marks (records that have only a ballot or a slot), so that a member with
 * a full disk can still vote.
 */
final class JournalTail
{
    /** The reserve at the end of a segment: enough for 27 promise records and 9 snapshot records. */
    static final int RESERVE_LENGTH = 4096;

    /**
     * Promises leave a quarter of the reserve free, because a full log cannot be truncated without a snapshot record.
     */
    private static final int SNAPSHOT_PART = 4;

    final Paddings paddings = new Paddings();
    private final SegmentView segments;
    private final Segments files;
    private final RecordBuffer recordBuffer;
    private final RecordEncoder encoder;
    private final Watermark tail;
    private final Watermark durable;
    private final int reserveLength;
    private Segment segment;
    private long position;

    /**
     * Whether to close the segment at the first opportunity. If {@code isShortNext} is set, the writer then continues
     * in a short file that grows on demand, the successor.
     */
    private boolean isClosing;
    private boolean isShortNext;
    private long skippedBytes;

    JournalTail(
        final SegmentView segments,
        final Segments files,
        final RecordBuffer recordBuffer,
        final RecordEncoder encoder,
        final Watermark tail,
        final Watermark durable)
    {
        this.segments = segments;
        this.files = files;
        this.recordBuffer = recordBuffer;
        this.encoder = encoder;
        this.tail = tail;
        this.durable = durable;
        this.position = tail.getPlain();
        // If the last segment is full to its last byte and the next one is not ready, no segment contains the position.
        this.segment = segments.at(position) != null ? segments.at(position) : segments.at(position - 1);
        this.reserveLength = reserveLength(segment.length);
    }

    /** Returns the length of the longest body that fits into an empty segment without using the reserve. */
    static int maxBodyLength(final int segmentLength)
    {
        return segmentLength - SegmentDescriptor.HEADER_LENGTH - RecordDescriptor.HEADER_LENGTH -
            reserveLength(segmentLength);
    }

    private static int reserveLength(final int segmentLength)
    {
        return Math.min(RESERVE_LENGTH, segmentLength >> 3);
    }

    /**
     * Returns whether {@link #ensureSpaceForEntry} would find space, without rolling over. If the next segment is
     * missing, this requests it. The record must fit into an empty segment.
     */
    boolean prepareSpaceForEntry(final int recordLength)
    {
        if (files.isGrownByWriter() || canClose())
        {
            return true;
        }
        final int needed = recordLength + reserveLength;
        if (position + needed > files.filledLimit())
        {
            return false;
        }
        if (needed <= segment.limit() - position || segments.at(segment.limit()) != null)
        {
            return true;
        }
        files.onNextMissed();
        return false;
    }

    /** Returns whether an entry's record fits without using the reserve, after rolling over if necessary. */
    boolean ensureSpaceForEntry(final int recordLength)
    {
        return ensureSpace(recordLength, reserveLength);
    }

    boolean ensureSpaceForPromise(final int recordLength)
    {
        return ensureSpace(recordLength, reserveLength / SNAPSHOT_PART);
    }

    /** Returns whether another mark would use the reserve. */
    boolean isNearlyFull()
    {
        final long limit = Math.min(files.filledLimit(), segment.limit());
        final boolean isInReserve = position + RecordDescriptor.HEADER_LENGTH + reserveLength > limit;
        return isInReserve && segments.at(segment.limit()) == null && !files.isGrownByWriter();
    }

    boolean ensureSpaceForMark(final int recordLength)
    {
        return ensureSpace(recordLength, 0);
    }

    /** Requests a new segment as soon as one is ready, even though the current one has space. */
    void closeEarly(final boolean isSmall)
    {
        if (isClosing)
        {
            return;
        }
        isClosing = true;
        isShortNext = isSmall;
        if (isSmall)
        {
            files.wantSuccessor();
        }
        else if (!canClose())
        {
            files.onNextMissed();
        }
    }

    /** Whether the next record will close the segment early. */
    boolean canClose()
    {
        if (!isClosing)
        {
            return false;
        }
        final GrowingSegment successor = files.successor();
        return isShortNext ? successor != null && files.contains(successor.basePosition) :
            files.contains(segment.limit());
    }

    /** The bytes left unused in segments that were closed early, since the journal was opened. */
    long skippedBytes()
    {
        return skippedBytes;
    }

    Segment segment()
    {
        return segment;
    }

    long position()
    {
        return position;
    }

    /** Writes a record at the tail, including the open body if its kind has a body. Returns the new tail. */
    long commit(final byte kind, final int length)
    {
        // Padding covers the rest of the segment, but only its header is written: the rest is zero already.
        final int written = kind == RecordDescriptor.PADDING ? RecordDescriptor.HEADER_LENGTH : length;
        recordBuffer.end(segment, position, encoder.durable(durable.getAcquire()).complete(position, kind, length),
            written);
        position += RecordDescriptor.alignedLength(length);
        // Do not publish a padding's range, which may extend beyond a short file and so must never be copied.
        if (kind != RecordDescriptor.PADDING)
        {
            tail.setRelease(position);
        }
        return position;
    }

    /** Closes the segment early. Returns false if the next file is not ready, or the padding does not fit on disk. */
    private boolean tryClose()
    {
        if (!canClose() || position + RecordDescriptor.HEADER_LENGTH > files.filledLimit() &&
            !files.growing().extendFor(position, RecordDescriptor.HEADER_LENGTH))
        {
            return false;
        }
        final long from = position;
        // Full-length files that were preallocated before the successor stay empty.
        final long basePosition = isShortNext ? files.successor().basePosition : segment.limit();
        while (segment.basePosition < basePosition)
        {
            roll(segments.at(segment.limit()));
        }
        if (isShortNext)
        {
            files.takeSuccessor();
        }
        isClosing = false;
        skippedBytes += position - from;
        return true;
    }

    private boolean ensureSpace(final int recordLength, final int reserve)
    {
        if (isClosing)
        {
            tryClose();
        }
        final long neededLimit = position + recordLength + reserve;
        if (neededLimit > files.filledLimit() && !files.grow(neededLimit))
        {
            // The first segment is still being filled.
            return false;
        }
        final long left = segment.limit() - position;
        if (recordLength + reserve <= left)
        {
            return true;
        }
        final Segment next = segments.at(segment.limit());
        if (next == null)
        {
            files.onNextMissed();
            return false;
        }
        if (canClose())
        {
            // The syncer has just added the next file, which may be a short successor.
            return tryClose() && ensureSpace(recordLength, reserve);
        }
        if (recordLength <= left)
        {
            // No reserve is needed here, because promises fit into the next segment.
            return true;
        }
        if (recordLength + reserve > next.length - SegmentDescriptor.HEADER_LENGTH)
        {
            // The entry comes from a member with longer segments, and would use the next segment's reserve.
            return false;
        }
        roll(next);
        return true;
    }

    private void roll(final Segment next)
    {
        final long left = segment.limit() - position;
        if (left >= RecordDescriptor.HEADER_LENGTH)
        {
            paddings.add(position, left);
            encoder.mark(0, 0).body(position);
            commit(RecordDescriptor.PADDING, (int)left);
        }
        segment.endWriting();
        segment = next;
        segments.onRollOver(next.basePosition);
        position = next.firstRecord();
        tail.setRelease(position);
    }
}
