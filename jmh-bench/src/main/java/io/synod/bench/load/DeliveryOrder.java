// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.load;

/** Condenses the order in which a member has received messages, so that members can compare theirs. */
final class DeliveryOrder
{
    private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

    /** By sender. */
    private final long[] nextNumbers;
    private long count;
    private long hash;
    /** The first gap or duplicate; null if there is none. */
    private String fault;

    DeliveryOrder(final int senders)
    {
        nextNumbers = new long[senders];
    }

    /** Each sender numbers its messages from 0. */
    void add(final int sender, final long number)
    {
        if (number != nextNumbers[sender] && fault == null)
        {
            fault = "got message " + number + " of member " + sender + " instead of " + nextNumbers[sender];
        }
        nextNumbers[sender] = number + 1;
        hash = Long.rotateLeft((hash + sender + 1) * MULTIPLIER, Integer.SIZE);
        count++;
    }

    long count()
    {
        return count;
    }

    /** Starts with the count, unless there was a gap or a duplicate. Equal for members with the same order. */
    String summary()
    {
        return fault != null ? fault : count + " messages with the hash " + Long.toHexString(hash);
    }
}
