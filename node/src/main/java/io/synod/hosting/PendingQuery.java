// SPDX-License-Identifier: Apache-2.0
package io.synod.hosting;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** A query of a client that waits in a member. It can be used again for another one. */
final class PendingQuery
{
    /** Slot, connection and nonce come before the text. */
    static final int HEADER_LENGTH = 24;

    private static final int SPARE_LENGTH = 256;
    /** Longer arrays for answers are not kept for other queries. */
    private static final int SPARE_REPLY_LENGTH = 1 << 10;

    /** As the applier gets it. */
    final UnsafeBuffer bytes = new UnsafeBuffer(0, 0);
    long leastSequence;
    long read;
    long ballot;
    /** Whether the applier has it already, though it is not sure that this member led when it came. */
    boolean isEarly;
    boolean isLost;
    private byte[] array = new byte[SPARE_LENGTH];
    private final UnsafeBuffer shortReply = new UnsafeBuffer(0, 0);
    private byte[] replyArray = new byte[SPARE_LENGTH];
    private DirectBuffer answer;
    private long result;

    void take(final long connectionId, final long nonce, final DirectBuffer text, final int offset, final int length)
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

    /** Connection ids are random numbers. Should two queries ever have one key, the client asks the second again. */
    static long key(final long connectionId, final long nonce)
    {
        return connectionId + nonce;
    }

    long key()
    {
        return key(connectionId(), nonce());
    }

    long connectionId()
    {
        return bytes.getLong(8);
    }

    long nonce()
    {
        return bytes.getLong(16);
    }

    /** Keeps the answer until it may be sent. A long one is not copied: nobody changes its buffer any more. */
    void keep(
        final long newResult, final DirectBuffer buffer, final int offset, final int length, final boolean isLong)
    {
        result = newResult;
        if (isLong)
        {
            answer = buffer;
            return;
        }
        if (replyArray.length < length)
        {
            replyArray = new byte[Math.max(length, SPARE_REPLY_LENGTH)];
        }
        shortReply.wrap(replyArray, 0, length);
        shortReply.putBytes(0, buffer, offset, length);
        answer = shortReply;
    }

    boolean isAnswered()
    {
        return answer != null;
    }

    void send(final QueryReplySink sink)
    {
        sink.onAnswer(connectionId(), nonce(), result, answer, 0, answer.capacity());
    }

    /** Returns the length of the answer that it has kept. */
    int forgetReply()
    {
        final int length = answer == null ? 0 : answer.capacity();
        answer = null;
        return length;
    }

    /** Whether it is short enough to be kept for others. */
    boolean isSpare()
    {
        return array.length == SPARE_LENGTH && replyArray.length <= SPARE_REPLY_LENGTH;
    }
}
