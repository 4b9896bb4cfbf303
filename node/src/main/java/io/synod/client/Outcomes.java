// SPDX-License-Identifier: Apache-2.0
package io.synod.client;

import java.util.Arrays;

import io.synod.Appender;

/** The outcomes of a client's latest requests. The table grows on demand, because many clients send few requests. */
final class Outcomes
{
    private static final int REMEMBERED = 1 << 14;

    /** Indexed by request id. The length is a power of two. At its maximum length the array becomes a ring. */
    private long[] outcomes = new long[16];

    /** An outcome is the request's sequence, or a code of {@link Appender}. */
    void put(final long requestId, final long outcome)
    {
        while (requestId >= outcomes.length && outcomes.length < REMEMBERED)
        {
            outcomes = Arrays.copyOf(outcomes, 2 * outcomes.length);
        }
        outcomes[(int)requestId & outcomes.length - 1] = outcome;
    }

    /** {@code first} is the oldest unacknowledged request id, and {@code next} is the next id to be issued. */
    long get(final long requestId, final long first, final long next)
    {
        if (requestId < 1 || requestId >= next)
        {
            throw new IllegalArgumentException(
                "requestId=" + requestId + " has not been issued: the next id is " + next);
        }
        if (requestId <= next - 1 - REMEMBERED)
        {
            return requestId < first ? Appender.FORGOTTEN : Appender.PENDING;
        }
        return outcomes[(int)requestId & outcomes.length - 1];
    }
}
