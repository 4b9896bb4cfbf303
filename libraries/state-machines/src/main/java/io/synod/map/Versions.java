// SPDX-License-Identifier: Apache-2.0
package io.synod.map;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Encodes a key's value for storage in the {@link Table}. While a snapshot still needs the key's earlier (frozen)
 * value, both are stored. Null means a missing key.
 * <pre>
 *   SINGLE  value
 *   CHANGED length of the frozen value, or -1; frozen value; value
 *   REMOVED length of the frozen value; frozen value
 * </pre>
 */
final class Versions
{
    private static final byte SINGLE = 0;
    private static final byte CHANGED = 1;
    private static final byte REMOVED = 2;
    private static final int HEADER_LENGTH = 1 + Integer.BYTES;

    private Versions()
    {
    }

    static byte[] single(final byte[] value)
    {
        return value == null ? null : ByteBuffer.allocate(1 + value.length).put(SINGLE).put(value).array();
    }

    static byte[] both(final byte[] frozen, final byte[] value)
    {
        if (frozen == null && value == null)
        {
            return null;
        }
        final int frozenLength = frozen == null ? 0 : frozen.length;
        final ByteBuffer stored =
            ByteBuffer.allocate(HEADER_LENGTH + frozenLength + (value == null ? 0 : value.length));
        stored.put(value == null ? REMOVED : CHANGED).putInt(frozen == null ? -1 : frozenLength);
        if (frozen != null)
        {
            stored.put(frozen);
        }
        if (value != null)
        {
            stored.put(value);
        }
        return stored.array();
    }

    static boolean isSingle(final byte[] stored)
    {
        return stored[0] == SINGLE;
    }

    /** The value that the key has now. */
    static byte[] valueOf(final byte[] stored)
    {
        if (stored == null || stored[0] == REMOVED)
        {
            return null;
        }
        final int start = stored[0] == SINGLE ? 1 : HEADER_LENGTH + Math.max(0, frozenLength(stored));
        return Arrays.copyOfRange(stored, start, stored.length);
    }

    /** The value that the key had when the snapshot began. */
    static byte[] frozenOf(final byte[] stored)
    {
        if (stored == null || stored[0] == SINGLE)
        {
            return valueOf(stored);
        }
        final int length = frozenLength(stored);
        return length < 0 ? null : Arrays.copyOfRange(stored, HEADER_LENGTH, HEADER_LENGTH + length);
    }

    private static int frozenLength(final byte[] stored)
    {
        return ByteBuffer.wrap(stored).getInt(1);
    }
}
