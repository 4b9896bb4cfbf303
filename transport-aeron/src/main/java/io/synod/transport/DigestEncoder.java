// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

import io.synod.codecs.peer.StateDigestEncoder;
import io.synod.protocol.Verify;

/** Sends hashes of the member's state machine to peers. Does not allocate after construction. Not thread-safe. */
public final class DigestEncoder
{
    private final StateDigestEncoder stateDigest = new StateDigestEncoder();
    private final FrameHead head;

    public DigestEncoder(final PeerIdentity identity, final FrameSink sink)
    {
        head = new FrameHead(identity, sink);
    }

    /**
     * Sends {@code count} digests from index {@code offset}, for consecutive commands up to {@code lastSequence}. The
     * count must not exceed {@link StateDigests#MAX_DIGESTS} or {@code lastSequence}.
     */
    public boolean sendStateDigest(
        final int to, final long lastSequence, final long[] digests, final int offset, final int count)
    {
        Verify.that(count >= 0 && count <= StateDigests.MAX_DIGESTS && count <= lastSequence,
            "digests of the last commands", count, lastSequence);
        stateDigest.wrap(head.buffer, FrameHead.BLOCK)
            .lastSequence(lastSequence);
        final StateDigestEncoder.DigestsEncoder entries = stateDigest.digestsCount(count);
        for (int i = 0; i < count; i++)
        {
            entries.next().digest(digests[offset + i]);
        }
        return head.to(to).send(
            StateDigestEncoder.TEMPLATE_ID, StateDigestEncoder.BLOCK_LENGTH, stateDigest.limit());
    }
}
