// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import org.agrona.DirectBuffer;

import io.synod.annotation.Internal;
import io.synod.transport.CountedFrames;
import io.synod.transport.FrameError;

/**
 * Decodes clients' requests and passes them to the member. Each frame is validated completely first. A valid frame
 * causes one call, or one call for each command, and an invalid frame is counted and dropped. Whatever a frame
 * contains, decoding it never throws. Decoding commands does not allocate. Not thread-safe.
 */
@Internal
public final class RequestAdapter extends CountedFrames
{
    private final ClientFrameCheck check;
    private final RequestReader reader;
    private final AppendReader appends;

    public RequestAdapter(final ClientIdentity identity, final int memberId, final RequestInbox inbox)
    {
        check = ClientFrameCheck.atMember(identity, memberId, ClientFormats.REQUESTS);
        reader = new RequestReader(inbox);
        appends = new AppendReader(inbox);
    }

    /**
     * Validates and dispatches a frame, without copying its commands. Returns true if the frame was accepted, or
     * counted and dropped. Returns false if {@link RequestInbox#onAppend} had no capacity; the frame is then not
     * counted, and must be passed again.
     */
    public boolean onFrame(final DirectBuffer buffer, final int offset, final int length)
    {
        FrameError refusal = check.check(buffer, offset, length);
        if (refusal == FrameError.NONE)
        {
            if (AppendReader.isAppend(check.layout().templateId()))
            {
                refusal = appends.read(check.layout(), check.connectionId());
                if (!appends.isTaken())
                {
                    return false;
                }
            }
            else
            {
                refusal = reader.read(check.layout(), check.connectionId());
            }
        }
        counted(refusal);
        return true;
    }
}
