// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import org.agrona.DirectBuffer;

import io.synod.annotation.Internal;
import io.synod.codecs.client.AppendAtomicDecoder;
import io.synod.codecs.client.AppendBatchDecoder;
import io.synod.codecs.client.AppendDecoder;
import io.synod.codecs.client.AppendTaggedDecoder;
import io.synod.codecs.client.AppendWideDecoder;
import io.synod.codecs.client.AskAnswersDecoder;
import io.synod.codecs.client.ClientHeaderDecoder;
import io.synod.codecs.client.CloseSessionDecoder;
import io.synod.codecs.client.ConnectDecoder;
import io.synod.codecs.client.DisconnectDecoder;
import io.synod.codecs.client.OpenProducerDecoder;
import io.synod.codecs.client.OpenSessionDecoder;

/**
 * Determines which requests must reach a member in order: those that open, use or close a session. They share the
 * command stream. All other requests use a separate stream, because a leader with a slow disk leaves commands unread.
 * If keep-alives and queries queued behind these commands, the client would look for another leader.
 */
@Internal
public final class RequestOrder
{
    private RequestOrder()
    {
    }

    /** Whether a request belongs in the command stream; other requests may overtake commands. */
    public static boolean isOrdered(final DirectBuffer frame, final int offset)
    {
        return switch (templateId(frame, offset))
        {
            case OpenSessionDecoder.TEMPLATE_ID, AskAnswersDecoder.TEMPLATE_ID, AppendDecoder.TEMPLATE_ID,
                AppendBatchDecoder.TEMPLATE_ID, CloseSessionDecoder.TEMPLATE_ID, DisconnectDecoder.TEMPLATE_ID,
                AppendAtomicDecoder.TEMPLATE_ID, AppendWideDecoder.TEMPLATE_ID, OpenProducerDecoder.TEMPLATE_ID,
                AppendTaggedDecoder.TEMPLATE_ID -> true;
            default -> false;
        };
    }

    /** Whether a request begins a connection, and so is sent in both streams. */
    public static boolean isFirst(final DirectBuffer frame, final int offset)
    {
        return templateId(frame, offset) == ConnectDecoder.TEMPLATE_ID;
    }

    private static int templateId(final DirectBuffer frame, final int offset)
    {
        return frame.getShort(
            offset + ClientHeaderDecoder.templateIdEncodingOffset(), ClientHeaderDecoder.BYTE_ORDER);
    }
}
