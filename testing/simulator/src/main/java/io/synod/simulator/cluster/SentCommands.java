// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.cluster;

import org.agrona.DirectBuffer;

import io.synod.codecs.client.AppendAtomicDecoder;
import io.synod.codecs.client.AppendBatchDecoder;
import io.synod.codecs.client.AppendDecoder;
import io.synod.codecs.client.AppendTaggedDecoder;
import io.synod.codecs.client.AppendWideDecoder;
import io.synod.codecs.client.ClientHeaderDecoder;

/** Receives the commands of the frames that a client sends. */
@FunctionalInterface
public interface SentCommands
{
    /** Called each time a command is sent. Its bytes begin at {@code offset}. */
    void onSent(long sessionId, long requestId, DirectBuffer buffer, int offset);

    /** Calls {@link #onSent} for each command of a frame, if it is an append. */
    default void read(final DirectBuffer head, final DirectBuffer body, final int offset, final int length)
    {
        final int templateId = head.getShort(ClientHeaderDecoder.templateIdEncodingOffset());
        final boolean isAlone = templateId == AppendDecoder.TEMPLATE_ID;
        if (!isAlone && templateId != AppendWideDecoder.TEMPLATE_ID && templateId != AppendTaggedDecoder.TEMPLATE_ID &&
            templateId != AppendBatchDecoder.TEMPLATE_ID && templateId != AppendAtomicDecoder.TEMPLATE_ID)
        {
            return;
        }
        final int at = ClientHeaderDecoder.ENCODED_LENGTH;
        final long sessionId = head.getLong(at + AppendDecoder.sessionIdEncodingOffset());
        final long requestId = head.getLong(at + AppendDecoder.requestIdEncodingOffset());
        int from = offset;
        for (long i = 0; i == 0 || from < offset + length; i++)
        {
            onSent(sessionId, requestId + i, body, from + (isAlone ? 0 : Integer.BYTES));
            from += isAlone ? length : Integer.BYTES + body.getInt(from);
        }
    }
}
