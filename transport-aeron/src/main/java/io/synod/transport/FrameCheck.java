// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

import org.agrona.DirectBuffer;

/** Checks a frame's schema, length, checksum, addresses and layout. The caller checks the message's fields. */
final class FrameCheck extends AddressCheck
{
    private final PeerIdentity identity;

    FrameCheck(final PeerIdentity identity, final FrameFormat format)
    {
        super(identity.own, format);
        this.identity = identity;
    }

    FrameError check(final DirectBuffer buffer, final int offset, final int length)
    {
        final FrameError addressed = checkFrom(identity.members(), buffer, offset, length);
        if (addressed != FrameError.NONE)
        {
            return addressed;
        }
        if (header.incarnationDigest() != identity.digest(header.senderId()))
        {
            return FrameError.FOREIGN_INCARNATION;
        }
        return header.epoch() >= 1 ? layout().check() : FrameError.EPOCH;
    }
}
