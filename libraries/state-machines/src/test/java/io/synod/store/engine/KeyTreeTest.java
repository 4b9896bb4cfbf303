// SPDX-License-Identifier: Apache-2.0
package io.synod.store.engine;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;

/** Random keys that differ early or late, compared with a sorted map. */
class KeyTreeTest
{
    private static final int RUNS = 200;
    private static final int STEPS = 3_000;
    /** Where an order of signed bytes, or of keys filled up with zeros, goes wrong. */
    private static final byte[] HARD_BYTES = {0, 1, 'a', 0x7f, (byte)0x80, (byte)0xff};

    private static byte[] key(final Random random, final byte[] beginning)
    {
        final int from = random.nextInt(10) == 0 ? random.nextInt(beginning.length + 1) : beginning.length;
        final byte[] key = Arrays.copyOf(beginning, from + random.nextInt(12));
        for (int i = from; i < key.length; i++)
        {
            key[i] = HARD_BYTES[random.nextInt(HARD_BYTES.length)];
        }
        return key;
    }

    @Test
    void keysAreFoundAndReadInTheirOrder()
    {
        for (int run = 0; run < RUNS; run++)
        {
            final Random random = new Random(run);
            final byte[] beginning = new byte[random.nextInt(20)];
            final KeyTree<Version> tree = new KeyTree<>();
            final TreeMap<byte[], Version> expected = new TreeMap<>(Arrays::compareUnsigned);
            for (int step = 0; step < STEPS; step++)
            {
                final byte[] key = key(random, beginning);
                final Version known = tree.get(key);
                assertSame(expected.get(key), known);
                if (known != null && random.nextInt(3) == 0)
                {
                    tree.remove(key);
                    expected.remove(key);
                }
                else
                {
                    final Version version = new Version(key, key, step, 0, 1, 1, 0);
                    tree.put(version);
                    expected.put(key, version);
                }
            }
            final byte[] from = key(random, beginning);
            final List<Version> read = new ArrayList<>();
            tree.scan(from, null, read::add);
            assertEquals(List.copyOf(expected.tailMap(from).values()), read);
        }
    }

    @Test
    void keysAreFoundBelowThoseThatWereRemoved()
    {
        final KeyTree<Version> tree = new KeyTree<>();
        for (int i = 1_000; i < 2_000; i++)
        {
            tree.put(numbered(i));
        }
        for (int i = 1_000; i < 1_300; i++)
        {
            tree.remove(numbered(i).key());
        }
        for (int i = 0; i < 900; i++)
        {
            tree.put(numbered(i));
        }
        for (int i = 0; i < 900; i++)
        {
            assertNotNull(tree.get(numbered(i).key()), "key " + i);
        }
    }

    private static Version numbered(final int number)
    {
        return new Version(String.format("%04d", number).getBytes(StandardCharsets.US_ASCII), null, 1, 0, 0, 0, 0);
    }

    @Test
    void aShortKeyLiesBeforeThoseThatItBegins()
    {
        final KeyTree<Version> tree = new KeyTree<>();
        tree.put(new Version(new byte[]{7, 0, 0}, null, 1, 0, 0, 0, 0));
        tree.put(new Version(new byte[]{7, 0}, null, 1, 0, 0, 0, 0));
        assertNull(tree.get(new byte[]{7}));
        final List<Integer> lengths = new ArrayList<>();
        tree.scan(new byte[0], null, version -> lengths.add(version.key().length));
        assertEquals(List.of(2, 3), lengths);
    }
}
