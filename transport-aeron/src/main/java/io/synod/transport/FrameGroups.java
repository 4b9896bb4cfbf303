// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

import org.agrona.DirectBuffer;

import io.synod.codecs.peer.FrameHeaderDecoder;

/** Reads which log a frame is for. Member frames and client frames have the {@code groupId} at the same offset. */
public final class FrameGroups
{
    private static final int OFFSET = FrameHeaderDecoder.groupIdEncodingOffset();

    private FrameGroups()
    {
    }

    /**
     * Reads the log's id without validating the frame. If the frame is too short, returns 0, so that the frame goes to
     * the main log (id 0) and is rejected there.
     */
    public static int of(final DirectBuffer buffer, final int offset, final int length)
    {
        return length < OFFSET + Integer.BYTES ? 0 : buffer.getInt(offset + OFFSET, FrameHeaderDecoder.BYTE_ORDER);
    }
}
