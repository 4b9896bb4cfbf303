// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

import org.agrona.collections.Long2ObjectHashMap;

import io.synod.transport.keys.Keys;
import io.synod.transport.keys.Session;
import io.synod.transport.keys.Sessions;
import io.synod.transport.keys.UnknownSecrets;

/**
 * The sockets of a media driver, if there are keys: each datagram is sealed as late and opened as early as possible, so
 * that Aeron never sees what a stranger has sent. Also remembers whose each received stream is.
 */
final class SealedSockets
{
    /** A sealed datagram is longer by less than this, so the one inside is shorter. A multiple of Aeron's alignment. */
    static final int ROOM = 64;

    private static final int MAX_LENGTH = 1 << 16;
    private static final int FEW_STREAMS = 64;

    private final Sessions sessions;
    private final ProbeResponder probes;
    private final RouteSockets routes;
    /** For the thread that sends, and for the one that receives: they may be two. */
    private final ByteBuffer sent = ByteBuffer.allocateDirect(MAX_LENGTH);
    private final ByteBuffer replied = ByteBuffer.allocateDirect(MAX_LENGTH);
    /** By the ids of stream and publication. */
    private final Long2ObjectHashMap<Session> owners = new Long2ObjectHashMap<>();
    /** By the id of the stream and the port. Each claim is an object of its own: a later one outlasts an earlier. */
    private final Map<Long, Supplier<Session>> answered = new ConcurrentHashMap<>();
    private int forgetAt = FEW_STREAMS;

    SealedSockets(final Keys keys, final ProbeResponder probes, final RouteSockets routes)
    {
        this.routes = routes;
        this.probes = probes;
        sessions = new Sessions(keys);
        probes.openWith(this);
    }

    /**
     * Has a stream sealed for a client, because the address that it names may be anybody's. This goes by the stream,
     * whose id is random and travels sealed, and not by the socket, which all streams to one address share. Run the
     * result to end this.
     */
    Runnable replyIn(final Session session, final int streamId, final int port)
    {
        final Long key = key(streamId, port);
        final Supplier<Session> claim = () -> session;
        answered.put(key, claim);
        return () -> answered.remove(key, claim);
    }

    /** The session that a stream is for; null if it is for the member that has the address. */
    Session sessionOf(final int streamId, final int port)
    {
        final Supplier<Session> claim = answered.get(key(streamId, port));
        return claim == null ? null : claim.get();
    }

    /** What to send in the place of a datagram; null if the address has to be greeted first. */
    ByteBuffer seal(
        final ByteBuffer datagram, final Session session, final InetSocketAddress to, final DatagramChannel socket)
    {
        if (session != null)
        {
            sessions.seal(session, datagram, sent);
            return sent;
        }
        final boolean isSealed = sessions.seal(
            datagram, to, (own, address) -> send(own, address, socket), sent, System.nanoTime());
        return isSealed ? sent : sessions.keys().isOpen() ? datagram : null;
    }

    /** What to send as a reply to a received stream; null if nothing authentic has come from the address. */
    ByteBuffer sealReply(final ByteBuffer datagram, final InetSocketAddress to)
    {
        return sessions.sealReply(datagram, to, replied) ? replied : sessions.keys().isOpen() ? datagram : null;
    }

    /** Opens a datagram in place. Null if there is nothing for Aeron in it. */
    Session open(final ByteBuffer datagram, final InetSocketAddress from, final DatagramChannel socket)
    {
        return sessions.open(
            datagram, from, (own, to) -> send(own, to, socket), plain -> replyTo(plain, from, socket),
            System.nanoTime());
    }

    private ByteBuffer replyTo(final ByteBuffer plain, final InetSocketAddress from, final DatagramChannel socket)
    {
        final RouteMessage message = RouteMessage.decode(plain);
        return message == null ? probes.replyTo(plain) : routes.answer(message, from, socket);
    }

    private static void send(final ByteBuffer datagram, final InetSocketAddress to, final DatagramChannel socket)
    {
        try
        {
            socket.send(datagram, to);
        }
        catch (final IOException ex)
        {
            // As if it were lost: it is repeated.
            datagram.clear();
        }
    }

    /** Uses other keys from now on. */
    void replace(final Keys keys)
    {
        sessions.replace(keys);
    }

    /** Begins a received stream. False if the sender must not send such a one, or it is another's. */
    boolean admit(final Session session, final int streamId, final int sessionId)
    {
        if (Channels.isBetweenMembers(streamId) && !session.party().isMember())
        {
            return false;
        }
        synchronized (owners)
        {
            final long key = key(streamId, sessionId);
            final Session owner = owners.get(key);
            if (owner == session)
            {
                return true;
            }
            if (owner != null && !owner.party().equals(session.party()) && !sessions.isOver(owner))
            {
                return false;
            }
            forgetEnded();
            owners.put(key, session);
            return true;
        }
    }

    /** Whose a received stream is: nobody's if its session was forgotten while something of it waited. */
    Session owner(final int streamId, final int sessionId)
    {
        synchronized (owners)
        {
            final Session owner = owners.get(key(streamId, sessionId));
            return owner == null ? Sessions.NOBODY : owner;
        }
    }

    /** Streams end without a word to the sockets, sessions after a silence. */
    private void forgetEnded()
    {
        if (owners.size() >= forgetAt)
        {
            owners.values().removeIf(sessions::isOver);
            forgetAt = Math.max(FEW_STREAMS, 2 * owners.size());
        }
    }

    static long key(final int streamId, final int within)
    {
        return (long)streamId << Integer.SIZE | within & 0xFFFF_FFFFL;
    }

    Keys keys()
    {
        return sessions.keys();
    }

    UnknownSecrets unknownSecrets()
    {
        return sessions.unknownSecrets();
    }

    long refused()
    {
        return sessions.refused();
    }

    InetSocketAddress refusedFrom()
    {
        return sessions.refusedFrom();
    }
}
