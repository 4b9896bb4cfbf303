// SPDX-License-Identifier: Apache-2.0
package io.synod.services.events;

import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;

/** The bytes of an event in the heap and in files: as in an {@link EventPage}, but without the position. */
final class StoredEvent
{
    /** The space that the lengths of the key and the JSON take. */
    static final int FRAMING = Short.BYTES + Integer.BYTES;

    private StoredEvent()
    {
    }

    static byte[] encode(final byte[] key, final byte[] json)
    {
        return ByteBuffer.allocate(FRAMING + key.length + json.length)
            .putShort((short)key.length).put(key).putInt(json.length).put(json).array();
    }

    static ByteBuffer keyOf(final byte[] bytes, final int index)
    {
        return ByteBuffer.wrap(bytes, index + Short.BYTES, EventQuery.endOfKey(bytes, index) - index - Short.BYTES);
    }

    static long hashOf(final byte[] bytes, final int index)
    {
        return KeyPositions.hashOf(bytes, index + Short.BYTES, EventQuery.endOfKey(bytes, index));
    }

    static int endOf(final byte[] bytes, final int index)
    {
        final int endOfKey = EventQuery.endOfKey(bytes, index);
        return endOfKey + Integer.BYTES + ByteBuffer.wrap(bytes).getInt(endOfKey);
    }

    /** Writes the key and the JSON as two {@link Blocks}. */
    static void writeTo(final DataOutputStream out, final byte[] event) throws IOException
    {
        out.writeInt(keyOf(event, 0).remaining());
        out.write(event, Short.BYTES, event.length - Short.BYTES);
    }
}
