// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import org.agrona.DirectBuffer;

import io.synod.annotation.Internal;
import io.synod.codecs.client.ClientHeaderDecoder;
import io.synod.transport.CountedFrames;
import io.synod.transport.FrameError;

/**
 * Decodes answers of members and calls the client. A frame is checked completely before it is used. A valid one causes
 * exactly one call; any other one is counted and dropped. The contents of a frame never cause an exception, and only a
 * status is allocated. Not thread-safe.
 */
@Internal
public final class ReplyAdapter extends CountedFrames
{
    private final ClientFrameCheck check;
    private final ReplyReader reader;

    /** Creates an adapter for one client, whose connection id must not be 0. */
    public ReplyAdapter(final ClientIdentity identity, final long connectionId, final ReplyInbox inbox)
    {
        check = ClientFrameCheck.atClient(identity, connectionId, ClientFormats.ANSWERS);
        reader = new ReplyReader(inbox);
    }

    /**
     * The connection that a frame of a member is for, before it is checked: any number if the frame is damaged, and 0
     * if it is too short to have one.
     */
    public static long connectionId(final DirectBuffer buffer, final int offset, final int length)
    {
        return length < ClientHeaderDecoder.ENCODED_LENGTH ? 0 :
            buffer.getLong(offset + ClientHeaderDecoder.connectionIdEncodingOffset(), ClientHeaderDecoder.BYTE_ORDER);
    }

    /** Takes a frame, and returns whether it was accepted. The inbox gets a result in this buffer. */
    public boolean onFrame(final DirectBuffer buffer, final int offset, final int length)
    {
        final FrameError refusal = check.check(buffer, offset, length);
        return counted(refusal == FrameError.NONE ?
            reader.read(buffer, offset, check.layout(), check.memberId()) : refusal);
    }
}
