// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.keys;

import org.agrona.DirectBuffer;

import static io.aeron.logbuffer.FrameDescriptor.FRAME_ALIGNMENT;
import static java.nio.ByteOrder.BIG_ENDIAN;

/**
 * Finds where an encrypted datagram ends if another datagram may follow it in the same buffer. There is no length
 * field, but each datagram begins with one of two 8-byte patterns, which this class searches for. The chance that
 * ciphertext matches at a given offset is 1 in 2^63.
 */
public final class SealedLength
{
    private static final int TYPE_SHIFT = 24;
    private static final long SESSIONLESS =
        (long)SealedDatagram.MAGIC << Integer.SIZE | (long)SealedDatagram.TYPE << TYPE_SHIFT;
    private static final long IN_SESSION =
        (long)SealedDatagram.MAGIC << Integer.SIZE | (long)Session.TYPE << TYPE_SHIFT;

    /**
     * Aeron's control frames are shorter than this, and their lengths are multiples of 4. Data frame lengths are
     * multiples of 32. So the search advances by 4 bytes up to this length, and by 32 bytes beyond it.
     */
    private static final int CONTROL_LENGTH = 64;

    private SealedLength()
    {
    }

    /** Whether the 8 bytes at an offset begin an encrypted datagram. */
    public static boolean startsAt(final DirectBuffer buffer, final int offset)
    {
        final long head = buffer.getLong(offset, BIG_ENDIAN);
        return head == IN_SESSION || head == SESSIONLESS;
    }

    /** The length of the encrypted datagram at an offset: up to the next one, or to the limit. */
    public static int of(final DirectBuffer buffer, final int offset, final int limit)
    {
        final boolean isSessionless = buffer.getLong(offset, BIG_ENDIAN) == SESSIONLESS;
        int length = Session.OVERHEAD;
        while (length <= limit - offset - Long.BYTES)
        {
            if (startsAt(buffer, offset + length))
            {
                return length;
            }
            length += isSessionless ? 1 : length < Session.OVERHEAD + CONTROL_LENGTH ? Integer.BYTES : FRAME_ALIGNMENT;
        }
        return limit - offset;
    }
}
