// SPDX-License-Identifier: Apache-2.0
package io.synod.map;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Encodes commands, queries and responses: a kind byte, followed by length-prefixed fields or by numbers. */
final class Message
{
    /** Command: keys and their new values; null removes a key. Response: how many of the keys existed. */
    static final int SET = 1;
    /** Command: a key, its expected value and its new value. Null means absent. */
    static final int SWAP = 2;
    /** Command: the new limit. */
    static final int RESIZE = 3;
    /** Query: a key. Response: the raw value. */
    static final int GET = 4;
    /** Query without fields. Response: entries, bytes and the limit. */
    static final int STATUS = 5;

    /** Response: success. The remaining constants are responses too. */
    static final int DONE = 0;
    /** The key had another value, or none. */
    static final int NOT_DONE = 1;
    /** The map is full. An error message follows, as it does for {@link #REFUSED}. */
    static final int FULL = 2;
    static final int REFUSED = 3;

    private static final int NULL = -1;

    private Message()
    {
    }

    static byte[] of(final int kind, final List<byte[]> fields)
    {
        long length = 1;
        for (final byte[] field : fields)
        {
            length += Integer.BYTES + (field == null ? 0 : field.length);
        }
        if (length > Integer.MAX_VALUE - 8)
        {
            throw new IllegalArgumentException(length + " bytes are too many for a command");
        }
        final ByteBuffer out = ByteBuffer.allocate((int)length).put((byte)kind);
        for (final byte[] field : fields)
        {
            out.putInt(field == null ? NULL : field.length);
            if (field != null)
            {
                out.put(field);
            }
        }
        return out.array();
    }

    static byte[] ofNumbers(final int kind, final long... numbers)
    {
        final ByteBuffer out = ByteBuffer.allocate(1 + numbers.length * Long.BYTES).put((byte)kind);
        for (final long number : numbers)
        {
            out.putLong(number);
        }
        return out.array();
    }

    static byte[] ofBytes(final int kind, final byte[] bytes)
    {
        return ByteBuffer.allocate(1 + bytes.length).put((byte)kind).put(bytes).array();
    }

    static byte[] ofText(final int kind, final String text)
    {
        return ofBytes(kind, text.getBytes(StandardCharsets.UTF_8));
    }

    static List<byte[]> readFields(final ByteBuffer in)
    {
        final List<byte[]> fields = new ArrayList<>();
        while (in.hasRemaining())
        {
            final int length = in.getInt();
            if (length < NULL || length > in.remaining())
            {
                throw new BufferUnderflowException();
            }
            fields.add(length == NULL ? null : readBytes(in, length));
        }
        return fields;
    }

    static byte[] readBytes(final ByteBuffer in)
    {
        return readBytes(in, in.remaining());
    }

    static String readText(final ByteBuffer in)
    {
        return new String(readBytes(in), StandardCharsets.UTF_8);
    }

    private static byte[] readBytes(final ByteBuffer in, final int length)
    {
        final byte[] bytes = new byte[length];
        in.get(bytes);
        return bytes;
    }
}
