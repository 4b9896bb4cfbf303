// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.driver;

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

/**
 * Encrypts the datagrams of a media driver that has a key file. Each datagram is sealed (encrypted and authenticated)
 * as late as possible, and opened (verified and decrypted) as early as possible, so that Aeron never sees
 * unauthenticated data. It also tracks which encryption {@link Session} owns each incoming stream.
 */
public final class SealedSockets
{
    /** Space left in each datagram for the encryption overhead, rounded up to Aeron's alignment. */
    public static final int RESERVED_LENGTH = 64;

    private static final int MAX_LENGTH = 1 << 16;
    private static final int FEW_STREAMS = 64;

    public final Sessions sessions;
    private final ProbeHandler probes;
    private final RouteSockets routes;
    /** One buffer for the sender thread and one for the receiver thread, which may differ. */
    private final ByteBuffer sent = ByteBuffer.allocateDirect(MAX_LENGTH);
    private final ByteBuffer replied = ByteBuffer.allocateDirect(MAX_LENGTH);
    /** The session that owns each incoming stream, by Aeron's stream id and session id. */
    private final Long2ObjectHashMap<Session> owners = new Long2ObjectHashMap<>();
    /**
     * The session for each response stream, by stream id and port. Each claim is a distinct object, so that releasing
     * an earlier claim does not remove a later claim.
     */
    private final Map<Long, Supplier<Session>> responseSessions = new ConcurrentHashMap<>();
    private int forgetAt = FEW_STREAMS;

    public SealedSockets(final Keys keys, final ProbeHandler probes, final RouteSockets routes)
    {
        this.routes = routes;
        this.probes = probes;
        sessions = new Sessions(keys);
        probes.openWith(this);
    }

    /**
     * Claims a response stream for a client's session, so that only that client can decrypt it. This matters because
     * the address that a client names could belong to anyone. The claim is made per stream id, which is random and
     * travels encrypted. It cannot be made per socket, because all streams to one address share a socket. Run the
     * returned task to release the claim.
     */
    public Runnable replyIn(final Session session, final int streamId, final int port)
    {
        final Long key = key(streamId, port);
        final Supplier<Session> claim = () -> session;
        responseSessions.put(key, claim);
        return () -> responseSessions.remove(key, claim);
    }

    /** Returns the client session that has claimed a stream; null if none has, as for a stream to a member. */
    Session sessionOf(final int streamId, final int port)
    {
        final Supplier<Session> claim = responseSessions.get(key(streamId, port));
        return claim == null ? null : claim.get();
    }

    /**
     * Returns the bytes to send for a datagram, or null if the handshake with the address is not complete. It uses the
     * session with that address, unless the flow, which may be null, is for a client's session.
     */
    ByteBuffer seal(
        final ByteBuffer datagram, final StreamFlow flow, final InetSocketAddress to, final DatagramChannel socket)
    {
        if (flow != null && flow.stream.session != null)
        {
            sessions.seal(flow.stream.session, datagram, sent);
            return sent;
        }
        final boolean isSealed = sessions.seal(datagram, to, (own, address) -> RouteSockets.send(own, address, socket),
            sent, flow == null ? 0 : flow.quietNs(), System.nanoTime());
        return isSealed ? sent : sessions.keys().isOpen() ? datagram : null;
    }

    /** Returns the bytes to send for a reply, or null if no authentic datagram has arrived from the address. */
    ByteBuffer sealReply(final ByteBuffer datagram, final InetSocketAddress to)
    {
        return sessions.sealReply(datagram, to, replied) ? replied : sessions.keys().isOpen() ? datagram : null;
    }

    /** Verifies and decrypts a datagram in place. Returns its session, or null if it has nothing for Aeron. */
    public Session open(final ByteBuffer datagram, final InetSocketAddress from, final DatagramChannel socket)
    {
        if (ProbeHandler.isQuery(datagram) && !sessions.keys().isOpen())
        {
            // This is no sign of wrong credentials: a client that has the right ones also probes a slow member without
            // them, to find out whether the cluster has none.
            return null;
        }
        return sessions.open(
            datagram, from, (own, to) -> RouteSockets.send(own, to, socket), plain -> replyTo(plain, from, socket),
            System.nanoTime());
    }

    private ByteBuffer replyTo(final ByteBuffer plain, final InetSocketAddress from, final DatagramChannel socket)
    {
        final RouteMessage message = RouteMessage.decode(plain);
        return message == null ? probes.replyTo(plain) : routes.answer(message, from, socket);
    }

    /** Assigns an incoming stream to a session. Returns false if the sender may not use it or another party owns it. */
    boolean admit(final Session session, final int streamId, final int sessionId)
    {
        if (StreamIds.isBetweenMembers(streamId) && !session.party().isMember())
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

    /**
     * Returns the session that owns an incoming stream. If the session was forgotten while its frames were still
     * queued, this is {@link Sessions#NOBODY}.
     */
    public Session owner(final int streamId, final int sessionId)
    {
        synchronized (owners)
        {
            final Session owner = owners.get(key(streamId, sessionId));
            return owner == null ? Sessions.NOBODY : owner;
        }
    }

    /** Forgets the streams of expired sessions, because Aeron does not notify the sockets when a stream ends. */
    private void forgetEnded()
    {
        if (owners.size() >= forgetAt)
        {
            owners.values().removeIf(sessions::isOver);
            forgetAt = Math.max(FEW_STREAMS, 2 * owners.size());
        }
    }

    public static long key(final int streamId, final int within)
    {
        return (long)streamId << Integer.SIZE | within & 0xFFFF_FFFFL;
    }
}
