// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

/**
 * Tracks where the writer appends the next record, and rolls over to the next segment. Until the next segment has been
 * preallocated, the end of the current segment is a reserve that entries may not use. The reserve is for promises and
 * marks (records that have only a ballot or a slot), so that a member with a full disk can still vote. Most entries
 * also leave the space before it, the change reserve, so that the membership can still change, and decided marks can
 * still be written.
 */
final class JournalTail
{
    /** The reserve at the end of a segment: enough for 27 promise records and 9 snapshot records. */
    static final int RESERVE_LENGTH = 4096;

    /**
     * Promise records may not use the last {@code 1 / SNAPSHOT_PART} of the reserve. That part is for snapshot records,
     * because a member with a full disk needs one to truncate its log.
     */
    private static final int SNAPSHOT_PART = 4;

    /** The change reserve is enough for about ten moves of a replica, and at most a quarter of a growing file. */
    private static final int CHANGE_RESERVE_LENGTH = 16 << 10;
    private static final int CHANGE_RESERVE_PART = 4;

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

    /** Whether the current segment is to be closed at the first opportunity. */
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
        final int needed = recordLength + reserveLength + changeReserve(recordLength);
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

    /** Returns whether an entry's record fits without using either reserve, after rolling over if necessary. */
    boolean ensureSpaceForEntry(final int recordLength)
    {
        return ensureSpace(recordLength, reserveLength + changeReserve(recordLength));
    }

    /** Like {@link #ensureSpaceForEntry}, but may use the change reserve. */
    boolean ensureSpaceForChange(final int recordLength)
    {
        return ensureSpace(recordLength, reserveLength);
    }

    /** The longest entries leave less, because they must fit into an empty segment. Tiny segments have no reserve. */
    private int changeReserve(final int recordLength)
    {
        if (segment.length < CHANGE_RESERVE_PART * CHANGE_RESERVE_LENGTH)
        {
            return 0;
        }
        final long filePart = (files.filledLimit() - segment.basePosition) / CHANGE_RESERVE_PART;
        final int spare = segment.length - SegmentDescriptor.HEADER_LENGTH - reserveLength - recordLength;
        return (int)Math.max(0, Math.min(Math.min(CHANGE_RESERVE_LENGTH, filePart), spare));
    }

    boolean ensureSpaceForPromise(final int recordLength)
    {
        return ensureSpace(recordLength, reserveLength / SNAPSHOT_PART);
    }

    /** Returns whether even a record without a body would use the reserve for promises. */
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

    /**
     * Makes the writer move to the next segment as soon as that is ready, even though the current one has space. If
     * {@code isSmall}, the next segment is a successor: a short file that grows on demand.
     */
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

    /** Writes a record at the tail, and returns the new tail. The body, if any, is already in the record buffer. */
    long commit(final byte kind, final int length)
    {
        // Padding covers the rest of the segment, but only its header is written: the rest is zero already.
        final int written = kind == RecordDescriptor.PADDING ? RecordDescriptor.HEADER_LENGTH : length;
        recordBuffer.end(segment, position, encoder.durable(durable.getAcquire()).complete(position, kind, length),
            written);
        position += RecordDescriptor.alignedLength(length);
        // Do not publish the tail after padding, because the syncer may copy the bytes up to the published tail to the
        // write-ahead file. It must not copy padding, which may extend beyond the end of a short file.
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
        // Pad and skip any full-length files that were preallocated before the short successor file.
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
            // The file is not zero-filled that far yet.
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
            // The syncer has just added the next file. Move to it with tryClose, because it may be a short file.
            return tryClose() && ensureSpace(recordLength, reserve);
        }
        if (recordLength <= left)
        {
            // No reserve is needed here, because promises fit into the next segment.
            return true;
        }
        if (recordLength + reserve > next.length - SegmentDescriptor.HEADER_LENGTH)
        {
            // An entry from a member with longer segments is so long that it would use the next segment's reserve.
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
