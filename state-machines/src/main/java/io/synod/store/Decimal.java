// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.nio.charset.StandardCharsets;

/** Numbers as decimal text, so that people can read them with any tool. */
final class Decimal
{
    private static final int MAX_DIGITS = 20;

    private Decimal()
    {
    }

    /** Adds to a number, where null counts as 0. Returns null if it is not a number, or if the sum overflows. */
    static byte[] sum(final byte[] number, final long delta)
    {
        if (number != null && number.length > MAX_DIGITS)
        {
            return null;
        }
        try
        {
            final long old = number == null ? 0 : Long.parseLong(new String(number, StandardCharsets.US_ASCII));
            return bytes(Math.addExact(old, delta));
        }
        catch (final ArithmeticException | NumberFormatException ex)
        {
            return null;
        }
    }

    static byte[] bytes(final long number)
    {
        return Long.toString(number).getBytes(StandardCharsets.US_ASCII);
    }
}
