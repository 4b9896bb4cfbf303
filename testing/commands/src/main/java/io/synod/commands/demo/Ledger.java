// SPDX-License-Identifier: Apache-2.0
package io.synod.commands.demo;

import java.util.Arrays;

import org.agrona.DirectBuffer;

/**
 * Records each command that the demo has offered, and its outcome, by request id. {@link OrderCheck} compares the log
 * with these records.
 */
final class Ledger
{
    private static final long PENDING = 0;
    private static final long UNKNOWN = -1;

    private static final int INITIAL_CAPACITY = 1 << 14;
    private static final long FNV_BASIS = 0xcbf29ce484222325L;
    private static final long FNV_PRIME = 0x100000001b3L;

    private long[] hashes = new long[INITIAL_CAPACITY];
    private long[] dueNs = new long[INITIAL_CAPACITY];
    private long[] sequences = new long[INITIAL_CAPACITY];
    private int offered;
    private int acknowledged;
    private int unknown;
    private long lastSequence;

    static long hash(final DirectBuffer buffer, final int offset, final int length)
    {
        long hash = FNV_BASIS ^ length;
        for (int i = 0; i < length; i++)
        {
            hash = (hash ^ buffer.getByte(offset + i) & 0xFF) * FNV_PRIME;
        }
        return hash;
    }

    /** Records an offered command. Request ids are consecutive, starting at 1. */
    void offer(final long requestId, final long hash, final long whenNs)
    {
        offered = Math.toIntExact(requestId);
        if (offered >= hashes.length)
        {
            hashes = Arrays.copyOf(hashes, 2 * hashes.length);
            dueNs = Arrays.copyOf(dueNs, 2 * dueNs.length);
            sequences = Arrays.copyOf(sequences, 2 * sequences.length);
        }
        hashes[offered] = hash;
        dueNs[offered] = whenNs;
    }

    void acknowledge(final long requestId, final long sequence)
    {
        sequences[(int)requestId] = sequence;
        lastSequence = Math.max(lastSequence, sequence);
        acknowledged++;
    }

    void markUnknown(final long requestId)
    {
        sequences[(int)requestId] = UNKNOWN;
        unknown++;
    }

    int offered()
    {
        return offered;
    }

    int acknowledged()
    {
        return acknowledged;
    }

    int unknown()
    {
        return unknown;
    }

    int pending()
    {
        return offered - acknowledged - unknown;
    }

    long lastSequence()
    {
        return lastSequence;
    }

    long dueNs(final long requestId)
    {
        return dueNs[(int)requestId];
    }

    boolean isAcknowledged(final int requestId)
    {
        return sequences[requestId] > PENDING;
    }

    long sequence(final int requestId)
    {
        return sequences[requestId];
    }

    long hash(final int requestId)
    {
        return hashes[requestId];
    }
}
