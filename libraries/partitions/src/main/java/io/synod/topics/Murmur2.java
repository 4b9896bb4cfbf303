// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

/** The 32-bit MurmurHash2 with the seed that Kafka's Java client uses, so both send a key to the same partition. */
final class Murmur2
{
    private static final int SEED = 0x9747b28c;
    private static final int MULTIPLIER = 0x5bd1e995;

    private Murmur2()
    {
    }

    static int partitionOf(final byte[] key, final int partitions)
    {
        return (hash(key) & Integer.MAX_VALUE) % partitions;
    }

    static int hash(final byte[] bytes)
    {
        final int wordsLimit = bytes.length - bytes.length % Integer.BYTES;
        int hash = SEED ^ bytes.length;
        for (int index = 0; index < wordsLimit; index += Integer.BYTES)
        {
            final int word = littleEndian(bytes, index, index + Integer.BYTES) * MULTIPLIER;
            hash = (hash * MULTIPLIER) ^ ((word ^ (word >>> 24)) * MULTIPLIER);
        }
        if (wordsLimit < bytes.length)
        {
            hash = (hash ^ littleEndian(bytes, wordsLimit, bytes.length)) * MULTIPLIER;
        }
        hash = (hash ^ (hash >>> 13)) * MULTIPLIER;
        return hash ^ (hash >>> 15);
    }

    private static int littleEndian(final byte[] bytes, final int from, final int limit)
    {
        int word = 0;
        for (int index = limit - 1; index >= from; index--)
        {
            word = (word << Byte.SIZE) | (bytes[index] & 0xff);
        }
        return word;
    }
}
