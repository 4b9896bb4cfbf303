// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.keys;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * All datagrams between two processes since they greeted each other. Both gave random bytes to the keys, so that
 * nothing recorded earlier is taken. Each datagram has the next number, which is its nonce, and every 16 million have
 * a key of their own.
 * <pre>
 *   0        4      5        8         16       24
 *   +--------+------+--------+---------+--------+--------+-----+
 *   | "SYNK" | 2    | zeros  | session | number | sealed | tag |
 *   +--------+------+--------+---------+--------+--------+-----+
 * </pre>
 * The session's id is the one that the receiver chose.
 */
public final class Session
{
    static final byte TYPE = 2;
    static final int HEAD_LENGTH = 24;
    /** How many bytes sealing adds to a datagram. */
    public static final int OVERHEAD = HEAD_LENGTH + Aead.TAG_LENGTH;

    private static final int SESSION_OFFSET = 8;
    private static final int NUMBER_OFFSET = 16;
    private static final int AGE_SHIFT = 24;
    private static final long PREFIX = (long)Letter.MAGIC << Integer.SIZE | TYPE << 3 * Byte.SIZE;
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    /** The secret of the cluster that it goes back to. */
    final int secretId;
    private final Party party;
    private final long id;
    /** Chosen by the other side. */
    final long remoteId;
    private final Line sent;
    private final Line received;
    private final ReplayWindow window = new ReplayWindow();
    private final byte[] nonce = new byte[Aead.NONCE_LENGTH];
    private long lastNumber;
    private long heardNs;
    /** The one whose place it is to take; null if there is none, or it has done so. */
    private Session previous;
    /** The one that has taken its place, or a later one; null if there is none. */
    private Session next;

    /** One direction: its secret, and the key of the age that it is in. */
    private static final class Line
    {
        private final byte[] secret;
        private long age = -1;
        private Aead key;

        private Line(final byte[] secret)
        {
            this.secret = secret;
        }

        private Aead key(final long number)
        {
            if (number >>> AGE_SHIFT != age)
            {
                age = number >>> AGE_SHIFT;
                key = new Aead(Hkdf.derive(secret, "age", ByteBuffer.allocate(Long.BYTES).putLong(age).array()));
            }
            return key;
        }
    }

    /** Takes part in a session as the one that greeted, or as the one that was greeted. */
    Session(
        final int secretId,
        final Party party,
        final byte[] secret,
        final boolean hasGreeted,
        final long id,
        final long remoteId,
        final long nowNs)
    {
        this.secretId = secretId;
        this.party = party;
        this.id = id;
        this.remoteId = remoteId;
        final byte[] ofGreeter = Hkdf.derive(secret, "greeter");
        final byte[] ofGreeted = Hkdf.derive(secret, "greeted");
        sent = new Line(hasGreeted ? ofGreeter : ofGreeted);
        received = new Line(hasGreeted ? ofGreeted : ofGreeter);
        heardNs = nowNs;
    }

    /** Whose rights count for what comes. */
    public Party party()
    {
        return party;
    }

    /** Chosen by this side. */
    public long id()
    {
        return id;
    }

    /** Is to take the place of another one. */
    void follow(final Session session)
    {
        previous = session;
    }

    /** From now on this one is used in the place of that before. What is on its way there still comes. */
    void takeOver()
    {
        if (previous != null)
        {
            previous.next = this;
            previous = null;
        }
    }

    /** The one that has taken the place of this one and those after it; this one if there is none. */
    Session newest()
    {
        // Forgets those between.
        while (next != null && next.next != null)
        {
            next = next.next;
        }
        return next == null ? this : next;
    }

    /** When the last authentic datagram came. */
    long heardNs()
    {
        return heardNs;
    }

    void startAt(final long number)
    {
        lastNumber = number;
    }

    /** Seals {@code in}; returns the length of {@code out}. */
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
        return (int)((long)LONGS.get(datagram, 0) >>> Integer.SIZE) == Letter.MAGIC;
    }

    static long idIn(final byte[] datagram)
    {
        return (long)LONGS.get(datagram, SESSION_OFFSET);
    }

    /** Opens {@code in}; returns the length of {@code out}, or {@link Aead#NOT_AUTHENTIC}, also if it came before. */
    int open(final byte[] in, final int length, final byte[] out, final long nowNs)
    {
        final long number = (long)LONGS.get(in, NUMBER_OFFSET);
        if (!window.isNew(number))
        {
            return Aead.NOT_AUTHENTIC;
        }
        final int opened = received.key(number).open(nonceOf(in), HEAD_LENGTH, in, length, out);
        if (opened != Aead.NOT_AUTHENTIC)
        {
            window.add(number);
            heardNs = nowNs;
        }
        return opened;
    }
}
