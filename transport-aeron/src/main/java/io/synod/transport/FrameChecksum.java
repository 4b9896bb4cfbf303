// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

import org.agrona.DirectBuffer;

import io.synod.codecs.peer.FrameHeaderEncoder;
import io.synod.protocol.BufferCrc;

/**
 * CRC32C of a frame without its checksum field, which has the same offset in every schema. In frames between members
 * the body of an entry is left out too: it has the checksum of the entry, and should not be read twice. Not
 * thread-safe.
 */
public final class FrameChecksum
{
    private static final int FIELD_OFFSET = FrameHeaderEncoder.frameChecksumEncodingOffset();
    private static final int FIELD_LIMIT = FIELD_OFFSET + FrameHeaderEncoder.frameChecksumEncodingLength();

    private final BufferCrc crc = new BufferCrc();

    /**
     * Computes the checksum of a frame that lies in one buffer, without the checksum field and without
     * {@code [bodyFrom, bodyLimit)}. These count from the frame's first byte, and are its length if nothing is left
     * out.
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

    /** Computes the checksum of a whole frame whose head and body lie in two buffers, as in {@link FrameSink#offer}. */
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
