// SPDX-License-Identifier: Apache-2.0
package io.synod.client;

import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.transport.client.AnswerPart;
import io.synod.transport.client.ReplyInbox;

/**
 * Puts the parts of long answers together. A member sends one answer after the other, but several may do so at once.
 * Takes memory only meanwhile.
 */
final class LongReplies
{
    /** The beginning of an answer. */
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

        private boolean goesOnWith(final AnswerPart part)
        {
            return part.partOffset() == length && part.totalLength() == bytes.capacity() &&
                part.source() == source && part.requestId() == requestId && part.result() == result;
        }

        private boolean isWhole()
        {
            return length == bytes.capacity();
        }
    }

    /** By member; null until a first part comes. */
    private Int2ObjectHashMap<Answer> begun;

    /**
     * Takes the next part that has come from a member.
     *
     * @param part  copied.
     * @param inbox gets the answer when it is whole. If a part is missing it never is, and must be asked for again.
     */
    void add(final int memberId, final AnswerPart part, final ReplyInbox inbox)
    {
        if (begun == null)
        {
            begun = new Int2ObjectHashMap<>();
        }
        if (part.partOffset() == 0)
        {
            begun.put(memberId, new Answer(part));
        }
        final Answer answer = begun.get(memberId);
        if (answer == null || !answer.goesOnWith(part))
        {
            begun.remove(memberId);
            return;
        }
        answer.bytes.putBytes(answer.length, part.buffer(), part.offset(), part.length());
        answer.length += part.length();
        if (!answer.isWhole())
        {
            return;
        }
        begun.remove(memberId);
        if (answer.requestId == AnswerPart.QUERY)
        {
            inbox.onMachineAnswer(memberId, answer.source, answer.result, answer.bytes, 0, answer.length);
        }
        else
        {
            // Only a leader answers commands: what an earlier one has begun will not go on.
            begun.values().removeIf(other -> other.requestId != AnswerPart.QUERY);
            inbox.onResult(
                memberId, answer.source, answer.requestId, answer.result, answer.bytes, 0, answer.length);
        }
    }
}
