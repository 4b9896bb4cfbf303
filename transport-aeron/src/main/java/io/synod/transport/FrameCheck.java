// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

import org.agrona.DirectBuffer;

import io.synod.codecs.peer.FrameHeaderDecoder;

/** Checks everything of a frame except the fields of its message: schema, length, checksum, addresses and layout. */
final class FrameCheck
{
    private final PeerIdentity identity;
    private final FrameHeaderDecoder header = new FrameHeaderDecoder();
    private final WholeCheck whole;
    private final AddressCheck addresses;

    FrameCheck(final PeerIdentity identity, final FrameFormat format)
    {
        this.identity = identity;
        whole = new WholeCheck(format);
        addresses = new AddressCheck(identity.own);
    }

    /** The sender of the frame checked last: a peer with the expected incarnation. */
    int senderId()
    {
        return header.senderId();
    }

    /** The layout of the frame checked last. */
    FrameLayout layout()
    {
        return whole.layout();
    }

    /** Does all checks in the order of {@link FrameError}. */
    FrameError check(final DirectBuffer buffer, final int offset, final int length)
    {
        final FrameError unharmed = whole.check(buffer, offset, length);
        if (unharmed != FrameError.NONE)
        {
            return unharmed;
        }
        final FrameError addressed = addresses.check(header.wrap(buffer, offset), identity.members());
        if (addressed != FrameError.NONE)
        {
            return addressed;
        }
        if (header.incarnationDigest() != identity.digest(header.senderId()))
        {
            return FrameError.FOREIGN_INCARNATION;
        }
        return header.epoch() >= 1 ? whole.layout().check(buffer, offset, length) : FrameError.EPOCH;
    }
}
