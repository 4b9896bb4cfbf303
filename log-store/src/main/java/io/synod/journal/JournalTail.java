// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

/**
 * The place of the next record. Goes on to the next segment if one is ready. If none is, the last bytes of the segment
 * are reserved for promises and marks, so that a member whose disk is full can still take part in elections.
 */
final class JournalTail
{
    /** Room for 27 promises, and for 9 marks of snapshots. */
    static final int RESERVE_LENGTH = 4096;

    /** Promises leave this part of the reserve: without a snapshot a full log can never be truncated. */
    private static final int SNAPSHOT_PART = 4;

    final Paddings paddings = new Paddings();
    private final SegmentView segments;
    private final Runnable onNextMissed;
    private final RecordDraft draft;
    private final RecordEncoder encoder;
    private final Watermark tail;
    private final Watermark durable;
    private final int reserveLength;
    private Segment segment;
    private long position;

    /** Whether the segment is closed at the first opportunity, and whether a short file follows it then. */
    private boolean isClosing;
    private boolean isShortNext;
    private long skippedBytes;

    JournalTail(
        final SegmentView segments,
        final Runnable onNextMissed,
        final RecordDraft draft,
        final RecordEncoder encoder,
        final Watermark tail,
        final Watermark durable)
    {
        this.segments = segments;
        this.onNextMissed = onNextMissed;
        this.draft = draft;
        this.encoder = encoder;
        this.tail = tail;
        this.durable = durable;
        this.position = tail.getPlain();
        // If the last segment is full to its last byte and the next one is not ready, no segment contains the position.
        this.segment = segments.at(position) != null ? segments.at(position) : segments.at(position - 1);
        this.reserveLength = reserveLength(segment.length);
    }

    /** Bytes of the longest body that fits into an empty segment beside the room reserved for promises. */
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
     * As {@link #makeRoomForEntry}, but does not go on to the next segment. For a record that fits into an empty one.
     */
    boolean prepareRoomForEntry(final int recordLength)
    {
        if (segments.isGrownByWriter() || canClose())
        {
            return true;
        }
        final int needed = recordLength + reserveLength;
        if (position + needed > segments.filledLimit())
        {
            return false;
        }
        if (needed <= segment.limit() - position || segments.at(segment.limit()) != null)
        {
            return true;
        }
        onNextMissed.run();
        return false;
    }

    /** Whether the record of an entry fits, in this segment or the next, beside the room reserved for promises. */
    boolean makeRoomForEntry(final int recordLength)
    {
        return makeRoom(recordLength, reserveLength);
    }

    boolean makeRoomForPromise(final int recordLength)
    {
        return makeRoom(recordLength, reserveLength / SNAPSHOT_PART);
    }

    /** Whether another mark would take room from the reserve. */
    boolean isNearlyFull()
    {
        final long limit = Math.min(segments.filledLimit(), segment.limit());
        final boolean isInReserve = position + RecordDescriptor.HEADER_LENGTH + reserveLength > limit;
        return isInReserve && segments.at(segment.limit()) == null && !segments.isGrownByWriter();
    }

    boolean makeRoomForMark(final int recordLength)
    {
        return makeRoom(recordLength, 0);
    }

    /** Has the next record, or a later one, begin a new segment although this one has room. */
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
            segments.files().wantSuccessor();
        }
        else if (!canClose())
        {
            onNextMissed.run();
        }
    }

    /** Whether the next record will close the segment early. */
    boolean canClose()
    {
        if (!isClosing)
        {
            return false;
        }
        final GrowingSegment successor = segments.files().successor();
        return isShortNext ? successor != null && segments.files().contains(successor.basePosition) :
            segments.files().contains(segment.limit());
    }

    /** The bytes of the segments that were left unused by closing them early, since the journal was opened. */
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

    /** Completes the record at the tail, with the body that is open in the draft if its kind has one. */
    long commit(final byte kind, final int length)
    {
        // Padding covers the rest of the segment, but only its header is written: the rest is zero already.
        final int written = kind == RecordDescriptor.PADDING ? RecordDescriptor.HEADER_LENGTH : length;
        draft.end(segment, position, encoder.durable(durable.getAcquire()).complete(position, kind, length), written);
        position += RecordDescriptor.alignedLength(length);
        // Nobody may copy the range of a padding, which can extend beyond the end of a short file.
        if (kind != RecordDescriptor.PADDING)
        {
            tail.setRelease(position);
        }
        return position;
    }

    /** Returns false if the next file is not ready, or if a full disk has no block for the padding. */
    private boolean tryClose()
    {
        final Segments files = segments.files();
        if (!canClose() || position + RecordDescriptor.HEADER_LENGTH > files.filledLimit() &&
            !files.growing().extendFor(position, RecordDescriptor.HEADER_LENGTH))
        {
            return false;
        }
        final long from = position;
        // Files of full length that were prepared before the successor stay empty.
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

    private boolean makeRoom(final int recordLength, final int reserve)
    {
        if (isClosing)
        {
            tryClose();
        }
        final long neededLimit = position + recordLength + reserve;
        if (neededLimit > segments.filledLimit() && !segments.grow(neededLimit))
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
            onNextMissed.run();
            return false;
        }
        if (canClose())
        {
            // The next file has appeared just now, and may be short.
            return tryClose() && makeRoom(recordLength, reserve);
        }
        if (recordLength <= left)
        {
            // No bytes need be reserved here: promises fit into the next segment.
            return true;
        }
        if (recordLength + reserve > next.length - SegmentDescriptor.HEADER_LENGTH)
        {
            // The entry comes from a member with longer segments, and would use the room reserved in the next segment.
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
        segments.moveOn(next.basePosition);
        position = next.firstRecord();
        tail.setRelease(position);
    }
}
