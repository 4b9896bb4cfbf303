// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import org.agrona.DirectBuffer;

import io.synod.codecs.client.AcksDecoder;
import io.synod.transport.FrameError;
import io.synod.transport.FrameLayout;

/** Reads and checks acknowledgements, whose runs must be in order. */
final class AcksReader
{
    private final AcksDecoder acks = new AcksDecoder();
    /** The runs read last. Valid only if they were not rejected. */
    final AckRuns runs = new AckRuns();

    /**
     * Reads and validates acknowledgements whose layout, including the group count, has already been checked. Returns
     * {@link FrameError#NONE} if {@link #runs} are valid.
     */
    FrameError read(final DirectBuffer buffer, final int block, final FrameLayout layout)
    {
        acks.wrap(buffer, block, layout.blockLength(), layout.version());
        if (!ClientRules.isId(acks.sessionId()))
        {
            return FrameError.SESSION;
        }
        if (!ClientRules.isDurability(acks.durability()))
        {
            return FrameError.CODE;
        }
        runs.start(acks.sessionId(), acks.durability());
        return readRuns();
    }

    private FrameError readRuns()
    {
        final AcksDecoder.RunsDecoder entries = acks.runs();
        if (entries.count() == 0)
        {
            return FrameError.RUNS;
        }
        long nextRequestId = 0;
        long leastSequence = 0;
        while (entries.hasNext())
        {
            entries.next();
            final long firstRequestId = entries.firstRequestId();
            final long firstSequence = entries.firstSequence();
            final int requests = entries.requests();
            final FrameError refusal = checkRun(firstRequestId, firstSequence, requests);
            if (refusal != FrameError.NONE)
            {
                return refusal;
            }
            final boolean follows = runs.size() == 0 ||
                firstRequestId == nextRequestId && firstSequence >= leastSequence;
            if (!follows)
            {
                return FrameError.RUNS;
            }
            runs.addRun(firstRequestId, firstSequence, requests);
            nextRequestId = firstRequestId + requests;
            leastSequence = firstSequence + requests;
        }
        return FrameError.NONE;
    }

    /** Checks the first and the last element of a run: if both are valid, so are those between them. */
    private static FrameError checkRun(final long firstRequestId, final long firstSequence, final int requests)
    {
        if (requests < 1)
        {
            return FrameError.RUNS;
        }
        if (!ClientRules.isId(firstRequestId) || !ClientRules.isId(firstRequestId + requests - 1))
        {
            return FrameError.REQUEST_ID;
        }
        return ClientRules.isId(firstSequence) && ClientRules.isId(firstSequence + requests - 1) ?
            FrameError.NONE : FrameError.SEQUENCE;
    }
}
