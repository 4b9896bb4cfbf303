// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import org.agrona.DirectBuffer;

import io.synod.annotation.Internal;
import io.synod.codecs.client.ClientHeaderDecoder;
import io.synod.transport.CountedFrames;
import io.synod.transport.FrameError;

/**
 * Decodes members' responses and passes them to the client. Each frame is validated completely first. A valid frame
 * causes exactly one call, and an invalid frame is counted and dropped. No frame contents can cause an exception, and
 * frames on the command path allocate nothing. Not thread-safe.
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
     * Reads a response's connection id without validating the frame. The result is arbitrary if the frame is damaged,
     * and 0 if it is too short.
     */
    public static long connectionId(final DirectBuffer buffer, final int offset, final int length)
    {
        return length < ClientHeaderDecoder.ENCODED_LENGTH ? 0 :
            buffer.getLong(offset + ClientHeaderDecoder.connectionIdEncodingOffset(), ClientHeaderDecoder.BYTE_ORDER);
    }

    /**
     * Validates and dispatches a frame, and returns whether it was accepted. A state machine result in the frame is not
     * copied.
     */
    public boolean onFrame(final DirectBuffer buffer, final int offset, final int length)
    {
        final FrameError refusal = check.check(buffer, offset, length);
        return counted(refusal == FrameError.NONE ?
            reader.read(check.layout(), check.memberId()) : refusal);
    }
}
