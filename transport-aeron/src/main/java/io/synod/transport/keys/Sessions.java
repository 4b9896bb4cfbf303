// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.keys;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

import org.agrona.collections.Long2ObjectHashMap;

/**
 * Manages a process's encrypted sessions: it seals (encrypts) outgoing datagrams, and opens (verifies and decrypts)
 * incoming datagrams. It starts a handshake (a <em>greeting</em>) before the first datagram to an address. It starts
 * another handshake if a newer secret is available, or if the address falls silent (the process there may have
 * restarted). Each new session replaces the previous one. Thread-safe.
 */
public final class Sessions
{
    /** An address counts as silent after this time: twice the longest pause in a connected Aeron stream's traffic. */
    private static final long SILENT_NS = TimeUnit.MILLISECONDS.toNanos(400);
    private static final long GREET_AGAIN_NS = TimeUnit.MILLISECONDS.toNanos(100);
    /**
     * The interval between attempts to switch to a newer secret. The other side may lack that secret until an operator
     * copies it, and the old session continues meanwhile.
     */
    private static final long RENEW_AGAIN_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long FORGET_NS = TimeUnit.SECONDS.toNanos(60);
    /**
     * The most sessions that a greeting has opened but no datagram has used yet. Without a limit, an attacker could
     * fill the memory by replaying a greeting.
     */
    private static final int MAX_UNCONFIRMED = 1024;
    private static final int MAX_LENGTH = 1 << 16;
    /**
     * The longest datagram that is withheld until the handshake completes. This suffices for the frames that begin a
     * stream. Longer datagrams are left to Aeron to retransmit.
     */
    private static final int MAX_WAITING = 128;

    private static final byte GREETING = 1;
    private static final byte GREETING_REPLY = 2;
    private static final byte PLAIN = 3;
    private static final int RANDOM_LENGTH = 16;
    /** A greeting is as long as its reply, which rules out amplification attacks. */
    private static final int CONTENT_LENGTH = 1 + 2 * RANDOM_LENGTH + Long.BYTES;

    /** The pseudo-session of unencrypted datagrams, which are accepted if the key file has the line {@code open}. */
    private static final Session NO_KEYS = new Session(0, Party.MEMBER, new byte[Keys.LENGTH], false, 0, 0, 0);
    /** The pseudo-session of senders whose session has been forgotten. It has no rights. */
    public static final Session NOBODY =
        new Session(0, new Party("nobody", Set.of(), ""), new byte[Keys.LENGTH], false, 0, 0, 0);

    private Keys keys;
    private final SecureRandom random = new SecureRandom();
    private final Long2ObjectHashMap<Session> sessions = new Long2ObjectHashMap<>();
    private final Map<Long, Session> unconfirmed = new LinkedHashMap<>()
    {
        @Override
        protected boolean removeEldestEntry(final Map.Entry<Long, Session> eldest)
        {
            return size() > MAX_UNCONFIRMED;
        }
    };
    private final Map<InetSocketAddress, Contact> contacts = new HashMap<>();
    /** The session in which each address last sent a datagram, and in which replies to it are sealed. */
    private final Map<InetSocketAddress, Session> sessionsBySource = new HashMap<>();
    /** Scratch arrays. The JDK's cipher would copy direct buffers into arrays itself, which is slower and allocates. */
    private final byte[] in = new byte[MAX_LENGTH];
    private final byte[] out = new byte[MAX_LENGTH];
    private final UnknownSecrets unknownSecrets = new UnknownSecrets();
    private long refused;
    private long late;
    /** The failed authentications since the last {@link #takeFailures}, and the source of the latest. */
    private long failures;
    private InetSocketAddress failedFrom;
    private long checkedNs;

    /** Sends the datagrams that this class generates, such as greetings. */
    public interface Socket
    {
        /** Sends a datagram, or drops it. */
        void send(ByteBuffer datagram, InetSocketAddress to);
    }

    /** The handshake state for an address to which this process initiates sessions. */
    private static final class Contact
    {
        private final byte[] greeting = new byte[RANDOM_LENGTH];
        private long id;
        private int attempts;
        private long greetedNs;
        /** The current session; null if there is none yet, or its secret was removed. */
        private Session session;
        /** The latest session even if its secret was removed, so that the next session can replace it. */
        private Session last;
        private byte[] waiting;
    }

    public Sessions(final Keys keys)
    {
        this.keys = keys;
    }

