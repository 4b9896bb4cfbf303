// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions.protocol;

import java.nio.charset.StandardCharsets;

import io.synod.messaging.codec.FieldReader;
import io.synod.store.Store;
import io.synod.support.FieldWriter;

/**
 * An operation that adds {@code delta} to a key's value, which is a decimal number. Sums wrap around, so adds can be
 * applied in any order.
 */
@SuppressWarnings("ArrayRecordComponent")
public record KeyAdd(byte[] key, long delta)
{
    private static final int MAX_DIGITS = 20;

    /** Returns whether a value is a number that can be added to. Null means a missing key, and counts as 0. */
    public static boolean isNumber(final byte[] value)
    {
        if (value != null && value.length > MAX_DIGITS)
        {
            return false;
        }
        try
        {
            numberOf(value);
            return true;
        }
        catch (final NumberFormatException ex)
        {
            return false;
        }
    }

    public static long numberOf(final byte[] value)
    {
        return value == null ? 0 : Long.parseLong(new String(value, StandardCharsets.US_ASCII));
    }

    /** Returns the sum. The value must be {@linkplain #isNumber a number}. */
    public byte[] addTo(final byte[] value)
    {
        return Long.toString(numberOf(value) + delta).getBytes(StandardCharsets.US_ASCII);
    }

    public int length()
    {
        return Integer.BYTES + key.length + Long.BYTES;
    }

    public void write(final FieldWriter out)
    {
        out.writeBytes(key).writeLong(delta);
    }

    public static KeyAdd read(final FieldReader in)
    {
        final KeyAdd add = new KeyAdd(in.readBytes(), in.readLong());
        FieldReader.require(add.key.length > 0 && add.key.length <= Store.MAX_KEY_LENGTH, "a key's length is bad");
        return add;
    }
}
