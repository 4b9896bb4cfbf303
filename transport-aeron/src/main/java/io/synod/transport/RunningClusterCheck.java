// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

import org.agrona.DirectBuffer;

import io.synod.protocol.MemberSet;

/** Lets a member that has not joined yet detect that a running cluster is sending it frames. Not thread-safe. */
public final class RunningClusterCheck
{
    private final AddressCheck addresses;

    public RunningClusterCheck(final MemberIdentity own)
    {
        addresses = new AddressCheck(own, PeerFormats.CORE);
    }

    /** Returns the sender's id for a protocol frame addressed to this member; otherwise {@link MemberSet#NOBODY}. */
    public int senderOf(final DirectBuffer buffer, final int offset, final int length)
    {
        final boolean isForThis = addresses.checkFrom(AddressCheck.ANYBODY, buffer, offset, length) == FrameError.NONE;
        return isForThis ? addresses.senderId() : MemberSet.NOBODY;
    }
}
