// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

import org.agrona.DirectBuffer;

import io.synod.codecs.peer.FrameHeaderDecoder;

/** Reads who sent a frame between members, without verifying its checksum. Not thread-safe. */
public final class FrameOrigin
{
    private final FrameHeaderDecoder header = new FrameHeaderDecoder();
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
