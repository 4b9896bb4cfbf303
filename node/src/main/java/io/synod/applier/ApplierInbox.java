// SPDX-License-Identifier: Apache-2.0
package io.synod.applier;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.ControlledMessageHandler;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.transport.StateDigests;
import io.synod.transport.aeron.Sleeper;

/**
 * The messages from the replica thread to the applier thread: queries, peers' digests, and reports of which replies a
 * client has received or is missing.
 */
public final class ApplierInbox
{
    /** Message types. Digests have the sender's member id plus one, and a sample has that id plus {@link #SAMPLE}. */
    static final int TAKEN = 100;
    static final int ASKED = 101;
    static final int SAMPLE = 128;

    private final GrowingRing ring;
    private final GrowingRing queries;
    private final Sleeper applier;
    private final UnsafeBuffer scratch = new UnsafeBuffer(new byte[DigestMessage.MAX_LENGTH]);

    ApplierInbox(final GrowingRing ring, final GrowingRing queries, final Sleeper applier)
    {
        this.ring = ring;
        this.queries = queries;
        this.applier = applier;
    }

    // Called by the replica's thread.

    /** Returns false if the ring is full. */
    boolean putPeersSample(final int from, final DirectBuffer sample, final int length)
    {
        final boolean isPut = ring.write(SAMPLE + from, sample, 0, length);
        applier.wake();
        return isPut;
    }

    void putPeersDigests(final int from, final long lastSequence, final int count, final StateDigests.Digests digests)
    {
        // The type of a message in the ring must be at least 1.
        ring.write(from + 1, scratch, 0, DigestMessage.write(scratch, lastSequence, count, digests));
    }

    /** Returns false if the ring is full. */
    boolean putQuery(final DirectBuffer query)
    {
        return queries.write(1, query, 0, query.capacity());
    }

    /**
     * Reports that a client has received the replies up to and including this request. The report is dropped if the
     * ring is full, which is harmless because the client repeats it.
     */
    public void putTaken(final long sessionId, final long requestId)
    {
        putRequest(TAKEN, sessionId, requestId);
    }

    /**
     * Reports that a client is missing the replies from this request on. The report is dropped if the ring is full,
     * which is harmless because the client repeats it.
     */
    public void putAsked(final long sessionId, final long requestId)
    {
        putRequest(ASKED, sessionId, requestId);
        applier.wake();
    }

    private void putRequest(final int type, final long sessionId, final long requestId)
    {
        scratch.putLong(0, sessionId);
        scratch.putLong(8, requestId);
        ring.write(type, scratch, 0, 16);
    }

    // Called by the applier's thread.

    int read(final ControlledMessageHandler handler)
    {
        return ring.read(handler);
    }

    /** Delivers queries until the handler declines one. */
    int readQueries(final ControlledMessageHandler handler)
    {
        return queries.read(handler);
    }
}
