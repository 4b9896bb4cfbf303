// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

import org.agrona.DirectBuffer;

import io.synod.codecs.peer.StateDigestDecoder;

/** Decodes the frames in which peers report digests: hashes of their state machines, which detect divergence. */
public final class DigestAdapter extends CountedFrames
{
    public static final int TEMPLATE_ID = StateDigestDecoder.TEMPLATE_ID;

    private final StateDigestDecoder stateDigest = new StateDigestDecoder();
    private final long[] digests = new long[StateDigests.MAX_DIGESTS];
    private final StateDigests.Digests accessor = index -> digests[index];
    private final FrameCheck check;
    private final StateDigests inbox;

    public DigestAdapter(final PeerIdentity identity, final StateDigests inbox)
    {
        check = new FrameCheck(identity, PeerFormats.STATE_DIGESTS);
        this.inbox = inbox;
    }

    /** Validates and dispatches a frame, and returns whether it was accepted. */
    public boolean onFrame(final DirectBuffer buffer, final int offset, final int length)
    {
        final FrameError refusal = check.check(buffer, offset, length);
        return counted(refusal == FrameError.NONE ? read(check.layout()) : refusal);
    }

    private FrameError read(final FrameLayout frame)
    {
        stateDigest.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        final long lastSequence = stateDigest.lastSequence();
        final StateDigestDecoder.DigestsDecoder entries = stateDigest.digests();
        final int count = entries.count();
        // Sequences have the same range as slots, and there cannot be more digests than commands.
        if (!FieldRules.isSlotOrNone(lastSequence) || count > lastSequence)
        {
            return FrameError.SEQUENCE;
        }
        for (int i = 0; i < count; i++)
        {
            digests[i] = entries.next().digest();
        }
        inbox.onStateDigest(check.senderId(), lastSequence, count, accessor);
        return FrameError.NONE;
    }
}
