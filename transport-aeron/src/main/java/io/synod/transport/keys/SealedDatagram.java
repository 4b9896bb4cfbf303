// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.keys;

import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.OptionalInt;

/**
 * Seals (encrypts) and opens (verifies and decrypts) datagrams that need no session, such as handshakes and probes.
 * {@code wire-encryption.md} calls them "letters". Such a datagram's key is derived from its {@link Party}'s key and
 * from random bytes in the datagram. A recorded datagram can be replayed, so its content must have no lasting effect.
 *
 * <pre>
 *   0        4      5        8          12            13      13+n     29+n
 *   +--------+------+--------+----------+-------------+-------+--------+--------+-----+
 *   | "SYNK" | 1    | zeros  | secretId | partyLength | party | random | sealed | tag |
 *   +--------+------+--------+----------+-------------+-------+--------+--------+-----+
 * </pre>
 * If the encoded party is longer than 127 bytes, {@code partyLength} takes two bytes and has its highest bit set.
 */
final class SealedDatagram
{
    static final int MAGIC = 0x53594E4B;
    static final byte TYPE = 1;

    private static final int RANDOM_LENGTH = 16;
    private static final int FIXED_LENGTH = 13;
    private static final int LONG_PARTY = 0x8000;
    private static final byte[] NONCE = new byte[Aead.NONCE_LENGTH];

    private SealedDatagram()
    {
    }

    /** The sender and content of an authentic datagram. */
    @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
    record Opened(int secretId, Party party, byte[] key, ByteBuffer content)
    {
    }

    static ByteBuffer seal(
        final Keys keys, final int secretId, final Party party, final SecureRandom random, final ByteBuffer content)
    {
        final byte[] name = party.encode();
        final int headLength = partyOffset(name.length) + name.length + RANDOM_LENGTH;
        final byte[] salt = new byte[RANDOM_LENGTH];
        random.nextBytes(salt);
        final byte[] in = new byte[content.remaining()];
        content.get(in);
        final byte[] out = new byte[headLength + in.length + Aead.TAG_LENGTH];
        final ByteBuffer head = ByteBuffer.wrap(out).putInt(MAGIC).put(TYPE).put(new byte[3]).putInt(secretId);
        if (name.length > Byte.MAX_VALUE)
        {
            head.put((byte)((LONG_PARTY | name.length) >>> Byte.SIZE));
        }
        head.put((byte)name.length).put(name).put(salt);
        new Aead(keyOf(keys.keyOf(secretId, party), salt)).seal(NONCE, headLength, in, in.length, out);
        return ByteBuffer.wrap(out);
    }

    private static int partyOffset(final int partyLength)
    {
        return partyLength > Byte.MAX_VALUE ? FIXED_LENGTH + 1 : FIXED_LENGTH;
    }

    private static byte[] keyOf(final byte[] partyKey, final byte[] salt)
    {
        return Hkdf.derive(partyKey, "letter", salt);
    }

    /** Returns a datagram's unverified secret id; empty unless it claims to be sessionless and from a member. */
    static OptionalInt secretIdOfMember(final ByteBuffer datagram)
    {
        final boolean isFromMember = datagram.remaining() >= FIXED_LENGTH && datagram.getInt(0) == MAGIC &&
            datagram.get(Integer.BYTES) == TYPE && datagram.get(FIXED_LENGTH - 1) == 0;
        return isFromMember ? OptionalInt.of(datagram.getInt(FIXED_LENGTH - 1 - Integer.BYTES)) : OptionalInt.empty();
    }

    /** Decrypts a datagram. Returns null if it is not authentic, is empty, or uses a secret that these keys lack. */
    static Opened open(final Keys keys, final ByteBuffer datagram)
    {
        final byte[] in = new byte[datagram.remaining()];
        datagram.get(in);
        final ByteBuffer head = ByteBuffer.wrap(in);
        if (in.length < FIXED_LENGTH + RANDOM_LENGTH + Aead.TAG_LENGTH || head.getInt() != MAGIC || head.get() != TYPE)
        {
            return null;
        }
        final int secretId = head.getInt(FIXED_LENGTH - 1 - Integer.BYTES);
        final boolean isLong = head.get(FIXED_LENGTH - 1) < 0;
        final int partyLength = isLong ? head.getChar(FIXED_LENGTH - 1) ^ LONG_PARTY : head.get(FIXED_LENGTH - 1);
        final int partyOffset = partyOffset(partyLength);
        final int headLength = partyOffset + partyLength + RANDOM_LENGTH;
        if ((isLong && partyLength <= Byte.MAX_VALUE) || headLength + Aead.TAG_LENGTH > in.length)
        {
            return null;
        }
        final Party party = Party.decode(Arrays.copyOfRange(in, partyOffset, headLength - RANDOM_LENGTH));
        final byte[] partyKey = party == null ? null : keys.keyOf(secretId, party);
        if (partyKey == null)
        {
            return null;
        }
        final byte[] key = keyOf(partyKey, Arrays.copyOfRange(in, headLength - RANDOM_LENGTH, headLength));
        final byte[] out = new byte[in.length - headLength];
        final int length = new Aead(key).open(NONCE, headLength, in, in.length, out);
        return length == Aead.NOT_AUTHENTIC || length == 0 ? null :
            new Opened(secretId, party, partyKey, ByteBuffer.wrap(out, 0, length));
    }
}
