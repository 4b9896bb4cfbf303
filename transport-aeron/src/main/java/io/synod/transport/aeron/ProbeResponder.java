// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.Supplier;

import io.synod.annotation.Internal;
import io.synod.protocol.Ballot;
import io.synod.transport.driver.ProbeHandler;
import io.synod.transport.driver.RouteSockets;
import io.synod.transport.driver.SealedSockets;

/**
 * Replies to each {@link Probe} that arrives at a socket of the media driver. Normally the driver's thread finds probes
 * among Aeron's datagrams. While that thread is stalled, another thread may read the sockets instead.
 */
@Internal
public final class ProbeResponder implements ProbeHandler
{
    /** The most datagrams that {@link #readForDriver} reads from a socket. It drops those that are not probes. */
    private static final int MAX_DATAGRAMS = 256;

    private final List<DatagramChannel> sockets = new CopyOnWriteArrayList<>();
    /** When each member last sent a probe, by {@link System#nanoTime}; 0 if it never did. */
    private final AtomicLongArray askedNs = new AtomicLongArray(Ballot.MAX_MEMBER_ID + 1);
    /** Large enough for an encrypted probe. */
    private final ByteBuffer buffer = ByteBuffer.allocate(Probe.MAX_SEALED_LENGTH);
    /** Decrypts probes and encrypts the replies; null if the cluster has no key file. */
    private volatile SealedSockets sealed;
    private volatile Supplier<Probe.Reply> replies = () -> null;

    /** Sets the supplier of replies, which may be called on any thread. */
    public void reply(final Supplier<Probe.Reply> newReplies)
    {
        replies = newReplies;
    }

    /** Whether a peer has probed this member in the last {@code limitNs}, even if its other traffic is lost. */
    public boolean wasAskedBy(final int memberId, final long limitNs)
    {
        final long lastNs = askedNs.get(memberId);
        return lastNs != 0 && System.nanoTime() - lastNs < limitNs;
    }

    @Override
    public void openWith(final SealedSockets newSealed)
    {
        sealed = newSealed;
    }

    @Override
    public void listen(final DatagramChannel socket)
    {
        sockets.removeIf(other -> !other.isOpen());
        sockets.add(socket);
    }

    @Override
    public boolean take(final ByteBuffer datagram, final InetSocketAddress source, final DatagramChannel socket)
    {
        if (!ProbeHandler.isQuery(datagram))
        {
            return false;
        }
        final ByteBuffer reply = replyTo(datagram.duplicate().flip());
        if (reply != null)
        {
            RouteSockets.send(reply, source, socket);
        }
        return true;
    }

    @Override
    public ByteBuffer replyTo(final ByteBuffer query)
    {
        if (query.remaining() != Probe.LENGTH || query.getInt() != Probe.MAGIC || query.getInt() != Probe.QUERY)
        {
            return null;
        }
        final long nonce = query.getLong();
        final int asker = query.getInt();
        if (asker >= 0 && asker < askedNs.length())
        {
            askedNs.set(asker, System.nanoTime());
        }
        final Probe.Reply reply = replies.get();
        return reply == null ? null : reply.encode(nonce);
    }

    /** Reads the sockets while the driver's thread is stalled. Only one thread at a time may call this. */
    public void readForDriver()
    {
        sockets.removeIf(socket -> !tryRead(socket));
    }

    /** Returns false if the socket is closed. */
    private boolean tryRead(final DatagramChannel socket)
    {
        try
        {
            InetSocketAddress source = (InetSocketAddress)socket.receive(buffer.clear());
            for (int i = 0; source != null && i < MAX_DATAGRAMS; i++)
            {
                if (sealed == null)
                {
                    take(buffer, source, socket);
                }
                else
                {
                    sealed.open(buffer, source, socket);
                }
                source = (InetSocketAddress)socket.receive(buffer.clear());
            }
            return true;
        }
        catch (final IOException ex)
        {
            return false;
        }
    }
}
