// SPDX-License-Identifier: Apache-2.0
package io.synod.support;

import org.agrona.DirectBuffer;

/** Helpers for Agrona's buffers. */
public final class Buffers
{
    private Buffers()
    {
    }

    /** Copies a range of a buffer into a new array. */
    public static byte[] copy(final DirectBuffer buffer, final int offset, final int length)
    {
        final byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        return bytes;
    }
}
