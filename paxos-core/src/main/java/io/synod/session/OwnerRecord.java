// SPDX-License-Identifier: Apache-2.0
package io.synod.session;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.protocol.SubscriptionDescriptor;

import static java.nio.charset.StandardCharsets.US_ASCII;

/**
 * Records who owns a named subscription, in the log and in snapshots. The record is stored in the name field of a
 * {@link SubscriptionDescriptor} that removes a subscription. It begins with a blank, which no real name does.
 * <pre>
 *    0       1                                           17
 *   +-------+-------------------------------------------+- - - - - - - - - - - - - - - -+
 *   | blank | key: 16 bytes of the SHA-256 of the name  | owner: 1 to 47 bytes of ASCII
 *   +-------+-------------------------------------------+- - - - - - - - - - - - - - - -+
 * </pre>
 * The subscription's name is hashed because it does not fit beside the owner.
 */
public final class OwnerRecord
{
    /** The {@code nextSequence} of a {@link SubscriptionDescriptor} that holds an owner record. */
    public static final long NEXT_SEQUENCE = SubscriptionDescriptor.REMOVED;

    private static final byte MARK = ' ';
    private static final int KEY_OFFSET = 1;
    private static final int KEY_LENGTH = 16;
    private static final int OWNER_OFFSET = KEY_OFFSET + KEY_LENGTH;

    public static final int MAX_OWNER_LENGTH = SubscriptionDescriptor.MAX_NAME_LENGTH - OWNER_OFFSET;

    private OwnerRecord()
    {
    }

    /** Whether a {@link SubscriptionDescriptor} holds an owner record, although it looks like a removal. */
    public static boolean isIn(final DirectBuffer body, final int offset)
    {
        return SubscriptionDescriptor.nextSequence(body, offset) == NEXT_SEQUENCE &&
            is(body, offset + SubscriptionDescriptor.HEADER_LENGTH, SubscriptionDescriptor.nameLength(body, offset));
    }

    /** Whether the name in a {@link SubscriptionDescriptor} is an owner record. */
    public static boolean is(final DirectBuffer buffer, final int offset, final int length)
    {
        return length > OWNER_OFFSET && buffer.getByte(offset) == MARK;
    }

    public static String owner(final DirectBuffer buffer, final int offset, final int length)
    {
        return buffer.getStringWithoutLengthAscii(offset + OWNER_OFFSET, length - OWNER_OFFSET);
    }

    /** Creates the record for the subscription with this {@link #keyOf key}. */
    static DirectBuffer of(final byte[] key, final String owner)
    {
        final UnsafeBuffer record = new UnsafeBuffer(new byte[OWNER_OFFSET + owner.length()]);
        record.putByte(0, MARK);
        record.putBytes(KEY_OFFSET, key, 0, KEY_LENGTH);
        record.putBytes(OWNER_OFFSET, owner.getBytes(US_ASCII));
        return record;
    }

    public static boolean hasKey(final DirectBuffer buffer, final int offset, final byte[] key)
    {
        int i = 0;
        while (i < KEY_LENGTH && buffer.getByte(offset + KEY_OFFSET + i) == key[i])
        {
            i++;
        }
        return i == KEY_LENGTH;
    }

    public static byte[] keyOf(final byte[] name)
    {
        try
        {
            return MessageDigest.getInstance("SHA-256").digest(name);
        }
        catch (final NoSuchAlgorithmException ex)
        {
            throw new IllegalStateException("every JVM has SHA-256", ex);
        }
    }
}
