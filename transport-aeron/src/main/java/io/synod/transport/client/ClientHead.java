// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.codecs.client.BodyEncoder;
import io.synod.codecs.client.ClientHeaderEncoder;
import io.synod.transport.FrameChecksum;

/**
 * Builds and sends a client frame's head, which is everything except the body. All frames are built in one short
 * buffer, and the header fields that never change on a link are written once, at construction.
 */
final class ClientHead
{
    /** Offset of a message's block. */
    static final int BLOCK = ClientHeaderEncoder.ENCODED_LENGTH;

    /** Bytes of the length field before a body. */
    static final int BODY_HEADER_LENGTH = 4;

    private final ClientHeaderEncoder header = new ClientHeaderEncoder();
    private final FrameChecksum checksum = new FrameChecksum();
    /** The buffer into which a message is written, from {@link #BLOCK} on. */
    final UnsafeBuffer buffer;
    private final LinkSink sink;

    /**
     * Creates a head for one direction of one link. The connection id must not be 0. {@code maxLength} is the length of
     * the longest head, including the header.
     */
    ClientHead(
        final ClientIdentity identity,
        final int memberId,
        final long connectionId,
        final int maxLength,
        final LinkSink sink)
    {
        ClientIdentity.requireMemberId(memberId);
        ClientIdentity.requireConnectionId(connectionId);
        this.sink = sink;
        buffer = new UnsafeBuffer(new byte[maxLength]);
        header.wrap(buffer, 0)
            .schemaId(ClientHeaderEncoder.SCHEMA_ID)
            .version(ClientHeaderEncoder.SCHEMA_VERSION)
            .clusterId(identity.clusterId())
            .connectionId(connectionId)
            .groupId(identity.groupId())
            .memberId(memberId);
    }

    /** Sends a frame without a body. */
    boolean send(final int templateId, final int blockLength, final int headLength)
    {
        return offer(templateId, blockLength, headLength, buffer, 0, 0);
    }

    /**
     * Sends the block in the buffer followed by a body, which may be empty, without the copy that the generated encoder
     * would make.
     */
    boolean sendWithBody(
        final int templateId,
        final int blockLength,
        final DirectBuffer body,
        final int bodyOffset,
        final int bodyLength)
    {
        final int blockLimit = BLOCK + blockLength;
        buffer.putInt(blockLimit, bodyLength, BodyEncoder.BYTE_ORDER);
        return offer(templateId, blockLength, blockLimit + BODY_HEADER_LENGTH, body, bodyOffset, bodyLength);
    }

    private boolean offer(
        final int templateId,
        final int blockLength,
        final int headLength,
        final DirectBuffer body,
        final int bodyOffset,
        final int bodyLength)
    {
        header
            .blockLength(blockLength)
            .templateId(templateId)
            .frameLength(headLength + bodyLength);
        header.frameChecksum(checksum.compute(buffer, headLength, body, bodyOffset, bodyLength) & 0xFFFF_FFFFL);
        return sink.offer(buffer, headLength, body, bodyOffset, bodyLength);
    }
}
