// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

import io.synod.codecs.peer.FrameHeaderDecoder;
import io.synod.protocol.MemberSet;

/** Checks that a frame is for this member and comes from a peer. The sender's incarnation is checked elsewhere. */
record AddressCheck(MemberIdentity own)
{
    /** Checks the addresses in the order of {@link FrameError}. Only senders in the {@link MemberSet} are taken. */
    FrameError check(final FrameHeaderDecoder header, final long members)
    {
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
