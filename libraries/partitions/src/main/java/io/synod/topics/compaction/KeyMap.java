// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.compaction;

import java.security.SecureRandom;

import org.agrona.DirectBuffer;

/** Maps a fixed number of keys to their latest sequences. It stores only their {@link KeyHash}es. */
final class KeyMap
{
    /** A slot has the two halves of a hash and a sequence, and a quarter of the slots stay empty. */
    static final int BYTES_PER_KEY = 32;

    private static final int SLOT_LENGTH = 3;
    private static final SecureRandom SECRETS = new SecureRandom();

    private final KeyHash hash = new KeyHash(SECRETS.nextLong(), SECRETS.nextLong());
    private final int capacity;
    private final long[] slots;
    private int size;

    KeyMap(final int capacity)
    {
        this.capacity = capacity;
        slots = new long[(capacity + capacity / 3 + 1) * SLOT_LENGTH];
    }

    /** Returns false if the key is new and the map is full. Sequences are positive. */
    boolean put(final DirectBuffer record, final RecordKey key, final long sequence)
    {
        final int at = find(record, key);
        if (slots[at] == 0)
        {
            if (size == capacity)
            {
                return false;
            }
            size++;
            slots[at + 1] = hash.low;
            slots[at + 2] = hash.high;
        }
        slots[at] = sequence;
        return true;
    }

    /** Returns 0 for an unknown key. */
    long get(final DirectBuffer record, final RecordKey key)
    {
        return size == 0 ? 0 : slots[find(record, key)];
    }

    private int find(final DirectBuffer record, final RecordKey key)
    {
        hash.compute(record, key.offset, key.length);
        int at = (int)((hash.low >>> Integer.SIZE) * (slots.length / SLOT_LENGTH) >>> Integer.SIZE) * SLOT_LENGTH;
        while (slots[at] != 0 && (slots[at + 1] != hash.low || slots[at + 2] != hash.high))
        {
            at = at + SLOT_LENGTH == slots.length ? 0 : at + SLOT_LENGTH;
        }
        return at;
    }
}
