// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.driver;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;

/** Answers probes, which are plain datagrams that arrive at the media driver's sockets but are not for Aeron. */
public interface ProbeHandler
{
    /** The first four bytes of an unencrypted probe, in big-endian order. */
    int MAGIC = 0x53594E4F;

    /** The next four bytes of a query. */
    int QUERY = '?' << 24;

    /** The length of an unencrypted probe. */
    int LENGTH = 512;

    /** Whether a datagram that ends at the buffer's position is an unencrypted query. */
    static boolean isQuery(final ByteBuffer datagram)
    {
        // Aeron's buffer is little-endian, and a duplicate is big-endian.
        return datagram.position() == LENGTH && datagram.get(0) == (byte)(MAGIC >>> 24) &&
            datagram.get(Integer.BYTES) == (byte)(QUERY >>> 24) &&
            datagram.duplicate().getLong(0) == ((long)MAGIC << Integer.SIZE | QUERY);
    }

    /** Requires probes to be encrypted from now on. Unencrypted probes get no reply. */
    void openWith(SealedSockets sealed);

    /** Adds a socket at which probes arrive. */
    void listen(DatagramChannel socket);

    /** Replies to a datagram if it is a query. Returns false if it is for Aeron instead. */
    boolean take(ByteBuffer datagram, InetSocketAddress source, DatagramChannel socket);

    /** Returns the reply to a query, or null if the datagram is not a query or no reply is available. */
    ByteBuffer replyTo(ByteBuffer query);
}
