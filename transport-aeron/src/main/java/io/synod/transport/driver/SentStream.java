// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.driver;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

import io.aeron.logbuffer.LogBufferDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import org.agrona.BitUtil;

import io.synod.transport.keys.Session;

import static io.aeron.logbuffer.FrameDescriptor.FRAME_ALIGNMENT;

/**
 * Tracks where the frames of an outgoing stream start, in order to validate NAKs. Aeron retransmits from any offset
 * that a NAK names. From an offset inside a payload it would read the payload as frames, and send a client's bytes as
 * if they were this member's. Aeron never retransmits data that is more than one term (one of its fixed-size stream
 * buffers) behind, so older offsets are not kept. Belongs to the driver's sender thread.
 */
final class SentStream
{
    /** The encryption session of the receiving client; null if the receiver is a member, or if there is no key file. */
    final Session session;

    /** Whether {@link SetupBudget} applies: the stream is for a client's address that has not answered yet. */
    boolean isUnverified;
    /** The number of setup frames that Aeron has tried to send while the stream was unverified. */
    int setups;

    /** 0 until the setup frame was sent, which comes before any data. */
    private int termLength;
    private int initialTermId;
    private int mtuLength;
    /** One bit for each aligned offset in a term, set if a frame starts there. */
    private long[] starts;

    SentStream(final Session session)
    {
        this.session = session;
    }

    /** Whether a datagram contains data or padding. A heartbeat does not. */
    static boolean hasData(final ByteBuffer datagram)
    {
        final int type = typeOf(datagram);
        return (type == HeaderFlyweight.HDR_TYPE_DATA || type == HeaderFlyweight.HDR_TYPE_PAD) &&
            intAt(datagram, 0) > 0;
    }

    /** Whether a datagram without data is a heartbeat that does not also announce the end of its stream. */
    static boolean isPlainHeartbeat(final ByteBuffer datagram)
    {
        final int flags = datagram.get(datagram.position() + HeaderFlyweight.FLAGS_FIELD_OFFSET);
        return typeOf(datagram) == HeaderFlyweight.HDR_TYPE_DATA && (flags & DataHeaderFlyweight.EOS_FLAG) == 0;
    }

    private static int typeOf(final ByteBuffer datagram)
    {
        // The type is the upper half of this word.
        return intAt(datagram, HeaderFlyweight.VERSION_FIELD_OFFSET) >>> Short.SIZE;
    }

    /** Records a datagram (the buffer's remaining bytes) that Aeron sends. Returns the term bytes its frames fill. */
    int onSend(final ByteBuffer datagram)
    {
        final int type = typeOf(datagram);
        int offset = 0;
        if (type == HeaderFlyweight.HDR_TYPE_SETUP && starts == null)
        {
            termLength = intAt(datagram, AeronFrames.SETUP_TERM_LENGTH);
            initialTermId = intAt(datagram, AeronFrames.SETUP_INITIAL_TERM_ID);
            mtuLength = intAt(datagram, AeronFrames.SETUP_MTU_LENGTH);
            starts = new long[termLength / FRAME_ALIGNMENT / Long.SIZE];
        }
        else if (type == HeaderFlyweight.HDR_TYPE_DATA || type == HeaderFlyweight.HDR_TYPE_PAD)
        {
            final int termOffset = intAt(datagram, DataHeaderFlyweight.TERM_OFFSET_FIELD_OFFSET);
            // The frame length of a heartbeat is 0.
            while (offset < datagram.remaining() && intAt(datagram, offset) > 0)
            {
                final int next = offset + BitUtil.align(intAt(datagram, offset), FRAME_ALIGNMENT);
                markFrame((termOffset + offset) / FRAME_ALIGNMENT, (termOffset + next) / FRAME_ALIGNMENT);
                offset = next;
            }
        }
        return offset;
    }

    /** Sets the first bit of a frame, and clears its other bits, which the previous term may have set. */
    private void markFrame(final int first, final int limit)
    {
        int bit = first;
        while (bit < limit)
        {
            final int bits = Math.min(limit - bit, Long.SIZE - bit % Long.SIZE);
            starts[bit / Long.SIZE] &= ~(-1L >>> (Long.SIZE - bits) << (bit % Long.SIZE));
            bit += bits;
        }
        starts[first / Long.SIZE] |= 1L << (first % Long.SIZE);
    }

    /** Whether a well-formed NAK asks for bytes within a term, from the start of a frame. */
    boolean allowsNak(final int termOffset, final int length)
    {
        final int bit = termOffset / FRAME_ALIGNMENT;
        return termOffset < termLength && length <= termLength - termOffset &&
            (starts[bit / Long.SIZE] >>> (bit % Long.SIZE) & 1) != 0;
    }

    /** Whether a well-formed status message has an offset and a window that fit this stream. */
    boolean allowsStatus(final int termOffset, final int windowLength)
    {
        return termOffset < termLength && windowLength <= termLength / 2;
    }

    long position(final int termId, final int termOffset)
    {
        return LogBufferDescriptor.computePosition(
            termId, termOffset, Integer.numberOfTrailingZeros(termLength), initialTermId);
    }

    int initialTermId()
    {
        return initialTermId;
    }

    int termLength()
    {
        return termLength;
    }

    int mtuLength()
    {
        return mtuLength;
    }

    /** Reads a field of a frame that starts at the buffer's position. */
    static int intAt(final ByteBuffer frame, final int offset)
    {
        final int value = frame.getInt(frame.position() + offset);
        return frame.order() == ByteOrder.LITTLE_ENDIAN ? value : Integer.reverseBytes(value);
    }
}
