// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

import org.agrona.DirectBuffer;

import io.synod.codecs.peer.FrameHeaderDecoder;
import io.synod.port.Inbox;
import io.synod.protocol.Ballot;
import io.synod.protocol.MemberSet;

/**
 * Decodes frames of peers and calls the core. A frame is checked completely before it is used. A valid one causes
 * exactly one call; any other one is counted and dropped. The contents of a frame never cause an exception or an
 * allocation. Not thread-safe.
 */
public final class PeerAdapter extends CountedFrames
{
    private final FrameCheck check;
    private final PeerIdentity identity;
    private final MessageReader reader;
    /** Members whose last frame was of version 0 of the schema. */
    private long first;
    /** By member id, the schema version of its last frame; 0 until there was one. */
    private final int[] versions = new int[Ballot.MAX_MEMBER_ID + 1];

    /** Creates an adapter for one member of one group. */
    public PeerAdapter(final PeerIdentity identity, final Inbox inbox)
    {
        this.identity = identity;
        check = new FrameCheck(identity, PeerFormats.CORE);
        reader = new MessageReader(identity.memberId(), inbox);
        versions[identity.memberId()] = FrameHeaderDecoder.SCHEMA_VERSION;
    }

    /**
     * Reads the template id of a frame, without any other check, to choose the adapter that takes it. Returns -1 if the
     * frame is too short or has another schema.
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

    /** Takes a frame, and returns whether it was accepted. The inbox gets the body of an entry in this buffer. */
    public boolean onFrame(final DirectBuffer buffer, final int offset, final int length)
    {
        FrameError refusal = check.check(buffer, offset, length);
        if (refusal == FrameError.NONE)
        {
            final int from = check.senderId();
            versions[from] = check.layout().version();
            first = check.layout().version() == 0 ? MemberSet.with(first, from) : MemberSet.without(first, from);
            // Version 0 knows only the first membership: its votes would count in the wrong quorums.
            refusal = identity.epoch() > 1 && check.layout().version() == 0 ?
                FrameError.EPOCH : reader.read(buffer, offset, check.layout(), from);
        }
        return counted(refusal);
    }

    /** The sender of the frame that {@link #onFrame} has just accepted. */
    public int senderId()
    {
        return check.senderId();
    }

    /**
     * The {@link MemberSet} that was heard to speak version 0 of the schema: those members know no entry that saves the
     * position of a subscription.
     */
    public long speakersOfFirstVersion()
    {
        return first;
    }

    /** The lowest schema version in a {@link MemberSet}; 0 if one of those members has not been heard yet. */
    public int lowestVersion(final long members)
    {
        int lowest = FrameHeaderDecoder.SCHEMA_VERSION;
        for (int id = MemberSet.first(members); id != MemberSet.NOBODY; id = MemberSet.next(members, id))
        {
            lowest = Math.min(lowest, versions[id]);
        }
        return lowest;
    }
}
