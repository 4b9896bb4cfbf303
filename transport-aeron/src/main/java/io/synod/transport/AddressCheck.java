// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

import org.agrona.DirectBuffer;

import io.synod.codecs.peer.FrameHeaderDecoder;
import io.synod.protocol.MemberSet;

/**
 * Checks that a frame is intact, is addressed to this member and comes from a peer. It does not check the sender's
 * incarnation (the identity of its data directory).
 */
class AddressCheck
{
    /** The {@link MemberSet} of all possible senders. */
    static final long ANYBODY = -1;

    /** The header of the frame checked last. */
    final FrameHeaderDecoder header = new FrameHeaderDecoder();

    private final MemberIdentity own;
    private final IntegrityCheck integrity;

    AddressCheck(final MemberIdentity own, final FrameFormat format)
    {
        this.own = own;
        integrity = new IntegrityCheck(format);
    }

    final int senderId()
    {
        return header.senderId();
    }

    final FrameLayout layout()
    {
        return integrity.layout();
    }

    FrameError checkWithLayout(final long members, final DirectBuffer buffer, final int offset, final int length)
    {
        final FrameError addressed = checkFrom(members, buffer, offset, length);
        return addressed == FrameError.NONE ? layout().check() : addressed;
    }

    /** Returns a frame's first {@link FrameError}. Its sender must be in {@code members}, a {@link MemberSet}. */
    final FrameError checkFrom(final long members, final DirectBuffer buffer, final int offset, final int length)
    {
        final FrameError integrityError = integrity.check(buffer, offset, length);
        if (integrityError != FrameError.NONE)
        {
            return integrityError;
        }
        header.wrap(buffer, offset);
        if (header.clusterId() != own.clusterId())
        {
            return FrameError.FOREIGN_CLUSTER;
        }
        if (header.groupId() != own.groupId())
        {
            return FrameError.FOREIGN_GROUP;
        }
        if (header.receiverId() != own.memberId())
        {
            return FrameError.MISROUTED;
        }
        final int senderId = header.senderId();
        if (!MemberSet.contains(members, senderId))
        {
            return FrameError.UNKNOWN_SENDER;
        }
        return senderId == own.memberId() ? FrameError.OWN_FRAME : FrameError.NONE;
    }
}