    /**
     * Replaces the keys. Sessions continue unless their secret was removed or their client was revoked. If there is a
     * newer secret, the next datagram to each address starts a new handshake.
     */
    public synchronized void replace(final Keys newKeys)
    {
        keys = newKeys;
        final Predicate<Session> isOver = session -> newKeys.keyOf(session.secretId, session.party()) == null;
        sessions.values().removeIf(isOver);
        unconfirmed.values().removeIf(isOver);
        sessionsBySource.replaceAll((address, session) -> session.newest());
        sessionsBySource.values().removeIf(isOver);
        contacts.values().stream().filter(contact -> contact.session != null && isOver.test(contact.session))
            .forEach(contact -> contact.session = null);
    }

    public synchronized Keys keys()
    {
        return keys;
    }

    /** Seals a datagram for an address. Returns false if the handshake is not complete; the caller must retry. */
    public boolean seal(
        final ByteBuffer datagram,
        final InetSocketAddress to,
        final Socket socket,
        final ByteBuffer sealed,
        final long nowNs)
    {
        return seal(datagram, to, socket, sealed, 0, nowNs);
    }

    /** Seals a datagram for an address that may send only once in {@code quietNs}, because the path is congested. */
    public synchronized boolean seal(
        final ByteBuffer datagram,
        final InetSocketAddress to,
        final Socket socket,
        final ByteBuffer sealed,
        final long quietNs,
        final long nowNs)
    {
        final Session session = sessionWith(datagram, to, socket, quietNs, nowNs);
        if (session != null)
        {
            seal(session, datagram, sealed);
        }
        return session != null;
    }

    /**
     * Returns the session for sending to an address, and sends a greeting if one is due. Returns null if there is no
     * session yet; a small {@code datagram} is then kept, and sent when the handshake completes.
     */
    private Session sessionWith(
        final ByteBuffer datagram,
        final InetSocketAddress to,
        final Socket socket,
        final long quietNs,
        final long nowNs)
    {
        final Contact contact = contacts.computeIfAbsent(to, unknown -> new Contact());
        final Session session = contact.session;
        final boolean isSilent = session == null || nowNs - session.lastReceivedNs() > SILENT_NS + 2 * quietNs;
        if ((isSilent || session.secretId != keys.secretId(0)) &&
            (contact.id == 0 || nowNs - contact.greetedNs > (isSilent ? GREET_AGAIN_NS : RENEW_AGAIN_NS)))
        {
            greet(contact, keys.secretId(isSilent ? contact.attempts++ : 0), to, socket, nowNs);
        }
        if (session == null && datagram.remaining() <= MAX_WAITING)
        {
            contact.waiting = new byte[datagram.remaining()];
            datagram.get(datagram.position(), contact.waiting);
        }
        return session;
    }

    /** Seals a reply to an address. Returns false if no authentic datagram has arrived from that address. */
    public synchronized boolean sealReply(
        final ByteBuffer datagram, final InetSocketAddress to, final ByteBuffer sealed)
    {
        final Session session = sessionsBySource.get(to);
        if (session != null)
        {
            seal(session, datagram, sealed);
        }
        return session != null;
    }

    /** Seals a datagram for the other side of a session, using the session's latest successor. */
    public synchronized void seal(final Session session, final ByteBuffer datagram, final ByteBuffer sealed)
    {
        final int length = datagram.remaining();
        datagram.get(datagram.position(), in, 0, length);
        sealed.clear().put(out, 0, session.newest().seal(in, length, out)).flip();
    }

    private void greet(
        final Contact contact, final int secretId, final InetSocketAddress to, final Socket socket, final long nowNs)
    {
        // Repeat the same greeting until a reply arrives, since the round trip may exceed the retry interval.
        if (contact.id == 0)
        {
            random.nextBytes(contact.greeting);
            contact.id = newId();
        }
        contact.greetedNs = nowNs;
        final ByteBuffer content = ByteBuffer.allocate(CONTENT_LENGTH)
            .put(GREETING).put(contact.greeting).putLong(contact.id)
            .putLong(contact.last == null ? 0 : contact.last.remoteId).clear();
        socket.send(SealedDatagram.seal(keys, secretId, keys.party(), random, content), to);
    }

    private long newId()
    {
        long id = random.nextLong();
        while (id == 0 || session(id) != null)
        {
            id = random.nextLong();
        }
        return id;
    }

    /**
     * Verifies and decrypts, in place, a datagram that ends at the buffer's position. Returns its session, or null if
     * it has nothing for Aeron. The callback {@code plain} receives the content of a sessionless message, such as a
     * probe, and returns a reply or null.
     */
    public synchronized Session open(
        final ByteBuffer datagram,
        final InetSocketAddress from,
        final Socket socket,
        final UnaryOperator<ByteBuffer> plain,
        final long nowNs)
    {
        return open(datagram, 0, datagram.position(), datagram, from, socket, plain, nowNs);
    }

