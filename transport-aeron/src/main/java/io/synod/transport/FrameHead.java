// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.codecs.peer.AcceptEncoder;
import io.synod.codecs.peer.FrameHeaderEncoder;
import io.synod.codecs.peer.PromiseEncoder;
import io.synod.protocol.PromisePart;

/**
 * Builds and sends a frame's head, which is everything except the body. All frames are built in one short buffer, and
 * the header fields that never change are written once, at construction.
 */
final class FrameHead
{
    /** Offset of a message's block. */
    static final int BLOCK = FrameHeaderEncoder.ENCODED_LENGTH;

    /** The length of the longest head, which is a full promise part. It fits into one datagram. */
    static final int MAX_LENGTH = BLOCK + PromiseEncoder.BLOCK_LENGTH + PromiseEncoder.HeadersEncoder.HEADER_SIZE +
        PromisePart.MAX_HEADERS * PromiseEncoder.HeadersEncoder.sbeBlockLength();

    /** The buffer into which a message is written, from {@link #BLOCK} on. */
    final UnsafeBuffer buffer = new UnsafeBuffer(new byte[MAX_LENGTH]);
    private final FrameHeaderEncoder header = new FrameHeaderEncoder();
    private final FrameChecksum checksum = new FrameChecksum();
    private final FrameSink sink;
    /** Null for frames that belong to no membership. */
    private final PeerIdentity identity;

    FrameHead(final PeerIdentity identity, final FrameSink sink)
    {
        this(identity.own, identity.digest(identity.memberId()), identity, sink);
    }

    /** A head for frames that belong to no membership. */
    FrameHead(final MemberIdentity own, final long digest, final FrameSink sink)
    {
        this(own, digest, null, sink);
    }

    private FrameHead(final MemberIdentity own, final long digest, final PeerIdentity identity, final FrameSink sink)
    {
        this.identity = identity;
        this.sink = sink;
        header.wrap(buffer, 0)
            .schemaId(FrameHeaderEncoder.SCHEMA_ID)
            .version(FrameHeaderEncoder.SCHEMA_VERSION)
            .clusterId(own.clusterId())
            .incarnationDigest(digest)
            .groupId(own.groupId())
            .senderId((short)own.memberId())
            .reserved(0);
    }

    boolean send(final int to, final int templateId, final int blockLength, final int headLength)
    {
        return offer(to, templateId, blockLength, headLength, buffer, 0, 0);
    }

    /** Sends the block in the buffer followed by a body, without the copy that the generated encoder would make. */
    boolean sendWithBody(
        final int to,
        final int templateId,
        final int blockLength,
        final DirectBuffer body,
        final int bodyOffset,
        final int bodyLength)
    {
        final int blockLimit = BLOCK + blockLength;
        buffer.putInt(blockLimit, bodyLength, FrameHeaderEncoder.BYTE_ORDER);
        return offer(
            to, templateId, blockLength, blockLimit + AcceptEncoder.bodyHeaderLength(), body, bodyOffset, bodyLength);
    }

    private boolean offer(
        final int to,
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
            .frameLength(headLength + bodyLength)
            .epoch(identity == null ? 0 : identity.epoch())
            .receiverId((short)to);
        // The checksum does not cover the body, so it is computed for the head alone.
        header.frameChecksum(checksum.compute(buffer, headLength, buffer, 0, 0) & 0xFFFF_FFFFL);
        return sink.offer(to, buffer, headLength, body, bodyOffset, bodyLength);
    }
}
