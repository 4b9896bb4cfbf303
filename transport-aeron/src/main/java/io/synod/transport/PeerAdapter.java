// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

import org.agrona.DirectBuffer;

import io.synod.codecs.peer.FrameHeaderDecoder;
import io.synod.port.Inbox;
import io.synod.protocol.Ballot;

/**
 * Decodes peers' frames and passes them to the protocol core. Each frame is validated completely first. A valid frame
 * causes exactly one call, and an invalid frame is counted and dropped. Whatever a frame contains, this class neither
 * throws nor allocates. Not thread-safe.
 */
public final class PeerAdapter extends CountedFrames
{
    private final FrameCheck check;
    private final MessageReader reader;
    /** The schema version of each member's last frame, by member id; 0 before its first frame. */
    private final int[] versions = new int[Ballot.MAX_MEMBER_ID + 1];

    public PeerAdapter(final PeerIdentity identity, final Inbox inbox)
    {
        check = new FrameCheck(identity, PeerFormats.CORE);
        reader = new MessageReader(identity.memberId(), inbox);
        versions[identity.memberId()] = FrameHeaderDecoder.SCHEMA_VERSION;
    }

    /**
     * Reads a frame's template id without validating the frame, in order to choose its adapter. Returns -1 if the frame
     * is too short or has another schema.
     */
    public static int templateId(final DirectBuffer buffer, final int offset, final int length)
    {
        if (length < FrameHeaderDecoder.ENCODED_LENGTH || offset < 0 || length > buffer.capacity() - offset ||
            uint16(buffer, offset + FrameHeaderDecoder.schemaIdEncodingOffset()) != FrameHeaderDecoder.SCHEMA_ID)
        {
            return -1;
        }
        return uint16(buffer, offset + FrameHeaderDecoder.templateIdEncodingOffset());
    }

    private static int uint16(final DirectBuffer buffer, final int offset)
    {
        return buffer.getShort(offset, FrameHeaderDecoder.BYTE_ORDER) & 0xFFFF;
    }

    /** Validates and dispatches a frame, and returns whether it was accepted. An entry's body is not copied. */
    public boolean onFrame(final DirectBuffer buffer, final int offset, final int length)
    {
        FrameError refusal = check.check(buffer, offset, length);
        if (refusal == FrameError.NONE)
        {
            final int from = check.senderId();
            versions[from] = check.layout().version();
            refusal = reader.read(check.layout(), from);
        }
        return counted(refusal);
    }

    /** The sender of the frame that {@link #onFrame} has just accepted. */
    public int senderId()
    {
        return check.senderId();
    }

    /** The schema version of a member's last frame; -1 before its first frame. */
    public int versionOf(final int memberId)
    {
        return versions[memberId] > 0 ? versions[memberId] : -1;
    }
}
