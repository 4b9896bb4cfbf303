// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.cluster;

import java.util.Arrays;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.codecs.peer.FrameHeaderDecoder;
import io.synod.codecs.peer.FrameHeaderEncoder;
import io.synod.codecs.peer.NodeStateEncoder;
import io.synod.member.peers.FeatureLevel;
import io.synod.transport.FrameChecksum;
import io.synod.transport.HeadWriter;
import io.synod.transport.HistoryChannel;
import io.synod.transport.NodeStateChannel;
import io.synod.transport.PeerAdapter;

/** Makes a node pass for release 1.0, which has an older schema and compares no histories. */
final class OlderRelease
{
    private OlderRelease()
    {
    }

    /** Lowers the version of a frame from or to the node. Returns null if release 1.0 has no such message. */
    static byte[] convert(final byte[] frame)
    {
        final int templateId = PeerAdapter.templateId(new UnsafeBuffer(frame), 0, frame.length);
        if (HistoryChannel.takes(templateId))
        {
            return null;
        }
        final FrameChecksum checksum = new FrameChecksum();
        final UnsafeBuffer buffer = new UnsafeBuffer(frame);
        final FrameHeaderDecoder read = new FrameHeaderDecoder().wrap(buffer, 0);
        final int headLength = Math.min(
            frame.length, FrameHeaderDecoder.ENCODED_LENGTH + read.blockLength() + HeadWriter.BODY_HEADER_LENGTH);
        // The checksum of some messages omits the body.
        final boolean omitsBody =
            (int)read.frameChecksum() == checksum.compute(buffer, 0, headLength, frame.length, frame.length);
        final FrameHeaderEncoder header = new FrameHeaderEncoder().wrap(buffer, 0).version(FeatureLevel.RELEASE_1_0);
        int length = frame.length;
        if (templateId == NodeStateChannel.TEMPLATE_ID)
        {
            length = FrameHeaderEncoder.ENCODED_LENGTH + NodeStateEncoder.volumeEncodingOffset();
            header.blockLength(NodeStateEncoder.volumeEncodingOffset()).frameLength(length);
        }
        final int bodyFrom = omitsBody ? Math.min(headLength, length) : length;
        header.frameChecksum(Integer.toUnsignedLong(checksum.compute(buffer, 0, bodyFrom, length, length)));
        return Arrays.copyOf(frame, length);
    }
}
