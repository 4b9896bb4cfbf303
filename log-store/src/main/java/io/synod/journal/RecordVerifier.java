// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.protocol.Entry;
import io.synod.protocol.EntryChecksum;

import static io.synod.journal.RecordDescriptor.HEADER_LENGTH;

/**
 * Reads entries from records that may be damaged anywhere, and verifies their checksums. It relies on no length or
 * position in a header until it has checked it. Not thread-safe.
 */
final class RecordVerifier
{
    /** A body up to this length is verified at every read, which costs little more than reading the clock. */
    static final int SHORT_LENGTH = 1024;

    private final SegmentView segments;
    private final NanoClock clock;
    private final Incarnation incarnation;
    private final VerifiedBodies verified;

    // Allocated on demand, because a node may have thousands of logs that nobody reads.
    private HeaderChecksum headerChecksum;
    private EntryChecksum entryChecksum;

    RecordVerifier(final SegmentView segments, final Incarnation incarnation, final NanoClock clock)
    {
        this(segments, incarnation, clock, new VerifiedBodies());
    }

    /** Verifiers with the same clock may share {@code verified}. */
    RecordVerifier(
        final SegmentView segments, final Incarnation incarnation, final NanoClock clock, final VerifiedBodies verified)
    {
        this.verified = verified;
        this.segments = segments;
        this.incarnation = incarnation;
        this.clock = clock;
    }

    /**
     * Reads a slot's entry. Returns false if it is damaged or truncated. This may overlook damage in the header fields
     * that only recovery uses.
     */
    boolean read(final long slot, final long position, final Entry into)
    {
        final Segment segment = segments.at(position);
        if (segment != null && isSelfContained(segment, slot, position))
        {
            RecordReader.fill(segment, position, into);
            return matches(into);
        }
        return readAll(slot, position, into);
    }

    /**
     * Whether a record is short, and the value's checksum covers all that its entry consists of, so that the header's
     * checksum adds nothing. The ballot is covered if it equals the origin ballot.
     */
    private static boolean isSelfContained(final Segment segment, final long slot, final long position)
    {
        final UnsafeBuffer buffer = segment.buffer;
        final int offset = segment.offset(position);
        if (segment.length - offset < HEADER_LENGTH)
        {
            return false;
        }
        final int length = RecordDescriptor.length(buffer, offset);
        return length >= HEADER_LENGTH && length <= Math.min(HEADER_LENGTH + SHORT_LENGTH, segment.length - offset) &&
            RecordDescriptor.slot(buffer, offset) == slot &&
            RecordDescriptor.bodyPosition(buffer, offset) == position &&
            RecordDescriptor.ballot(buffer, offset) == RecordDescriptor.originBallot(buffer, offset);
    }

    /** Like {@link #read}, but verifies the whole of both headers: the record's own, and that of its body. */
    boolean readAll(final long slot, final long position, final Entry into)
    {
        if (!isHeaderIntact(position))
        {
            return false;
        }
        final long bodyPosition = bodyPositionOf(position);
        return (bodyPosition == position || isHeaderIntact(bodyPosition)) &&
            RecordReader.fill(segments, slot, position, into) && isBodyIntact(bodyPosition, into);
    }

    /** Reads a slot's entry without its body. Returns false if the header is damaged or truncated. */
    boolean readHeader(final long slot, final long position, final Entry into)
    {
        if (!isHeaderIntact(position))
        {
            return false;
        }
        final Segment segment = segments.at(position);
        RecordReader.requireSlot(segment, slot, position);
        RecordReader.fill(segment, position, into);
        into.noBody();
        return true;
    }

    boolean isHeaderIntact(final long position)
    {
        final Segment segment = segments.at(position);
        return segment != null && segment.limit() - position >= HEADER_LENGTH &&
            isHeader(segment.buffer, segment.offset(position), position);
    }

    /** Whether a buffer contains the intact header of the record at a position. */
    boolean isHeader(final UnsafeBuffer buffer, final int offset, final long position)
    {
        if (headerChecksum == null)
        {
            headerChecksum = new HeaderChecksum(incarnation);
        }
        return RecordDescriptor.position(buffer, offset) == position && headerChecksum.matches(buffer, offset);
    }

    /** The position of the body of a record, whose header must be intact. */
    long bodyPositionOf(final long position)
    {
        final Segment segment = segments.at(position);
        return RecordDescriptor.bodyPosition(segment.buffer, segment.offset(position));
    }

    /** Makes the next reads verify all bodies. */
    void forget()
    {
        verified.clear();
    }

    boolean matches(final Entry entry)
    {
        if (entryChecksum == null)
        {
            entryChecksum = new EntryChecksum();
        }
        return entryChecksum.matches(entry);
    }

    private boolean isBodyIntact(final long bodyPosition, final Entry entry)
    {
        if (entry.length() <= SHORT_LENGTH)
        {
            return matches(entry);
        }
        final long nowNs = clock.nanoTime();
        if (verified.contains(entry.slot(), bodyPosition, nowNs))
        {
            return true;
        }
        final boolean isIntact = matches(entry);
        if (isIntact)
        {
            verified.add(entry.slot(), bodyPosition, nowNs);
        }
        return isIntact;
    }
}
