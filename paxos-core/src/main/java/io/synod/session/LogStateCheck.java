// SPDX-License-Identifier: Apache-2.0
package io.synod.session;

import org.agrona.DirectBuffer;
import org.agrona.collections.LongHashSet;

import io.synod.protocol.MembershipDescriptor;
import io.synod.protocol.ProducerDescriptor;
import io.synod.protocol.SubscriptionDescriptor;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/** Checks the parts of a {@link LogState} that was read from a file. The core loads them without further checks. */
public final class LogStateCheck
{
    private static final int SESSION_HEAD_LENGTH = 4 * Long.BYTES;
    private static final int LAST_REQUEST_OFFSET = 8;
    private static final int COUNT_OFFSET = 24;
    private static final int POSITION_HEAD_LENGTH = Long.BYTES + SubscriptionDescriptor.HEADER_LENGTH;

    private LogStateCheck()
    {
    }

    public static boolean areSessions(final DirectBuffer copy)
    {
        final LongHashSet sessionIds = new LongHashSet();
        long at = 0;
        while (at + SESSION_HEAD_LENGTH <= copy.capacity() && copy.getLong((int)at) != 0)
        {
            final long sessionId = copy.getLong((int)at, LITTLE_ENDIAN);
            final long lastRequestId = copy.getLong((int)at + LAST_REQUEST_OFFSET, LITTLE_ENDIAN);
            final int count = copy.getInt((int)at + COUNT_OFFSET, LITTLE_ENDIAN);
            if (sessionId <= 0 || lastRequestId < 0 || lastRequestId == Long.MAX_VALUE || count < 0)
            {
                return false;
            }
            sessionIds.add(sessionId);
            at += SESSION_HEAD_LENGTH + (long)count * Long.BYTES;
        }
        return areProducers(copy, at, sessionIds);
    }

    /** Checks the producers that follow the sessions. A producer's session must be open, and must not be shared. */
    private static boolean areProducers(final DirectBuffer copy, final long offset, final LongHashSet sessionIds)
    {
        long at = offset;
        while (at + ProducerTable.HEAD_LENGTH + ProducerDescriptor.HEADER_LENGTH <= copy.capacity())
        {
            final long sessionId = copy.getLong((int)at + Long.BYTES, LITTLE_ENDIAN);
            final int from = (int)at + ProducerTable.HEAD_LENGTH;
            final int length = ProducerDescriptor.length(copy, from);
            if (copy.getLong((int)at) != 0 || sessionId != 0 && !sessionIds.remove(sessionId) ||
                length > copy.capacity() - from || !ProducerDescriptor.isWellFormed(copy, from, length))
            {
                return false;
            }
            at = (long)from + length;
        }
        return at == copy.capacity();
    }

    /** Whether bytes have the layout of {@link SavedPositions#copy}. */
    public static boolean arePositions(final DirectBuffer copy)
    {
        long at = 0;
        while (at + POSITION_HEAD_LENGTH <= copy.capacity())
        {
            final int nameLength = SubscriptionDescriptor.nameLength(copy, (int)at + Long.BYTES);
            if (nameLength < 1 || nameLength > SubscriptionDescriptor.MAX_NAME_LENGTH)
            {
                return false;
            }
            at += Long.BYTES + (long)SubscriptionDescriptor.alignedLength(nameLength);
        }
        return at == copy.capacity();
    }

    /** Whether bytes describe a membership, or are empty, which means the initial membership. */
    public static boolean isMembership(final DirectBuffer description)
    {
        return description.capacity() == 0 || MembershipDescriptor.isWellFormed(description, 0, description.capacity());
    }
}
