// SPDX-License-Identifier: Apache-2.0
package io.synod.machine;

import java.nio.ByteOrder;

import org.agrona.DirectBuffer;
import org.agrona.collections.LongLongConsumer;

import io.synod.ReplicatedStateMachine;

/**
 * Hashes the answers of state machines that have no digest, separately for each period of replicated time. A {@link
 * StateSample} has the hashes of the last two periods with answers as further parts, whose keys depend on the period
 * and on the set of state machines. So exactly those members compare a hash that have applied its whole period with
 * the same state machines, and no snapshot has to store it.
 */
final class AnswerHashes
{
    /** A period has 2^32 ns. Members sample several times in each, so they compare every hash after its last answer. */
    private static final int PERIOD_SHIFT = 32;
    private static final long NONE = -1;
    private static final long MIX = 0xC2B2AE3D27D4EB4FL;

    private long machinesKey;
    /** The period of the restored snapshot, whose earlier answers are unknown. */
    private long partialPeriod = NONE;
    private long period = NONE;
    private long hash;
    private long previousPeriod = NONE;
    private long previousHash;

    AnswerHashes(final ReplicatedStateMachine machine)
    {
        machine.versionParts((code, key) -> machinesKey += mix(MIX, key));
    }

    private static long mix(final long state, final long value)
    {
        final long product = (state ^ value) * MIX;
        return (product ^ product >>> Integer.SIZE) + 1;
    }

    void add(final long timeNs, final long sequence, final DirectBuffer answer, final int offset, final int length)
    {
        final long periodNow = timeNs >>> PERIOD_SHIFT;
        if (periodNow == partialPeriod)
        {
            return;
        }
        if (periodNow != period)
        {
            previousPeriod = period;
            previousHash = hash;
            period = periodNow;
            hash = 0;
        }
        hash = hashOf(hash, sequence, answer, offset, length);
    }

    static long hashOf(
        final long hash, final long sequence, final DirectBuffer answer, final int offset, final int length)
    {
        long next = mix(mix(hash, sequence), length);
        int at = 0;
        for (; at <= length - Long.BYTES; at += Long.BYTES)
        {
            next = mix(next, answer.getLong(offset + at, ByteOrder.LITTLE_ENDIAN));
        }
        for (; at < length; at++)
        {
            next = mix(next, answer.getByte(offset + at));
        }
        return next;
    }

    /** Passes the key and the value of each hash. */
    void forEach(final LongLongConsumer hashes)
    {
        if (period != NONE)
        {
            hashes.accept(mix(machinesKey, period), hash);
        }
        if (previousPeriod != NONE)
        {
            hashes.accept(mix(machinesKey, previousPeriod), previousHash);
        }
    }

    void onRestored(final long timeNs)
    {
        partialPeriod = timeNs >>> PERIOD_SHIFT;
        period = NONE;
        previousPeriod = NONE;
    }
}
