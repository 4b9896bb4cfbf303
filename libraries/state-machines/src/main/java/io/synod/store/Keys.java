// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;

/** Converts between keys, which are bytes, and the strings that most applications use. */
final class Keys
{
    /** The maximum number of bytes that {@link #inOrder} appends. */
    static final int ORDER_LENGTH = 25;
    private static final byte[] DIGITS = "0123456789abcdef".getBytes(StandardCharsets.US_ASCII);

    private Keys()
    {
    }

    static byte[] bytes(final String key)
    {
        Objects.requireNonNull(key, "key must not be null");
        return checked(key.getBytes(StandardCharsets.UTF_8));
    }

    static byte[] checked(final byte[] key)
    {
        Objects.requireNonNull(key, "key must not be null");
        if (key.length == 0 || key.length > Store.MAX_KEY_LENGTH)
        {
            throw new IllegalArgumentException("a key of " + key.length + " bytes must have 1 to " +
                Store.MAX_KEY_LENGTH);
        }
        return key;
    }

    static String text(final byte[] key)
    {
        return new String(key, StandardCharsets.UTF_8);
    }

    /**
     * Returns a key that sorts after all keys generated earlier for the prefix. {@code part} is the change's index in
     * its revision.
     */
    static byte[] inOrder(final byte[] prefix, final long revision, final int part)
    {
        final byte[] key = Arrays.copyOf(prefix, prefix.length + (part == 0 ? 16 : ORDER_LENGTH));
        writeHex(key, prefix.length, 16, revision);
        if (part > 0)
        {
            key[prefix.length + 16] = '-';
            writeHex(key, prefix.length + 17, 8, part);
        }
        return key;
    }

    private static void writeHex(final byte[] to, final int at, final int digits, final long number)
    {
        for (int i = 0; i < digits; i++)
        {
            to[at + i] = DIGITS[(int)(number >>> 4 * (digits - 1 - i)) & 15];
        }
    }
}
