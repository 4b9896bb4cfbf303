// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import io.synod.codecs.client.RejectedDecoder;
import io.synod.codecs.client.RejectedEncoder;
import io.synod.protocol.Rejection;
import io.synod.protocol.Verify;
import io.synod.transport.FrameError;
import io.synod.transport.FrameLayout;

/**
 * Writes and reads the Rejected message. Members and clients hold a {@link Rejection} in place of a sequence, as the
 * session table stores it, so the message is one run of {@link AckRuns} at both ends.
 */
final class RejectedCodec
{
    /** The reasons are the kinds of a rejection, and then the causes of a refusal. */
    private static final int BEFORE_CAUSES = Rejection.REFUSED - 1;

    private final RejectedEncoder encoder = new RejectedEncoder();
    private final RejectedDecoder decoder = new RejectedDecoder();

    boolean send(final ClientHead head, final AckRuns runs)
    {
        Verify.that(runs.size() == 1, "a rejection has its own message", runs.size(), runs.sessionId());
        final long rejection = runs.firstSequence(0);
        final int kind = Rejection.kind(rejection);
        final int reason = kind == Rejection.REFUSED ? BEFORE_CAUSES + Rejection.cause(rejection) : kind;
        final int isReplaced = Rejection.substitute(rejection) != 0 ? 1 : 0;
        encoder.wrap(head.buffer, ClientHead.BLOCK)
            .sessionId(runs.sessionId())
            .firstRequestId(runs.firstRequestId(0))
            .sequence(rejection - withoutSequence(reason, isReplaced))
            .requests(runs.requests(0))
            .reason(reason)
            .isReplaced(isReplaced)
            .durability(runs.durability());
        return head.send(RejectedEncoder.TEMPLATE_ID, RejectedEncoder.BLOCK_LENGTH, encoder.limit());
    }

    /** Validates a message, and makes it the only run. */
    FrameError read(final FrameLayout frame, final AckRuns into)
    {
        decoder.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        final FrameError request = ClientRules.checkRequest(decoder.sessionId(), decoder.firstRequestId());
        if (request != FrameError.NONE)
        {
            return request;
        }
        if (decoder.requests() < 1 || !ClientRules.isId(decoder.firstRequestId() + decoder.requests() - 1))
        {
            return FrameError.RUNS;
        }
        final int reason = decoder.reason();
        if (reason < 0 || reason > BEFORE_CAUSES + Rejection.LIMIT_REACHED ||
            !ClientRules.isDurability(decoder.durability()))
        {
            return FrameError.CODE;
        }
        if (!ClientRules.isFlag(decoder.isReplaced()) || decoder.isReplaced() == 1 && reason <= BEFORE_CAUSES)
        {
            return FrameError.FLAGS;
        }
        if (decoder.sequence() < decoder.isReplaced() ||
            decoder.sequence() > Rejection.SEQUENCE_LIMIT - decoder.requests())
        {
            return FrameError.SEQUENCE;
        }
        final long rejection = withoutSequence(reason, decoder.isReplaced()) + decoder.sequence();
        into.start(decoder.sessionId(), decoder.durability())
            .addRun(decoder.firstRequestId(), rejection, decoder.requests());
        return FrameError.NONE;
    }

    private static long withoutSequence(final int reason, final int isReplaced)
    {
        final int cause = reason - BEFORE_CAUSES;
        return cause <= 0 ? Rejection.of(reason, 0) :
            isReplaced == 1 ? Rejection.ofSubstitute(cause, 0) : Rejection.ofCause(cause);
    }
}