    /**
     * Opens a part of {@code source} as one datagram. If the result is not null, the content is in {@code opened}, from
     * 0 to its position. The two buffers may be the same.
     */
    public synchronized Session open(
        final ByteBuffer source,
        final int offset,
        final int length,
        final ByteBuffer opened,
        final InetSocketAddress from,
        final Socket socket,
        final UnaryOperator<ByteBuffer> plain,
        final long nowNs)
    {
        source.get(offset, in, 0, length);
        final boolean hasMagic = length >= Integer.BYTES && Session.hasMagic(in);
        if (hasMagic && length > Session.OVERHEAD && in[Integer.BYTES] == Session.TYPE)
        {
            return openSealed(opened, from, length, nowNs);
        }
        if (!hasMagic && keys.isOpen())
        {
            opened.clear().put(in, 0, length);
            return NO_KEYS;
        }
        return openSessionless(length, from, socket, plain, nowNs);
    }

    private Session openSessionless(
        final int length,
        final InetSocketAddress from,
        final Socket socket,
        final UnaryOperator<ByteBuffer> plain,
        final long nowNs)
    {
        final SealedDatagram.Opened message = SealedDatagram.open(keys, ByteBuffer.wrap(in, 0, length));
        if (message == null)
        {
            unknownSecrets.onRejected(keys, ByteBuffer.wrap(in, 0, length), from.getAddress(), nowNs);
            return refuse(from);
        }
        switch (message.content().get())
        {
            case GREETING -> onGreeting(message, from, socket, nowNs);
            case GREETING_REPLY -> onGreetingReply(message, from, socket, nowNs);
            case PLAIN -> reply(message, plain.apply(message.content().slice()), from, socket);
            default -> refuse(from);
        }
        return null;
    }

    private Session refuse(final InetSocketAddress from)
    {
        refused++;
        failures++;
        failedFrom = from;
        return null;
    }

    private Session openSealed(
        final ByteBuffer datagram, final InetSocketAddress from, final int length, final long nowNs)
    {
        final Session confirmed = sessions.get(Session.idIn(in));
        final Session session = confirmed == null ? unconfirmed.get(Session.idIn(in)) : confirmed;
        if (session == null)
        {
            // Peers use their old sessions for a moment after this process restarts, which says nothing about keys.
            refused++;
            return null;
        }
        final int opened = session.open(in, length, out, nowNs);
        if (opened == Aead.NOT_AUTHENTIC)
        {
            return refuse(from);
        }
        if (opened < 0)
        {
            late += opened == Session.LATE ? 1 : 0;
            refused += opened == Session.DUPLICATE ? 1 : 0;
            return null;
        }
        if (confirmed == null)
        {
            unconfirmed.remove(session.id());
            session.takeOver();
            forgetSilent(nowNs);
            sessions.put(session.id(), session);
        }
        datagram.clear().put(out, 0, opened);
        if (sessionsBySource.get(from) != session)
        {
            sessionsBySource.put(from, session);
        }
        return session;
    }

    private void onGreeting(
        final SealedDatagram.Opened message, final InetSocketAddress from, final Socket socket, final long nowNs)
    {
        if (!keys.party().isMember() || message.content().remaining() != CONTENT_LENGTH - 1)
        {
            refuse(from);
            return;
        }
        final byte[] theirs = new byte[RANDOM_LENGTH];
        message.content().get(theirs);
        if (contacts.values().stream().anyMatch(contact -> Arrays.equals(contact.greeting, theirs)))
        {
            // This process's own greeting was reflected back.
            refuse(from);
            return;
        }
        final byte[] ours = new byte[RANDOM_LENGTH];
        random.nextBytes(ours);
        final Session session = new Session(
            message.secretId(), message.party(), secret(message, theirs, ours), false, newId(),
            message.content().getLong(),
            nowNs);
        final Session last = session(message.content().getLong());
        if (last != null && last.party().equals(message.party()))
        {
            session.follow(last);
        }
        unconfirmed.put(session.id(), session);
        final ByteBuffer content = ByteBuffer.allocate(CONTENT_LENGTH)
            .put(GREETING_REPLY).put(theirs).put(ours).putLong(session.id()).clear();
        socket.send(SealedDatagram.seal(keys, message.secretId(), message.party(), random, content), from);
    }

    private static byte[] secret(final SealedDatagram.Opened message, final byte[] ofInitiator,
        final byte[] ofResponder)
    {
        return Hkdf.derive(message.key(), "session", ofInitiator, ofResponder);
    }

