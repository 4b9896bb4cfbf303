// SPDX-License-Identifier: Apache-2.0
package io.synod.client;

import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.transport.client.AnswerPart;
import io.synod.transport.client.ReplyInbox;

/**
 * Reassembles long answers from their parts. A member sends one answer at a time, but several members may send
 * concurrently. Uses memory only while an answer is incomplete.
 */
final class LongAnswers
{
    private static final class Answer
    {
        private final long source;
        private final long requestId;
        private final long result;
        private final UnsafeBuffer bytes;
        private int length;

        private Answer(final AnswerPart first)
        {
            source = first.source();
            requestId = first.requestId();
            result = first.result();
            bytes = new UnsafeBuffer(new byte[first.totalLength()]);
        }

        private boolean continuesWith(final AnswerPart part)
        {
            return part.partOffset() == length && part.totalLength() == bytes.capacity() &&
                part.source() == source && part.requestId() == requestId && part.result() == result;
        }
    }

    /** The incomplete answers, by member; null until the first part arrives. */
    private Int2ObjectHashMap<Answer> incomplete;

    /**
     * Copies the next part from a member, and passes the answer to the inbox once it is complete. If a part is lost,
     * the answer must be requested again.
     */
    void add(final int memberId, final AnswerPart part, final ReplyInbox inbox)
    {
        if (incomplete == null)
        {
            incomplete = new Int2ObjectHashMap<>();
        }
        if (part.partOffset() == 0)
        {
            incomplete.put(memberId, new Answer(part));
        }
        final Answer answer = incomplete.get(memberId);
        if (answer == null || !answer.continuesWith(part))
        {
            incomplete.remove(memberId);
            return;
        }
        answer.bytes.putBytes(answer.length, part.buffer(), part.offset(), part.length());
        answer.length += part.length();
        if (answer.length < answer.bytes.capacity())
        {
            return;
        }
        incomplete.remove(memberId);
        if (answer.requestId == AnswerPart.QUERY)
        {
            inbox.onMachineAnswer(memberId, answer.source, answer.result, answer.bytes, 0, answer.length);
        }
        else
        {
            // Discard other members' partial answers to commands. Only a leader answers commands, so those came from an
            // earlier leader and will never complete.
            incomplete.values().removeIf(other -> other.requestId != AnswerPart.QUERY);
            inbox.onResult(
                memberId, answer.source, answer.requestId, answer.result, answer.bytes, 0, answer.length);
        }
    }
}
