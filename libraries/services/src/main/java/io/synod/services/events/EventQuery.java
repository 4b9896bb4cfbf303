// SPDX-License-Identifier: Apache-2.0
package io.synod.services.events;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.Objects;

/**
 * The query for events: the byte 1, the position after which to read as a long, and any number of keys. Each key is a
 * short with its length, and UTF-8.
 */
public final class EventQuery
{
    /** The maximum length of a key in UTF-8. */
    public static final int MAX_KEY_LENGTH = 1000;

    /** As a position: start at the oldest event in the {@link EventBuffer}. */
    public static final long OLDEST = 0;

    /** As a position: return no event, and do not wait. */
    public static final long NONE = -1;

    /** The first byte, with which no JSON starts. */
    public static final byte MARK = 1;

    static final int HEADER_LENGTH = 1 + Long.BYTES;

    private EventQuery()
    {
    }

    /** Returns a key in UTF-8, or throws {@link IllegalArgumentException} if it is empty or too long. */
    public static byte[] keyBytes(final String key)
    {
        final byte[] bytes = Objects.requireNonNull(key, "key must not be null").getBytes(StandardCharsets.UTF_8);
        if (bytes.length == 0 || bytes.length > MAX_KEY_LENGTH)
        {
            throw new IllegalArgumentException(
                "a key has " + bytes.length + " bytes in UTF-8, but must have from 1 to " + MAX_KEY_LENGTH);
        }
        return bytes;
    }

    public static byte[] encode(final long after, final Collection<byte[]> keys)
    {
        final ByteBuffer out =
            ByteBuffer.allocate(HEADER_LENGTH + keys.stream().mapToInt(key -> Short.BYTES + key.length).sum());
        out.put(MARK).putLong(after);
        keys.forEach(key -> out.putShort((short)key.length).put(key));
        return out.array();
    }

    /** Returns a copy of a query, with another position. */
    public static byte[] withPosition(final byte[] query, final long after)
    {
        return ByteBuffer.wrap(query.clone()).putLong(1, after).array();
    }

    /** Whether a request is meant as a query for events. */
    public static boolean isOne(final byte[] request, final int length)
    {
        return length >= HEADER_LENGTH && request[0] == MARK;
    }

    /** Whether the query is well formed, and all its keys start with a prefix. */
    public static boolean isWithin(final byte[] prefix, final byte[] query, final int length)
    {
        int at = HEADER_LENGTH;
        while (at + Short.BYTES <= length)
        {
            final int from = at + Short.BYTES;
            at = endOfKey(query, at);
            if (at > length || at - from < prefix.length ||
                !Arrays.equals(query, from, from + prefix.length, prefix, 0, prefix.length))
            {
                return false;
            }
        }
        return at == length;
    }

    /** Returns the end of the key whose length is at an index. */
    static int endOfKey(final byte[] query, final int index)
    {
        return index + Short.BYTES + ((query[index] & 0xff) << Byte.SIZE | query[index + 1] & 0xff);
    }
}
