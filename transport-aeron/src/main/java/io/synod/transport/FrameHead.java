// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

import org.agrona.DirectBuffer;

import io.synod.codecs.peer.FrameHeaderEncoder;
import io.synod.codecs.peer.PromiseEncoder;
import io.synod.protocol.PromisePart;

/** Builds and sends frames between members. A head is a frame without its body. Call {@link #to} before each send. */
final class FrameHead extends HeadWriter
{
    /** Offset of a message's block. */
    static final int BLOCK = FrameHeaderEncoder.ENCODED_LENGTH;

    /** The length of the longest head: a promise with the maximum number of entry headers. It fits one datagram. */
    static final int MAX_LENGTH = BLOCK + PromiseEncoder.BLOCK_LENGTH + PromiseEncoder.HeadersEncoder.HEADER_SIZE +
        PromisePart.MAX_HEADERS * PromiseEncoder.HeadersEncoder.sbeBlockLength();

    private final FrameHeaderEncoder header = new FrameHeaderEncoder();
    private final FrameSink sink;
    /** Null for frames that are independent of the membership, and have epoch 0. */
    private final PeerIdentity identity;
    private int receiverId;

    FrameHead(final PeerIdentity identity, final FrameSink sink)
    {
        this(identity.own, identity.digest(identity.memberId()), identity, sink);
    }

    /** Creates a head for frames that are independent of the membership. */
    FrameHead(final MemberIdentity own, final long digest, final FrameSink sink)
    {
        this(own, digest, null, sink);
    }

    private FrameHead(final MemberIdentity own, final long digest, final PeerIdentity identity, final FrameSink sink)
    {
        super(PeerFormats.CORE, MAX_LENGTH);
        this.identity = identity;
        this.sink = sink;
        header.wrap(buffer, 0)
            .clusterId(own.clusterId())
            .incarnationDigest(digest)
            .groupId(own.groupId())
            .senderId((short)own.memberId())
            .reserved(0);
    }

    FrameHead to(final int memberId)
    {
        receiverId = memberId;
        header.epoch(identity == null ? 0 : identity.epoch()).receiverId((short)memberId);
        return this;
    }

    @Override
    protected boolean offer(final int headLength, final DirectBuffer body, final int offset, final int length)
    {
        return sink.offer(receiverId, buffer, headLength, body, offset, length);
    }
}