    private void onGreetingReply(
        final SealedDatagram.Opened message, final InetSocketAddress from, final Socket socket, final long nowNs)
    {
        if (message.content().remaining() != CONTENT_LENGTH - 1)
        {
            refuse(from);
            return;
        }
        final Contact contact = contacts.get(from);
        final byte[] ours = new byte[RANDOM_LENGTH];
        message.content().get(ours);
        if (contact == null || contact.id == 0 || !message.party().equals(keys.party()) ||
            !Arrays.equals(ours, contact.greeting))
        {
            // Ignore a reply that matches no pending greeting, such as a second reply to a repeated greeting.
            return;
        }
        final byte[] theirs = new byte[RANDOM_LENGTH];
        message.content().get(theirs);
        final Session session = new Session(message.secretId(), message.party(), secret(message, ours, theirs), true,
            contact.id, message.content().getLong(), nowNs);
        contact.id = 0;
        contact.attempts = 0;
        if (contact.last != null)
        {
            session.follow(contact.last);
            session.takeOver();
        }
        contact.session = session;
        contact.last = session;
        // Forget old replaced sessions here, because a client receives no greetings, and so never calls forgetSilent.
        sessions.values().removeIf(old -> old.newest() != old && nowNs - old.lastReceivedNs() > FORGET_NS);
        sessions.put(session.id(), session);
        if (contact.waiting != null)
        {
            final ByteBuffer sealed = ByteBuffer.allocate(MAX_WAITING + Session.OVERHEAD);
            seal(session, ByteBuffer.wrap(contact.waiting), sealed);
            contact.waiting = null;
            socket.send(sealed, from);
        }
    }

    private void reply(
        final SealedDatagram.Opened message, final ByteBuffer reply, final InetSocketAddress from, final Socket socket)
    {
        if (reply != null)
        {
            socket.send(SealedDatagram.seal(keys, message.secretId(), message.party(), random, withKind(reply)), from);
        }
    }

    /** Seals a sessionless message, such as a probe. Successive attempts cycle through the secrets. */
    public static ByteBuffer sealPlain(final Keys keys, final int attempt, final ByteBuffer content)
    {
        return SealedDatagram.seal(keys, keys.secretId(attempt), keys.party(), new SecureRandom(), withKind(content));
    }

    /** Opens a message from {@link #sealPlain}, or a reply to one. Returns null if it is not authentic. */
    public static ByteBuffer openPlain(final Keys keys, final ByteBuffer datagram)
    {
        final SealedDatagram.Opened message = SealedDatagram.open(keys, datagram);
        return message == null || message.content().get() != PLAIN ? null : message.content().slice();
    }

    /**
     * Whether a datagram that ends at the buffer's position claims to be sessionless: a handshake, or a message from
     * {@link #sealPlain}.
     */
    public static boolean isOutsideSession(final ByteBuffer datagram)
    {
        return datagram.position() > Integer.BYTES && datagram.get(0) == (byte)(SealedDatagram.MAGIC >>> 24) &&
            datagram.get(Integer.BYTES) == SealedDatagram.TYPE;
    }

    private static ByteBuffer withKind(final ByteBuffer content)
    {
        return ByteBuffer.allocate(content.remaining() + 1).put(PLAIN).put(content).flip();
    }

    private void forgetSilent(final long nowNs)
    {
        if (nowNs - checkedNs > FORGET_NS)
        {
            checkedNs = nowNs;
            sessions.values().removeIf(session -> nowNs - session.lastReceivedNs() > FORGET_NS);
            sessionsBySource.values().removeIf(session -> nowNs - session.lastReceivedNs() > FORGET_NS);
            // Also drop addresses that never replied, unless greetings are still being sent to them.
            contacts.values().removeIf(contact -> nowNs -
                (contact.session == null ? contact.greetedNs : contact.session.lastReceivedNs()) > FORGET_NS);
        }
    }

    private Session session(final long id)
    {
        final Session session = sessions.get(id);
        return session == null ? unconfirmed.get(id) : session;
    }

    /** Returns whether a session has ended, so that it can receive no more datagrams. */
    public synchronized boolean isOver(final Session session)
    {
        return session == NO_KEYS ? !keys.isOpen() : session(session.id()) == null;
    }

    /** The hosts that have claimed to be members with a secret that this process does not have. */
    public UnknownSecrets unknownSecrets()
    {
        return unknownSecrets;
    }

    /** Returns how many datagrams were rejected as forged, repeated or of an unknown session. */
    public synchronized long refused()
    {
        return refused;
    }

    /** Returns how many authentic datagrams were dropped because they were too old for the {@link ReplayWindow}. */
    public synchronized long late()
    {
        return late;
    }

    /** Returns the datagrams that have failed authentication since the last call; null if there are none. */
    public synchronized FailedAuthentications takeFailures()
    {
        final FailedAuthentications taken = failures == 0 ? null : new FailedAuthentications(failures, failedFrom);
        failures = 0;
        failedFrom = null;
        return taken;
    }
}
