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
    /** Request ids and sequences are below this, because stored runs use the two highest bits. */
    private static final long NUMBER_LIMIT = 1L << 62;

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
            final long first = at + SESSION_HEAD_LENGTH;
            final long end = first + (long)count * Long.BYTES;
            if (sessionId <= 0 || !sessionIds.add(sessionId) || lastRequestId < 0 || lastRequestId >= NUMBER_LIMIT ||
                count < 0 || end > copy.capacity() || !areSequences(copy, (int)first, (int)end, lastRequestId))
            {
                return false;
            }
            at = end;
        }
        return areProducers(copy, at, sessionIds);
    }

    private static boolean areSequences(
        final DirectBuffer copy, final int first, final int end, final long lastRequestId)
    {
        final int extrasEnd = SessionsCopy.endOfExtras(copy, first, end);
        for (int at = extrasEnd; at < end; at += Long.BYTES)
        {
            if (copy.getLong(at, LITTLE_ENDIAN) >= NUMBER_LIMIT)
            {
                return false;
            }
        }
        return (end - extrasEnd) / Long.BYTES <= lastRequestId &&
            (extrasEnd - first <= Long.BYTES || areRuns(copy, first, extrasEnd - Long.BYTES, lastRequestId));
    }

    /** Whether a request id and the cells of {@link SequenceRuns} behind it end at a session's last request. */
    private static boolean areRuns(final DirectBuffer copy, final int first, final int end, final long lastRequestId)
    {
        long requestId = SessionsCopy.withoutMark(copy, first) - 1;
        long previousCell = 0;
        for (int at = first + Long.BYTES; at < end; at += Long.BYTES)
        {
            final long cell = SessionsCopy.withoutMark(copy, at);
            final boolean isLength = cell < -1 && previousCell > 0 && previousCell - cell <= NUMBER_LIMIT;
            if (cell <= 0 && !isLength || requestId < 0 || requestId >= lastRequestId)
            {
                return false;
            }
            requestId += isLength ? -cell - 1 : 1;
            previousCell = cell;
        }
        return requestId == lastRequestId;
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
