// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import org.agrona.DirectBuffer;

import io.synod.codecs.client.ActivateVersionsDecoder;
import io.synod.codecs.client.AppendWideDecoder;
import io.synod.codecs.client.CreditDecoder;
import io.synod.codecs.client.OpenProducerDecoder;
import io.synod.codecs.client.RejectedDecoder;
import io.synod.codecs.client.SessionExpiredDecoder;
import io.synod.codecs.client.SkipDecoder;
import io.synod.transport.FrameError;

/** Both sides of a link as one: a frame goes to the adapter of the stream that its template id flows on. */
final class Adapters
{
    private static final int FIRST_ANSWER = 21;
    private static final int FIRST_COMMANDS = 41;
    private static final int LAST_COMMANDS = 43;

    private final RequestAdapter requests;
    private final ReplyAdapter answers;
    private final CommandsAdapter commands;

    Adapters(final Inboxes inbox)
    {
        requests = new RequestAdapter(ClientFrames.IDENTITY, ClientFrames.MEMBER, inbox);
        answers = new ReplyAdapter(ClientFrames.IDENTITY, ClientFrames.CONNECTION, inbox);
        commands = new CommandsAdapter(ClientFrames.IDENTITY, ClientFrames.CONNECTION, inbox);
    }

    /** Whether the frame was accepted, by whichever adapter. */
    boolean onFrame(final DirectBuffer buffer, final int offset, final int length)
    {
        final int at = offset + ClientFrames.TEMPLATE_ID_OFFSET;
        final boolean isLong = offset >= 0 && length >= ClientFrames.HEADER_LENGTH && at + 2 <= buffer.capacity();
        final int templateId = isLong ? buffer.getShort(at) & 0xFFFF : 0;
        if (templateId >= FIRST_COMMANDS && templateId <= LAST_COMMANDS)
        {
            final long accepted = commands.count(FrameError.NONE);
            return commands.onFrame(buffer, offset, length) && commands.count(FrameError.NONE) > accepted;
        }
        final boolean isLaterRequest = templateId == ActivateVersionsDecoder.TEMPLATE_ID ||
            templateId == SkipDecoder.TEMPLATE_ID ||
            templateId >= AppendWideDecoder.TEMPLATE_ID && templateId != SessionExpiredDecoder.TEMPLATE_ID &&
            templateId != RejectedDecoder.TEMPLATE_ID ||
            templateId >= CreditDecoder.TEMPLATE_ID && templateId <= OpenProducerDecoder.TEMPLATE_ID;
        if (templateId >= FIRST_ANSWER && !isLaterRequest)
        {
            return answers.onFrame(buffer, offset, length);
        }
        final long before = requests.count(FrameError.NONE);
        return requests.onFrame(buffer, offset, length) && requests.count(FrameError.NONE) > before;
    }

    RequestAdapter requests()
    {
        return requests;
    }

    ReplyAdapter answers()
    {
        return answers;
    }

    CommandsAdapter commands()
    {
        return commands;
    }

    long count(final FrameError refusal)
    {
        return requests.count(refusal) + answers.count(refusal) + commands.count(refusal);
    }
}
