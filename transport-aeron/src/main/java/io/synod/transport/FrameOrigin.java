// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

import org.agrona.DirectBuffer;

import io.synod.codecs.peer.FrameHeaderDecoder;

/** Reads who sent a frame between members. Verifies the checksum only on request. Not thread-safe. */
public final class FrameOrigin
{
    private final FrameHeaderDecoder header = new FrameHeaderDecoder();
    private final FrameChecksum checksum = new FrameChecksum();
    private final MemberIdentity own;

    public FrameOrigin(final MemberIdentity own)
    {
        this.own = own;
    }

    /** Returns false unless the frame's header names this cluster, and a peer as its sender. */
    public boolean wrap(final DirectBuffer buffer, final int offset, final int length)
    {
        if (PeerAdapter.templateId(buffer, offset, length) < 0)
        {
            return false;
        }
        header.wrap(buffer, offset);
        return header.clusterId() == own.clusterId() && FieldRules.isMemberId(senderId()) &&
            senderId() != own.memberId();
    }

    /** Whether the checksum matches the whole frame. It does so only for messages without a body, like heartbeats. */
    public boolean isIntact(final int length)
    {
        return (int)header.frameChecksum() ==
            checksum.compute(header.buffer(), header.offset(), length, length, length);
    }

    public int senderId()
    {
        return header.senderId();
    }

    /** The digest of the sender's incarnation in the frame's log. */
    public long digest()
    {
        return header.incarnationDigest();
    }

    public int version()
    {
        return header.version();
    }

    public int templateId()
    {
        return header.templateId();
    }

    public boolean isForMainLog()
    {
        return header.groupId() == 0;
    }
}
