// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import org.agrona.DirectBuffer;

import io.synod.annotation.Internal;
import io.synod.transport.CountedFrames;
import io.synod.transport.FrameError;

/**
 * Decodes requests of clients and calls the member. A frame is checked completely before it is used. A valid one causes
 * one call, or one for each command; any other one is counted and dropped. The contents of a frame never cause an
 * exception, and only the channel of a connect is allocated. Not thread-safe.
 */
@Internal
public final class RequestAdapter extends CountedFrames
{
    private final ClientFrameCheck check;
    private final RequestReader reader;
    private final AppendReader appends;

    /** Creates an adapter for one member of one group. */
    public RequestAdapter(final ClientIdentity identity, final int memberId, final RequestInbox inbox)
    {
        check = ClientFrameCheck.atMember(identity, memberId, ClientFormats.REQUESTS);
        reader = new RequestReader(inbox);
        appends = new AppendReader(inbox);
    }

    /**
     * Takes a frame, if the inbox has room for its commands. It gets them in this buffer. Returns true if the frame was
     * accepted, or counted and dropped. Returns false if {@link RequestInbox#onAppend} had no room: nothing was
     * counted, and the same frame must be passed again.
     */
    public boolean onFrame(final DirectBuffer buffer, final int offset, final int length)
    {
        FrameError refusal = check.check(buffer, offset, length);
        if (refusal == FrameError.NONE)
        {
            if (AppendReader.isAppend(check.layout().templateId()))
            {
                refusal = appends.read(buffer, offset, check.layout(), check.connectionId());
                if (!appends.isTaken())
                {
                    return false;
                }
            }
            else
            {
                refusal = reader.read(buffer, offset, check.layout(), check.connectionId());
            }
        }
        counted(refusal);
        return true;
    }
}
