// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

import org.agrona.DirectBuffer;

import io.synod.protocol.MemberSet;

/** Tells a member that does not know its cluster yet which running members speak to it. Not thread-safe. */
public final class NeighbourCheck
{
    private final AddressCheck addresses;

    /** Creates a check for one member of one group. */
    public NeighbourCheck(final MemberIdentity own)
    {
        addresses = new AddressCheck(own, PeerFormats.CORE);
    }

    /**
     * The id of the member that has sent this one a frame of a running cluster; {@link MemberSet#NOBODY} for any other
     * frame.
     */
    public int speakerOf(final DirectBuffer buffer, final int offset, final int length)
    {
        final boolean isForThis = addresses.checkFrom(AddressCheck.ANYBODY, buffer, offset, length) == FrameError.NONE;
        return isForThis ? addresses.senderId() : MemberSet.NOBODY;
    }
}
