// SPDX-License-Identifier: Apache-2.0
package io.synod.client;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.transport.client.MachineReplies;

/** A query of a client that has no answer yet. Used again for others when it is neither waiting nor due. */
final class PendingQuery
{
    /** The place of a query is a part of its nonce, so that an answer finds it without a search. */
    static final int PLACE_BITS = 12;

    /** The memory of a longer one is not kept. */
    private static final int SPARE_LENGTH = 256;

    final UnsafeBuffer text = new UnsafeBuffer(0, 0);
    final int place;
    private byte[] array = {};
    long id;
    long leastSequence;
    long sentNs;
    int sentTo;
    boolean isWaiting;
    boolean isDue;
    /** Whether it was sent and can be answered now, so that its answer may need room soon. */
    boolean isUnderWay;

    PendingQuery(final int place)
    {
        this.place = place;
    }

    /** Below 0, because members name a session in the same field, and its id is above. */
    long nonce()
    {
        return Long.MIN_VALUE | id << PLACE_BITS | place;
    }

    static boolean isNonce(final long source)
    {
        return source < 0;
    }

    void take(final DirectBuffer buffer, final int offset, final int length)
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
        return leastSequence == MachineReplies.LATEST;
    }

    /** Frees what only a long text needs. */
    void trim()
    {
        if (array.length > SPARE_LENGTH)
        {
            array = new byte[0];
            text.wrap(array);
        }
    }
}
