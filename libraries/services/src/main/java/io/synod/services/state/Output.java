// SPDX-License-Identifier: Apache-2.0
package io.synod.services.state;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/** A buffer of encoded bytes that have not been passed on yet. {@link Input} reads them. */
final class Output
{
    private static final int MAX_NUMBER_LENGTH = 10;

    private final Map<String, Integer> names = new HashMap<>();
    private byte[] bytes = new byte[64];
    private int length;

    int length()
    {
        return length;
    }

    /** Empties the buffer. The result is valid until the next write. */
    ByteBuffer take()
    {
        final ByteBuffer taken = ByteBuffer.wrap(bytes, 0, length);
        length = 0;
        return taken;
    }

    private void reserve(final int count)
    {
        if (bytes.length - length < count)
        {
            bytes = Arrays.copyOf(bytes, Math.max(Math.addExact(length, count), 2 * bytes.length));
        }
    }

    /** Writes seven bits in each byte, starting with the lowest. */
    void unsigned(final long number)
    {
        reserve(MAX_NUMBER_LENGTH);
        long rest = number;
        for (; rest >>> 7 != 0; rest >>>= 7)
        {
            bytes[length++] = (byte)(rest | 0x80);
        }
        bytes[length++] = (byte)rest;
    }

    void signed(final long number)
    {
        unsigned((number << 1) ^ (number >> 63));
    }

    @SuppressWarnings("EnumOrdinal") // Golden files pin the order.
    void code(final Enum<?> constant)
    {
        unsigned(constant.ordinal());
    }

    /** Writes each char as a number, because UTF-8 would lose an unpaired surrogate. */
    void text(final String text)
    {
        unsigned(text.length());
        for (int i = 0; i < text.length(); i++)
        {
            unsigned(text.charAt(i));
        }
    }

    /** Writes the number of a name, and at its first use its text. */
    void name(final String name)
    {
        final Integer known = names.get(name);
        unsigned(known == null ? names.size() : known);
        if (known == null)
        {
            names.put(name, names.size());
            text(name);
        }
    }

    void block(final byte[] block)
    {
        unsigned(block.length);
        raw(block, 0, block.length);
    }

    void raw(final byte[] source, final int offset, final int count)
    {
        reserve(count);
        System.arraycopy(source, offset, bytes, length, count);
        length += count;
    }

    /** Pads the length, so that malformed input cannot make the reader allocate a huge array. */
    void arrayLength(final int items)
    {
        unsigned(items);
        for (int i = 0; i < items / Input.ITEMS_PER_PADDING; i++)
        {
            unsigned(0);
        }
    }
}
