// SPDX-License-Identifier: Apache-2.0
package io.synod.applier;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** A client's query that is waiting on a member. The object is reusable. */
final class PendingQuery
{
    /** The length of the query's header: the slot that must be applied first, the connection id and the nonce. */
    static final int HEADER_LENGTH = 24;

    private static final int SPARE_LENGTH = 256;
    /** Longer answer arrays are not kept for reuse. */
    private static final int SPARE_ANSWER_LENGTH = 1 << 10;

    /** The message that the applier gets. */
    final UnsafeBuffer bytes = new UnsafeBuffer(0, 0);
    long leastSequence;
    /** The round of leadership confirmation that this query waits for. */
    long read;
    long ballot;
    /** Whether the applier already has the query, although leadership is not confirmed yet. */
    boolean isEarly;
    /** Whether the confirmation failed, so that the answer must be dropped. */
    boolean isLost;
    private byte[] array = new byte[SPARE_LENGTH];
    private final UnsafeBuffer shortAnswer = new UnsafeBuffer(0, 0);
    private byte[] answerArray = new byte[SPARE_LENGTH];
    private DirectBuffer answer;
    private long result;

    void set(final long connectionId, final long nonce, final DirectBuffer text, final int offset, final int length)
    {
        if (array.length < HEADER_LENGTH + length)
        {
            array = new byte[HEADER_LENGTH + length];
        }
        bytes.wrap(array, 0, HEADER_LENGTH + length);
        bytes.putLong(8, connectionId);
        bytes.putLong(16, nonce);
        bytes.putBytes(HEADER_LENGTH, text, offset, length);
        isEarly = false;
        isLost = false;
    }

    /**
     * Returns the key that identifies a query. Collisions are unlikely, because connection ids are random. If two keys
     * do collide, the second query is dropped, and its client retries.
     */
    static long key(final long connectionId, final long nonce)
    {
        return connectionId + nonce;
    }

    long key()
    {
        return key(connectionId(), nonce());
    }

    /** The slot that must be applied first. */
    long slot()
    {
        return bytes.getLong(0);
    }

    long connectionId()
    {
        return bytes.getLong(8);
    }

    long nonce()
    {
        return bytes.getLong(16);
    }

    /** Keeps the answer until it may be sent. A long one is not copied, because its buffer is never modified. */
    void keep(
        final long newResult, final DirectBuffer buffer, final int offset, final int length, final boolean isLong)
    {
        result = newResult;
        if (isLong)
        {
            answer = buffer;
            return;
        }
        if (answerArray.length < length)
        {
            answerArray = new byte[Math.max(length, SPARE_ANSWER_LENGTH)];
        }
        shortAnswer.wrap(answerArray, 0, length);
        shortAnswer.putBytes(0, buffer, offset, length);
        answer = shortAnswer;
    }

    boolean isAnswered()
    {
        return answer != null;
    }

    void send(final QueryAnswerSink sink)
    {
        sink.onAnswer(connectionId(), nonce(), result, answer, 0, answer.capacity());
    }

    /** Discards the kept answer, and returns its length. */
    int forgetAnswer()
    {
        final int length = answer == null ? 0 : answer.capacity();
        answer = null;
        return length;
    }

    /** Whether its buffers are small enough to keep for reuse. */
    boolean isSpare()
    {
        return array.length == SPARE_LENGTH && answerArray.length <= SPARE_ANSWER_LENGTH;
    }
}
