// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.keys;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Both ends of a session in one process, with a new secret and no socket. Its datagrams run through the same code as a
 * media driver's, so it serves to warm up and to benchmark that code.
 */
public final class SessionPair
{
    /** A placeholder for the other end. Nothing is sent there. */
    private static final InetSocketAddress ADDRESS = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);

    private final Keys keys = Keys.create();
    private final Sessions sender = new Sessions(keys);
    private final Sessions receiver = new Sessions(keys);
    private final Queue<ByteBuffer> handshakes = new ArrayDeque<>();
    private final Sessions.Socket socket = (handshake, to) -> handshakes.add(handshake);
    private final ByteBuffer plain;
    private final ByteBuffer sealed;

    /** Completes the handshake. Datagrams may then have up to {@code maxLength} bytes of content. */
    public SessionPair(final int maxLength)
    {
        plain = ByteBuffer.allocateDirect(maxLength);
        sealed = ByteBuffer.allocateDirect(maxLength + Session.OVERHEAD);
        sender.seal(plain, ADDRESS, socket, sealed, 0);
        deliverHandshake(receiver);
        deliverHandshake(sender);
    }

    private void deliverHandshake(final Sessions to)
    {
        final ByteBuffer handshake = handshakes.remove();
        to.open(handshake, 0, handshake.limit(), handshake, ADDRESS, socket, null, 0);
    }

    /** Encrypts the next datagram, and returns its length on the wire. */
    public int seal(final int length)
    {
        sender.seal(plain.clear().limit(length), ADDRESS, socket, sealed, 0);
        return sealed.limit();
    }

    /** Decrypts the last encrypted datagram, which is possible only once, and returns the length of its content. */
    public int open()
    {
        if (receiver.open(sealed, 0, sealed.limit(), plain, ADDRESS, socket, null, 0) == null)
        {
            throw new IllegalStateException("the datagram was rejected");
        }
        return plain.position();
    }
}
