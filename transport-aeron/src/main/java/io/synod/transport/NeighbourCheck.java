// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

import org.agrona.DirectBuffer;

import io.synod.codecs.peer.FrameHeaderDecoder;
import io.synod.protocol.MemberSet;

/** Tells a member that does not know its cluster yet which running members speak to it. Not thread-safe. */
public final class NeighbourCheck
{
    private static final long ANYBODY = -1;

    private final WholeCheck whole = new WholeCheck(PeerFormats.CORE);
    private final FrameHeaderDecoder header = new FrameHeaderDecoder();
    private final AddressCheck addresses;

    /** Creates a check for one member of one group. */
    public NeighbourCheck(final MemberIdentity own)
    {
        addresses = new AddressCheck(own);
    }

    /**
     * The id of the member that has sent this one a frame of a running cluster; {@link MemberSet#NOBODY} for any other
     * frame.
     */
    public int speakerOf(final DirectBuffer buffer, final int offset, final int length)
    {
        final boolean isForThis = whole.check(buffer, offset, length) == FrameError.NONE &&
            addresses.check(header.wrap(buffer, offset), ANYBODY) == FrameError.NONE;
        return isForThis ? header.senderId() : MemberSet.NOBODY;
    }
}
