// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.driver;

import java.net.InetSocketAddress;
import java.util.function.IntConsumer;

import io.aeron.logbuffer.LogBufferDescriptor;

/**
 * Tracks which ranges of an incoming stream Aeron has stored, so that each byte is stored at most once. Aeron itself
 * lets a datagram overwrite an earlier one. A malicious sender could then make a frame end inside another frame's
 * payload, and have that payload read as a header with any length and any sender's ids. Belongs to the driver's
 * receiver thread. In Aeron, an <em>image</em> is the receiver's copy of a stream, and a <em>term</em> is one of its
 * fixed-size buffers.
 */
final class ReceivedStream
{
    /** The most ranges tracked. A datagram that would need one more is dropped, and is retransmitted later. */
    static final int MAX_RANGES = 128;

    final ReceiverFeedback feedback = new ReceiverFeedback(this);
    final StreamSource source = new StreamSource();

    /** How many sweeps (scans for idle streams) {@link ReceivedStreams} had done when this stream was last active. */
    long activeAtSweep;

    /** Null unless a subscriber {@linkplain StreamWatchers watches} the stream. */
    IntConsumer watcher;

    private final int initialTermId;
    private final int termLength;
    /**
     * Pairs of start and limit positions, sorted, that neither overlap nor touch. The first pair stands for everything
     * before the first gap, even if nothing is stored yet. So the next datagram in order never needs a new pair, and is
     * never dropped for lack of one. Null until Aeron has an image of the stream.
     */
    private long[] ranges;
    private int count = 1;

    ReceivedStream(final int initialTermId, final int termLength)
    {
        this.initialTermId = initialTermId;
        this.termLength = termLength;
    }

    /** Called for every well-formed datagram of this stream. */
    void onDatagram(final InetSocketAddress from, final int length)
    {
        source.onReceived(from, length);
        if (watcher != null)
        {
            watcher.accept(gaps() > 0 && length > PathFlow.SHORT_LENGTH ? length : 0);
        }
    }

    /** Whether a setup frame describes this stream. */
    boolean matches(final int otherInitialTermId, final int otherTermLength)
    {
        return otherInitialTermId == initialTermId && otherTermLength == termLength;
    }

    /** Whether a datagram that is well formed lies within a term. */
    boolean fits(final int termOffset, final int termBytes)
    {
        return termOffset < termLength && termBytes <= termLength - termOffset;
    }

    /** Whether Aeron may store a datagram: no part of it is stored yet, and it fits within {@link #MAX_RANGES}. */
    boolean isNew(final int termId, final int termOffset, final int termBytes)
    {
        if (ranges == null)
        {
            return true;
        }
        final long start = position(termId, termOffset);
        final long limit = start + termBytes;
        boolean canRecord = count < MAX_RANGES;
        for (int i = 2 * count - 2; i >= 0 && ranges[i + 1] >= start; i -= 2)
        {
            if (ranges[i] < limit && start < ranges[i + 1])
            {
                return false;
            }
            canRecord |= ranges[i] <= limit;
        }
        return canRecord;
    }

    /** Records that Aeron has stored a datagram for which {@link #isNew} was true. */
    void onStored(final int termId, final int termOffset, final int termBytes)
    {
        final long start = position(termId, termOffset);
        add(start, start + termBytes);
    }

    /** Records the position that a status message reports. Aeron stores nothing before it. */
    void onConsumed(final int termId, final int termOffset)
    {
        add(Long.MIN_VALUE, position(termId, termOffset));
    }

    /** Forgets the ranges, because Aeron has no image of the stream. A new image starts empty. */
    void onNoImage()
    {
        ranges = null;
        count = 1;
    }

    private void add(final long start, final long limit)
    {
        if (ranges == null)
        {
            ranges = new long[2 * MAX_RANGES];
            ranges[0] = Long.MIN_VALUE;
            ranges[1] = Long.MIN_VALUE;
        }
        // The ranges in [first, end) touch or overlap the new one, and are merged with it.
        int end = count;
        while (ranges[2 * end - 2] > limit)
        {
            end--;
        }
        int first = end;
        while (first > 0 && ranges[2 * first - 1] >= start)
        {
            first--;
        }
        final long mergedStart = first < end ? Math.min(start, ranges[2 * first]) : start;
        final long mergedLimit = Math.max(limit, ranges[2 * end - 1]);
        System.arraycopy(ranges, 2 * end, ranges, 2 * first + 2, 2 * (count - end));
        ranges[2 * first] = mergedStart;
        ranges[2 * first + 1] = mergedLimit;
        count += first + 1 - end;
    }

    /** The position before which nothing is missing; 0 if nothing is known. */
    long completePosition()
    {
        return ranges == null ? 0 : Math.max(0, ranges[1]);
    }

    int gaps()
    {
        return count - 1;
    }

    long gapStart(final int gap)
    {
        return ranges[2 * gap + 1];
    }

    long gapLimit(final int gap)
    {
        return ranges[2 * gap + 2];
    }

    int termLength()
    {
        return termLength;
    }

    int termId(final long position)
    {
        return LogBufferDescriptor.computeTermIdFromPosition(
            position, Integer.numberOfTrailingZeros(termLength), initialTermId);
    }

    long position(final int termId, final int termOffset)
    {
        return LogBufferDescriptor.computePosition(
            termId, termOffset, Integer.numberOfTrailingZeros(termLength), initialTermId);
    }
}
