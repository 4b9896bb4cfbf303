// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.cluster;

import org.agrona.DirectBuffer;

import io.synod.codecs.client.AnswerPartDecoder;
import io.synod.codecs.client.ClientHeaderDecoder;
import io.synod.codecs.client.MachineAnswerDecoder;
import io.synod.codecs.client.SessionOpenedDecoder;

/** Observes the main log's sessions and queries in the frames of a {@link WholeClient}. */
public interface SessionSpy extends SentCommands
{
    /** Called before the client reads a reply that opens a session. The reply may be a duplicate. */
    void onOpened(long nonce, long sessionId);

    /** Called after the client has read a query's answer, or a part of it, from the state at this sequence. */
    void afterAnswer(long sequence);

    default void beforeReply(final DirectBuffer frame)
    {
        final int at = ClientHeaderDecoder.ENCODED_LENGTH;
        if (frame.getShort(ClientHeaderDecoder.templateIdEncodingOffset()) == SessionOpenedDecoder.TEMPLATE_ID)
        {
            onOpened(frame.getLong(at + SessionOpenedDecoder.nonceEncodingOffset()),
                frame.getLong(at + SessionOpenedDecoder.resultEncodingOffset()));
        }
    }

    default void afterReply(final DirectBuffer frame)
    {
        final int at = ClientHeaderDecoder.ENCODED_LENGTH;
        final int templateId = frame.getShort(ClientHeaderDecoder.templateIdEncodingOffset());
        if (templateId == MachineAnswerDecoder.TEMPLATE_ID)
        {
            afterAnswer(frame.getLong(at + MachineAnswerDecoder.resultEncodingOffset()));
        }
        else if (templateId == AnswerPartDecoder.TEMPLATE_ID &&
            frame.getLong(at + AnswerPartDecoder.requestIdEncodingOffset()) == 0)
        {
            afterAnswer(frame.getLong(at + AnswerPartDecoder.resultEncodingOffset()));
        }
    }
}
