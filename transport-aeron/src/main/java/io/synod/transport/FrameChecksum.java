// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

import org.agrona.DirectBuffer;

import io.synod.codecs.peer.FrameHeaderEncoder;
import io.synod.protocol.BufferCrc;

/**
 * Computes a frame's CRC32C, excluding the checksum field, which has the same offset in every schema. For frames
 * between members, it also excludes an entry's body, which has a separate checksum and should not be read twice. Not
 * thread-safe.
 */
public final class FrameChecksum
{
    private static final int FIELD_OFFSET = FrameHeaderEncoder.frameChecksumEncodingOffset();
    private static final int FIELD_LIMIT = FIELD_OFFSET + FrameHeaderEncoder.frameChecksumEncodingLength();

    private final BufferCrc crc = new BufferCrc();

    /**
     * Computes the checksum of a frame in one buffer, excluding {@code [bodyFrom, bodyLimit)}. Both bounds are relative
     * to the frame's first byte, and equal its length if nothing is excluded.
     */
    public int compute(
        final DirectBuffer buffer, final int offset, final int bodyFrom, final int bodyLimit, final int length)
    {
        return crc.reset()
            .update(buffer, offset, FIELD_OFFSET)
            .update(buffer, offset + FIELD_LIMIT, bodyFrom - FIELD_LIMIT)
            .update(buffer, offset + bodyLimit, length - bodyLimit)
            .value();
    }

    /** Computes the checksum of a whole frame that lies in two buffers, as in {@link FrameSink#offer}. */
    public int compute(
        final DirectBuffer head,
        final int headLength,
        final DirectBuffer body,
        final int bodyOffset,
        final int bodyLength)
    {
        return crc.reset()
            .update(head, 0, FIELD_OFFSET)
            .update(head, FIELD_LIMIT, headLength - FIELD_LIMIT)
            .update(body, bodyOffset, bodyLength)
            .value();
    }
}
