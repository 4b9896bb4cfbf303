// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.tree;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** Builds requests of ZooKeeper's protocol, each with a length prefix and space for its xid. */
final class Request
{
    static final int CREATE = 1;
    static final int GET_DATA = 4;
    static final int SET_DATA = 5;
    static final int MULTI = 14;
    static final int CLOSE_SESSION = -11;

    private static final int MULTI_HEAD_LENGTH = 2 * Integer.BYTES + 1;
    private static final int ALL_PERMISSIONS = 31;
    private static final int PASSWORD_LENGTH = 16;

    private Request()
    {
    }

    private static ByteBuffer begin(final int type, final int length)
    {
        return ByteBuffer.allocateDirect(3 * Integer.BYTES + length).putInt(0).putInt(0).putInt(type);
    }

    private static ByteBuffer end(final ByteBuffer request)
    {
        return request.flip().putInt(0, request.limit() - Integer.BYTES);
    }

    static ByteBuffer connect(final int timeoutMs)
    {
        final ByteBuffer request = ByteBuffer.allocateDirect(64);
        request.putInt(0).putInt(0).putLong(0).putInt(timeoutMs).putLong(0);
        request.putInt(PASSWORD_LENGTH).put(new byte[PASSWORD_LENGTH]).put((byte)0);
        return end(request);
    }

    private static void put(final ByteBuffer to, final byte[] bytes)
    {
        to.putInt(bytes.length).put(bytes);
    }

    private static void put(final ByteBuffer to, final String text)
    {
        put(to, text.getBytes(StandardCharsets.UTF_8));
    }

    /** A persistent node with an open ACL. */
    static ByteBuffer create(final String path, final byte[] data)
    {
        final ByteBuffer request = begin(CREATE, 64 + path.length() + data.length);
        put(request, path);
        put(request, data);
        request.putInt(1).putInt(ALL_PERMISSIONS);
        put(request, "world");
        put(request, "anyone");
        return end(request.putInt(0));
    }

    /** Sets the data of a node, whatever its version. */
    static ByteBuffer setData(final String path, final byte[] data)
    {
        final ByteBuffer request = begin(SET_DATA, 64 + path.length() + data.length);
        put(request, path);
        put(request, data);
        return end(request.putInt(-1));
    }

    static ByteBuffer getData(final String path, final boolean isWatching)
    {
        final ByteBuffer request = begin(GET_DATA, 64 + path.length());
        put(request, path);
        return end(request.put((byte)(isWatching ? 1 : 0)));
    }

    /** Several requests of one type, which are applied atomically. */
    static ByteBuffer multi(final int type, final ByteBuffer... parts)
    {
        int length = MULTI_HEAD_LENGTH;
        for (final ByteBuffer part : parts)
        {
            length += MULTI_HEAD_LENGTH + part.limit();
        }
        final ByteBuffer request = begin(MULTI, length);
        for (final ByteBuffer part : parts)
        {
            request.putInt(type).put((byte)0).putInt(-1).put(part.position(3 * Integer.BYTES));
        }
        return end(request.putInt(-1).put((byte)1).putInt(-1));
    }

    static ByteBuffer closeSession()
    {
        return end(begin(CLOSE_SESSION, 0));
    }
}
