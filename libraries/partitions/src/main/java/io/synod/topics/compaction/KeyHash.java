// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.compaction;

import java.nio.ByteOrder;

import org.agrona.DirectBuffer;

/**
 * SipHash-2-4 with an output of 128 bits. Two keys with the same hash would replace each other, so the hash has a
 * secret that clients cannot know.
 */
final class KeyHash
{
    /** The result of the last call of {@link #compute}. */
    long low;
    long high;

    private final long secret0;
    private final long secret1;
    private long v0;
    private long v1;
    private long v2;
    private long v3;

    KeyHash(final long secret0, final long secret1)
    {
        this.secret0 = secret0;
        this.secret1 = secret1;
    }

    void compute(final DirectBuffer buffer, final int offset, final int length)
    {
        v0 = secret0 ^ 0x736f6d6570736575L;
        v1 = secret1 ^ 0x646f72616e646f6dL ^ 0xee;
        v2 = secret0 ^ 0x6c7967656e657261L;
        v3 = secret1 ^ 0x7465646279746573L;
        final int whole = length & -Long.BYTES;
        for (int at = 0; at < whole; at += Long.BYTES)
        {
            absorb(buffer.getLong(offset + at, ByteOrder.LITTLE_ENDIAN));
        }
        long last = (long)length << 56;
        for (int at = whole; at < length; at++)
        {
            last |= (buffer.getByte(offset + at) & 0xffL) << (Byte.SIZE * (at - whole));
        }
        absorb(last);
        v2 ^= 0xee;
        mix(4);
        low = v0 ^ v1 ^ v2 ^ v3;
        v1 ^= 0xdd;
        mix(4);
        high = v0 ^ v1 ^ v2 ^ v3;
    }

    private void absorb(final long word)
    {
        v3 ^= word;
        mix(2);
        v0 ^= word;
    }

    private void mix(final int rounds)
    {
        for (int round = 0; round < rounds; round++)
        {
            v0 += v1;
            v2 += v3;
            v1 = Long.rotateLeft(v1, 13) ^ v0;
            v3 = Long.rotateLeft(v3, 16) ^ v2;
            v0 = Long.rotateLeft(v0, 32) + v3;
            v2 += v1;
            v1 = Long.rotateLeft(v1, 17) ^ v2;
            v3 = Long.rotateLeft(v3, 21) ^ v0;
            v2 = Long.rotateLeft(v2, 32);
        }
    }
}
