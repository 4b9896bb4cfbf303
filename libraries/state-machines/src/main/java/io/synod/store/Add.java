// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.nio.charset.StandardCharsets;

import io.synod.support.FieldWriter;

/** A transaction step that adds to the number stored in a key. Created by {@link Op#add}. */
public final class Add extends Op
{
    private static final int MAX_DIGITS = 20;

    final byte[] key;
    private final long delta;

    Add(final byte[] key, final long delta)
    {
        this.key = key;
        this.delta = delta;
    }

    /** Adds the delta to a decimal number (0 if null). Returns null if it is not a number, or on overflow. */
    byte[] addTo(final byte[] number)
    {
        if (number != null && number.length > MAX_DIGITS)
        {
            return null;
        }
        try
        {
            final long old = number == null ? 0 : Long.parseLong(new String(number, StandardCharsets.US_ASCII));
            return Long.toString(Math.addExact(old, delta)).getBytes(StandardCharsets.US_ASCII);
        }
        catch (final ArithmeticException | NumberFormatException ex)
        {
            return null;
        }
    }

    @Override
    void write(final FieldWriter out)
    {
        out.writeByte(ADD);
        out.writeBytes(key);
        out.writeLong(delta);
    }
}
