// SPDX-License-Identifier: Apache-2.0
package io.synod.services.events;

/**
 * Remembers the position of each key's newest event, in constant space. The answer is never too low. It is too high
 * only if several other keys share the key's bucket, so the events of a single key affect no other.
 */
final class KeyPositions
{
    private static final int BUCKET_BITS = 12;
    private static final int BUCKETS = 1 << BUCKET_BITS;

    static final int HEAP_BYTES = 3 * Long.BYTES * BUCKETS;

    /** For each bucket: the hash and position of its newest event, and the newest position of any other key. */
    private final long[] hashes = new long[BUCKETS];
    private final long[] newest = new long[BUCKETS];
    private final long[] others = new long[BUCKETS];

    /** FNV-1a, with a final multiplication that spreads the last bytes over the upper bits. */
    static long hashOf(final byte[] key, final int from, final int limit)
    {
        long hash = 0xcbf29ce484222325L;
        for (int i = from; i < limit; i++)
        {
            hash = (hash ^ key[i] & 0xff) * 0x100000001b3L;
        }
        return hash * 0x9E3779B97F4A7C15L;
    }

    private static int bucketOf(final long hash)
    {
        return (int)(hash >>> Long.SIZE - BUCKET_BITS);
    }

    /** Positions must be added in ascending order. */
    void add(final long hash, final long position)
    {
        final int bucket = bucketOf(hash);
        if (hashes[bucket] != hash)
        {
            hashes[bucket] = hash;
            others[bucket] = newest[bucket];
        }
        newest[bucket] = position;
    }

    /** Adds events that all follow those of this instance. */
    void addAll(final KeyPositions later)
    {
        for (int bucket = 0; bucket < BUCKETS; bucket++)
        {
            if (later.newest[bucket] != 0)
            {
                add(later.hashes[bucket], later.newest[bucket]);
                others[bucket] = Math.max(others[bucket], later.others[bucket]);
            }
        }
    }

    /** Returns a position after which the key has no event. */
    long newestOf(final long hash)
    {
        final int bucket = bucketOf(hash);
        return hashes[bucket] == hash ? newest[bucket] : others[bucket];
    }
}
