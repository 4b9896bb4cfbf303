// SPDX-License-Identifier: Apache-2.0
package io.synod.client;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.transport.client.AnswerLimits;

/** A client's unanswered query. The object is reused when the query is complete and has left the send queue. */
final class PendingQuery
{
    /** The number of nonce bits that contain the query's index. With the index, an answer finds its query directly. */
    static final int INDEX_BITS = 12;

    /** Larger buffers are not kept for reuse. */
    private static final int SPARE_LENGTH = 256;

    final UnsafeBuffer text = new UnsafeBuffer(0, 0);
    final int index;
    private byte[] array = {};
    long id;
    long leastSequence;

    /** See {@link io.synod.Consistency#localAt}; negative for any other query. */
    long rank;
    long sentNs;
    int sentTo;
    boolean isWaiting;
    boolean isDue;
    /** Whether the query was sent and can be answered now, so that its answer may soon need buffer space. */
    boolean isInFlight;
    /** Whether a member has reported that it is running the query, and when it did so first and last. */
    boolean isRunning;
    long firstRunningNs;
    long lastRunningNs;

    PendingQuery(final int index)
    {
        this.index = index;
    }

    /** The id that the query's answer echoes. It is negative, because members of 1.1.0 also send session ids there. */
    long nonce()
    {
        return Long.MIN_VALUE | id << INDEX_BITS | index;
    }

    void copyFrom(final DirectBuffer buffer, final int offset, final int length)
    {
        if (length > array.length)
        {
            array = new byte[Math.max(length, SPARE_LENGTH)];
        }
        text.wrap(array, 0, length);
        text.putBytes(0, buffer, offset, length);
    }

    boolean isForLeader()
    {
        return leastSequence == AnswerLimits.LATEST;
    }

    void trim()
    {
        if (array.length > SPARE_LENGTH)
        {
            array = new byte[0];
            text.wrap(array);
        }
    }
}
