// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import io.synod.codecs.client.AcksDecoder;
import io.synod.protocol.Rejection;
import io.synod.transport.FrameError;
import io.synod.transport.FrameLayout;
import io.synod.transport.upgrade.PreviousClientSchema;

/** Reads and checks acknowledgements, whose {@linkplain AckRuns runs} must be in order. */
final class AcksReader
{
    private final AcksDecoder acks = new AcksDecoder();
    private final RejectedCodec rejected = new RejectedCodec();
    private final AckRuns runs = new AckRuns();

    /** Validates a message and passes it to the inbox. The caller has checked its layout and its number of runs. */
    FrameError read(final FrameLayout frame, final int memberId, final ReplyInbox inbox)
    {
        acks.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        if (!ClientRules.isId(acks.sessionId()))
        {
            return FrameError.SESSION;
        }
        if (!ClientRules.isDurability(acks.durability()))
        {
            return FrameError.CODE;
        }
        runs.start(acks.sessionId(), acks.durability());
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
            if (Rejection.isRejection(firstSequence) && !PreviousClientSchema.is(frame.version()))
            {
                return FrameError.SEQUENCE;
            }
            final boolean follows = runs.size() == 0 ||
                firstRequestId == nextRequestId && firstSequence >= leastSequence;
            if (!follows)
            {
                return FrameError.RUNS;
            }
            runs.addRun(firstRequestId, firstSequence, requests);
            nextRequestId = firstRequestId + requests;
            leastSequence = Rejection.isRejection(firstSequence) ? leastSequence : firstSequence + requests;
        }
        inbox.onAcks(memberId, runs);
        return FrameError.NONE;
    }

    FrameError readRejected(final FrameLayout frame, final int memberId, final ReplyInbox inbox)
    {
        final FrameError refusal = rejected.read(frame, runs);
        if (refusal == FrameError.NONE)
        {
            inbox.onAcks(memberId, runs);
        }
        return refusal;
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
