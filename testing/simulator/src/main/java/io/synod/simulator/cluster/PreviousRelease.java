// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.cluster;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.codecs.peer.FrameHeaderDecoder;
import io.synod.codecs.peer.FrameHeaderEncoder;
import io.synod.member.peers.FeatureLevel;
import io.synod.transport.FrameChecksum;
import io.synod.transport.HeadWriter;

/** Makes a node pass for the previous release, whose messages differ only in their version. */
final class PreviousRelease
{
    private PreviousRelease()
    {
    }

    /** Lowers the version of a frame from or to the node. */
    static byte[] convert(final byte[] frame)
    {
        final FrameChecksum checksum = new FrameChecksum();
        final UnsafeBuffer buffer = new UnsafeBuffer(frame);
        final FrameHeaderDecoder read = new FrameHeaderDecoder().wrap(buffer, 0);
        final int headLength = Math.min(
            frame.length, FrameHeaderDecoder.ENCODED_LENGTH + read.blockLength() + HeadWriter.BODY_HEADER_LENGTH);
        // The checksum of some messages omits the body.
        final boolean omitsBody =
            (int)read.frameChecksum() == checksum.compute(buffer, 0, headLength, frame.length, frame.length);
        final int bodyFrom = omitsBody ? headLength : frame.length;
        new FrameHeaderEncoder().wrap(buffer, 0).version(FeatureLevel.PREVIOUS)
            .frameChecksum(Integer.toUnsignedLong(checksum.compute(buffer, 0, bodyFrom, frame.length, frame.length)));
        return frame;
    }
}
