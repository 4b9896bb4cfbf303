// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import org.agrona.DirectBuffer;

import io.synod.codecs.client.AnswerPartDecoder;
import io.synod.codecs.client.AnswersLostDecoder;
import io.synod.transport.FrameError;
import io.synod.transport.FrameLayout;

/** Reads parts of long answers, and which answers are lost. Checks each field, and then calls the inbox once. */
final class ReplyPartReader
{
    private final AnswerPartDecoder answerPart = new AnswerPartDecoder();
    private final AnswersLostDecoder answersLost = new AnswersLostDecoder();
    private final AnswerPart part = new AnswerPart();
    private final ReplyInbox inbox;

    ReplyPartReader(final ReplyInbox inbox)
    {
        this.inbox = inbox;
    }

    FrameError onAnswerPart(
        final DirectBuffer buffer, final int offset, final FrameLayout layout, final int memberId)
    {
        answerPart.wrap(buffer, offset + ClientHead.BLOCK, layout.blockLength(), layout.version());
        part.answers(answerPart.source(), answerPart.requestId(), answerPart.result())
            .at(answerPart.partOffset(), answerPart.totalLength())
            .bytes(buffer, offset + layout.bodyFrom(), layout.bodyLength());
        final FrameError refusal = check();
        if (refusal == FrameError.NONE)
        {
            inbox.onAnswerPart(memberId, part);
        }
        return refusal;
    }

    private FrameError check()
    {
        final boolean isToCommand = part.requestId() != AnswerPart.QUERY;
        if (isToCommand && !ClientRules.isId(part.source()))
        {
            return FrameError.SESSION;
        }
        if (!ClientRules.isIdOrNone(part.requestId()))
        {
            return FrameError.REQUEST_ID;
        }
        if (!ClientRules.isIdOrNone(part.result()) || isToCommand && part.result() == 0)
        {
            return FrameError.SEQUENCE;
        }
        // The client takes memory for the whole answer.
        if (part.totalLength() < 1 || part.totalLength() > MachineReplies.MAX_LENGTH)
        {
            return FrameError.RANGE;
        }
        return part.length() < 1 || part.partOffset() < 0 ||
            part.partOffset() > part.totalLength() - part.length() ? FrameError.PART : FrameError.NONE;
    }

    FrameError onAnswersLost(
        final DirectBuffer buffer, final int offset, final FrameLayout layout, final int memberId)
    {
        answersLost.wrap(buffer, offset + ClientHead.BLOCK, layout.blockLength(), layout.version());
        if (!ClientRules.isId(answersLost.sessionId()))
        {
            return FrameError.SESSION;
        }
        if (!ClientRules.isId(answersLost.throughRequestId()))
        {
            return FrameError.REQUEST_ID;
        }
        inbox.onAnswersLost(memberId, answersLost.sessionId(), answersLost.throughRequestId());
        return FrameError.NONE;
    }
}
