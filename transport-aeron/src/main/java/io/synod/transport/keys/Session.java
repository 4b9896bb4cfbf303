// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.keys;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.RttMeasurementFlyweight;

/**
 * Encrypts and decrypts the datagrams between two processes after a handshake. Both processes contributed random bytes
 * to the keys, so nothing recorded earlier can be replayed. Datagrams are numbered consecutively, and the number serves
 * as the nonce. The key changes every 2^24 datagrams.
 *
 * <pre>
 *   0        4      5        8         16       24
 *   +--------+------+--------+---------+--------+--------+-----+
 *   | "SYNK" | 2    | zeros  | session | number | sealed | tag |
 *   +--------+------+--------+---------+--------+--------+-----+
 * </pre>
 * Each side chooses an id for the session, and a datagram carries the receiver's id.
 */
public final class Session
{
    static final byte TYPE = 2;
    static final int HEAD_LENGTH = 24;
    /** How many bytes encryption adds to a datagram. */
    public static final int OVERHEAD = HEAD_LENGTH + Aead.TAG_LENGTH;

    /** The result of {@link #open} for an authentic datagram that has arrived before. */
    static final int DUPLICATE = Aead.NOT_AUTHENTIC - 1;
    /** The result of {@link #open} for an authentic datagram that is too old to tell whether it has arrived before. */
    static final int LATE = Aead.NOT_AUTHENTIC - 2;

    private static final int SESSION_OFFSET = 8;
    private static final int NUMBER_OFFSET = 16;
    private static final int KEY_INDEX_SHIFT = 24;
    private static final long PREFIX = (long)SealedDatagram.MAGIC << Integer.SIZE | TYPE << 3 * Byte.SIZE;
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    /** The id of the cluster secret from which this session's keys are derived. */
    final int secretId;
    private final Party party;
    private final long id;
    /** The session id that the other side chose. */
    final long remoteId;
    private final Direction sent;
    private final Direction received;
    /**
     * Streams arrive at the receiving socket, and feedback at a sending socket, so one can be read long before the
     * other. The authenticated content selects the window, which therefore also rejects a replay to the other socket.
     */
    private final ReplayWindow streamWindow = new ReplayWindow();
    private final ReplayWindow feedbackWindow = new ReplayWindow();
    private final byte[] nonce = new byte[Aead.NONCE_LENGTH];
    private long lastNumber;
    private long lastReceivedNs;
    /** The session that this one will replace; null if there is none, or after {@link #takeOver} has run. */
    private Session previous;
    /** The session that has replaced this one, or a later successor; null if there is none. */
    private Session next;

    /** One direction of the session: its secret, and the key for its current range of 2^24 numbers. */
    private static final class Direction
    {
        private final byte[] secret;
        private long keyIndex = -1;
        private Aead key;

        private Direction(final byte[] secret)
        {
            this.secret = secret;
        }

        private Aead key(final long number)
        {
            if (number >>> KEY_INDEX_SHIFT != keyIndex)
            {
                keyIndex = number >>> KEY_INDEX_SHIFT;
                key = new Aead(Hkdf.derive(secret, "age", ByteBuffer.allocate(Long.BYTES).putLong(keyIndex).array()));
            }
            return key;
        }
    }

    /** Creates one end of a session. {@code isInitiator} is true on the side that initiated the handshake. */
    Session(
        final int secretId,
        final Party party,
        final byte[] secret,
        final boolean isInitiator,
        final long id,
        final long remoteId,
        final long nowNs)
    {
        this.secretId = secretId;
        this.party = party;
        this.id = id;
        this.remoteId = remoteId;
        final byte[] ofInitiator = Hkdf.derive(secret, "greeter");
        final byte[] ofResponder = Hkdf.derive(secret, "greeted");
        sent = new Direction(isInitiator ? ofInitiator : ofResponder);
        received = new Direction(isInitiator ? ofResponder : ofInitiator);
        lastReceivedNs = nowNs;
    }

    /** The party whose rights apply to the datagrams received in this session. */
    public Party party()
    {
        return party;
    }

    /** The session id that this side chose. */
    public long id()
    {
        return id;
    }

    void follow(final Session session)
    {
        previous = session;
    }

    /** Makes this session send in place of the previous one. Datagrams that arrive on that one are still accepted. */
    void takeOver()
    {
        if (previous != null)
        {
            previous.next = this;
            previous = null;
        }
    }

    /** Returns the latest successor of this session, or this session if it has none. */
    Session newest()
    {
        // Unlink the sessions in between.
        while (next != null && next.next != null)
        {
            next = next.next;
        }
        return next == null ? this : next;
    }

    /** When the last authentic datagram arrived. */
    long lastReceivedNs()
    {
        return lastReceivedNs;
    }

    void startAt(final long number)
    {
        lastNumber = number;
    }

    /** Encrypts {@code in} into {@code out}, and returns the resulting length. */
    int seal(final byte[] in, final int length, final byte[] out)
    {
        lastNumber++;
        LONGS.set(out, 0, PREFIX);
        LONGS.set(out, SESSION_OFFSET, remoteId);
        LONGS.set(out, NUMBER_OFFSET, lastNumber);
        return sent.key(lastNumber).seal(nonceOf(out), HEAD_LENGTH, in, length, out);
    }

    /** The nonce is the datagram's number, after four zero bytes. Valid until the next call. */
    private byte[] nonceOf(final byte[] datagram)
    {
        System.arraycopy(datagram, NUMBER_OFFSET, nonce, Aead.NONCE_LENGTH - Long.BYTES, Long.BYTES);
        return nonce;
    }

    static boolean hasMagic(final byte[] datagram)
    {
        return (int)((long)LONGS.get(datagram, 0) >>> Integer.SIZE) == SealedDatagram.MAGIC;
    }

    static long idIn(final byte[] datagram)
    {
        return (long)LONGS.get(datagram, SESSION_OFFSET);
    }

    /**
     * Decrypts {@code in} into {@code out}. Returns the decrypted length, or a negative result: {@link
     * Aead#NOT_AUTHENTIC}, {@link #DUPLICATE} or {@link #LATE}.
     */
    int open(final byte[] in, final int length, final byte[] out, final long nowNs)
    {
        final long number = (long)LONGS.get(in, NUMBER_OFFSET);
        final int opened = received.key(number).open(nonceOf(in), HEAD_LENGTH, in, length, out);
        if (opened == Aead.NOT_AUTHENTIC)
        {
            return opened;
        }
        final ReplayWindow window = isFeedback(out, opened) ? feedbackWindow : streamWindow;
        if (!window.isNew(number))
        {
            return window.isTooOld(number) ? LATE : DUPLICATE;
        }
        window.add(number);
        lastReceivedNs = nowNs;
        return opened;
    }

    /** Whether a decrypted datagram is one that the receiver of an Aeron stream sends to the sender. */
    private static boolean isFeedback(final byte[] content, final int length)
    {
        // The type is little-endian, and all of these fit into its first byte.
        return length >= HeaderFlyweight.MIN_HEADER_LENGTH && switch (content[HeaderFlyweight.TYPE_FIELD_OFFSET])
        {
            case HeaderFlyweight.HDR_TYPE_SM, HeaderFlyweight.HDR_TYPE_NAK, HeaderFlyweight.HDR_TYPE_ERR -> true;
            case HeaderFlyweight.HDR_TYPE_RTTM ->
                (content[HeaderFlyweight.FLAGS_FIELD_OFFSET] & RttMeasurementFlyweight.REPLY_FLAG) == 0;
            default -> false;
        };
    }
}
