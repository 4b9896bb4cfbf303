// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import org.agrona.DirectBuffer;

import io.synod.codecs.client.ClientHeaderDecoder;
import io.synod.transport.CountedFrames;
import io.synod.transport.FrameError;

/**
 * Decodes answers of members and calls the client. A frame is checked completely before it is used. A valid one causes
 * exactly one call; any other one is counted and dropped. The contents of a frame never cause an exception, and only a
 * status is allocated. Not thread-safe.
 */
public final class ReplyAdapter extends CountedFrames
{
    private final ClientFrameCheck check;
    private final ReplyReader reader;

    /**
     * Creates an adapter for one client.
     *
     * @param connectionId of this client; not 0.
     */
    public ReplyAdapter(final ClientIdentity identity, final long connectionId, final ReplyInbox inbox)
    {
        check = ClientFrameCheck.atClient(identity, connectionId, ClientFormats.ANSWERS);
        reader = new ReplyReader(inbox);
    }

    /**
     * The connection that a frame of a member is for, before it is checked.
     *
     * @param buffer with the frame.
     * @param offset of the frame's first byte.
     * @return any number if the frame is damaged; 0 if it is too short to have one.
     */
    public static long connectionId(final DirectBuffer buffer, final int offset, final int length)
    {
        return length < ClientHeaderDecoder.ENCODED_LENGTH ? 0 :
            buffer.getLong(offset + ClientHeaderDecoder.connectionIdEncodingOffset(), ClientHeaderDecoder.BYTE_ORDER);
    }

    /**
     * Takes a frame.
     *
     * @param buffer over an array or a {@link java.nio.ByteBuffer}; the inbox gets a result in this buffer.
     * @param offset of the frame's first byte.
     */
    public boolean onFrame(final DirectBuffer buffer, final int offset, final int length)
    {
        final FrameError refusal = check.check(buffer, offset, length);
        return counted(refusal == FrameError.NONE ?
            reader.read(buffer, offset, check.layout(), check.memberId()) : refusal);
    }
}
