// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.codecs.peer.FrameHeaderEncoder;

/**
 * Completes and sends a frame's head, which is everything except the body. All heads are built in one short buffer.
 * This class writes the header fields that member frames and client frames share (see {@link IntegrityCheck}). A
 * subclass writes the rest.
 */
public abstract class HeadWriter
{
    /** Bytes of the length field before a body. */
    public static final int BODY_HEADER_LENGTH = Integer.BYTES;

    /** The buffer into which a message is written, after the header. */
    public final UnsafeBuffer buffer;

    private final FrameHeaderEncoder header = new FrameHeaderEncoder();
    private final FrameChecksum checksum = new FrameChecksum();
    private final FrameFormat format;

    /** {@code maxLength} is the length of the longest head, including the header. */
    protected HeadWriter(final FrameFormat format, final int maxLength)
    {
        this.format = format;
        buffer = new UnsafeBuffer(new byte[maxLength]);
        header.wrap(buffer, 0).schemaId(format.schemaId).version(format.schemaVersion);
    }

    /** Sends a frame that lies completely in {@link #buffer}. */
    public final boolean send(final int templateId, final int blockLength, final int headLength)
    {
        complete(templateId, blockLength, headLength, buffer, 0, 0);
        return offer(headLength, buffer, 0, 0);
    }

    /**
     * Sends the message's fixed-length fields from {@link #buffer}, followed by a body. This avoids the copy of the
     * body that the generated SBE encoder would make.
     */
    public final boolean sendWithBody(
        final int templateId, final int blockLength, final DirectBuffer body, final int offset, final int length)
    {
        final int headLength = format.headerLength + blockLength + BODY_HEADER_LENGTH;
        buffer.putInt(headLength - BODY_HEADER_LENGTH, length, FrameHeaderEncoder.BYTE_ORDER);
        complete(templateId, blockLength, headLength, body, offset, length);
        return offer(headLength, body, offset, length);
    }

    /** Passes the head in {@link #buffer} and a body to the sink. */
    protected abstract boolean offer(int headLength, DirectBuffer body, int offset, int length);

    private void complete(
        final int templateId, final int blockLength, final int headLength,
        final DirectBuffer body, final int offset, final int length)
    {
        header.blockLength(blockLength).templateId(templateId).frameLength(headLength + length);
        final int crc = format.isBodyUnderChecksum ?
            checksum.compute(buffer, headLength, body, offset, length) :
            checksum.compute(buffer, 0, headLength, headLength, headLength);
        header.frameChecksum(crc & 0xFFFF_FFFFL);
    }
}
