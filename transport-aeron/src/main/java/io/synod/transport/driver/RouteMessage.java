// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.driver;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * A datagram with which a client sets up a {@link ReturnRoute} and keeps it open, or a member's answer to it.
 * <pre>
 *   0        4           8      12      20       28        44     48
 *   +--------+-----------+------+-------+--------+---------+------+
 *   | "SYNR" | 0 0 FF FF | kind | token | cookie | address | port |
 *   +--------+-----------+------+-------+--------+---------+------+
 * </pre>
 * Numbers are big-endian. Aeron sees the datagram as an extension frame. An answer is as long as its request.
 *
 * @param token  the client's random name for the route.
 * @param cookie a value that the member derives from the source address that it saw. A request that returns it proves
 *     that the client receives datagrams there.
 * @param seen   in an answer, the request's source address, encoded by {@link #bytesOf}.
 */
public record RouteMessage(int kind, long token, long cookie, ByteBuffer seen)
{
    public static final int LENGTH = 48;

    public static final int REQUEST = 1;
    /** An answer that supplies a new cookie, because the request's cookie was not valid. */
    public static final int CHALLENGE = 2;
    /** An answer that confirms the route to the request's source address. */
    public static final int CONFIRMATION = 3;

    private static final long MAGIC = 0x53594E52_0000FFFFL;
    private static final int HOST_LENGTH = 16;
    private static final int ADDRESS_LENGTH = HOST_LENGTH + Integer.BYTES;

    public static RouteMessage request(final long token, final long cookie)
    {
        return new RouteMessage(REQUEST, token, cookie, ByteBuffer.allocate(ADDRESS_LENGTH));
    }

    /** Encodes an address and its port. An IPv4 address is padded with zeros. */
    public static ByteBuffer bytesOf(final InetSocketAddress address)
    {
        return ByteBuffer.allocate(ADDRESS_LENGTH)
            .put(Arrays.copyOf(address.getAddress().getAddress(), HOST_LENGTH)).putInt(address.getPort()).flip();
    }

    /** Whether a datagram that ends at the buffer's position may be a route message. Does not allocate. */
    public static boolean mayBe(final ByteBuffer datagram)
    {
        return datagram.position() == LENGTH && datagram.get(6) == -1 && datagram.get(7) == -1;
    }

    /** Reads a buffer's remaining bytes without moving its position. Returns null if they are not a route message. */
    public static RouteMessage decode(final ByteBuffer content)
    {
        final ByteBuffer in = content.slice();
        if (in.remaining() != LENGTH || in.getLong() != MAGIC)
        {
            return null;
        }
        return new RouteMessage(in.getInt(), in.getLong(), in.getLong(), in.slice());
    }

    public ByteBuffer encode()
    {
        return ByteBuffer.allocate(LENGTH)
            .putLong(MAGIC).putInt(kind).putLong(token).putLong(cookie).put(seen.duplicate()).flip();
    }
}
