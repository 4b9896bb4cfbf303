// SPDX-License-Identifier: Apache-2.0
package io.synod.session;

import java.nio.ByteBuffer;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * A point-in-time copy of the open sessions. It is built in small steps, so that a large table does not stall the
 * replica. The table may change meanwhile: a session that has not been copied yet is copied before it changes.
 *
 * <pre>
 *    8 bytes each, little-endian, for each session:
 *    id | last request id | its time | number of sequences | sequences of the last requests, oldest first
 * </pre>
 * <p>
 * The upper 32 bits of the number of sequences contain the lower 32 bits of the session's
 * {@link SessionTable#ownerOf owner}. If the owner's upper 32 bits are not 0, they are stored as an extra sequence
 * before the oldest one, with the sign bit set. Earlier releases treat a negative sequence as one that is no longer
 * retained.
 * <p>
 * The {@linkplain ProducerTable#copy producers} follow the sessions, and are copied in one step. Releases before 0.2.0
 * reject such a snapshot as malformed, so they cannot silently lose the producers.
 */
public final class SessionsCopy
{
    private static final int HEAD_LENGTH = 4 * Long.BYTES;

    /** These limit the duration of one step: the bytes that it copies and the buckets that it visits. */
    private static final int STEP_LENGTH = 64 << 10;
    private static final int STEP_PLACES = 1024;

    private final SessionTable table;
    private final UnsafeBuffer buffer;

    /** For each bucket of the table, whether its session still has to be copied. */
    private final boolean[] isPending;
    private int nextPlace;
    private int length;

    SessionsCopy(final SessionTable table)
    {
        this.table = table;
        isPending = new boolean[table.capacity()];
        long total = 0;
        for (int place = 0; place < isPending.length; place++)
        {
            isPending[place] = table.sessionIdAt(place) != 0;
            total += isPending[place] ? HEAD_LENGTH + (long)countAt(place) * Long.BYTES : 0;
        }
        final DirectBuffer producers = table.producers().copy();
        buffer = new UnsafeBuffer(ByteBuffer.allocateDirect(Math.toIntExact(total + producers.capacity())));
        buffer.putBytes((int)total, producers, 0, producers.capacity());
    }

    /** Copies some more sessions. Returns true if all are copied. */
    public boolean step()
    {
        final int lengthLimit = length + STEP_LENGTH;
        final int placeLimit = Math.min(isPending.length, nextPlace + STEP_PLACES);
        while (nextPlace < placeLimit && length < lengthLimit)
        {
            beforeChange(nextPlace++);
        }
        return nextPlace == isPending.length;
    }

    /** The copy, when it is complete, for {@link SessionTable#load}. */
    public UnsafeBuffer buffer()
    {
        return buffer;
    }

    /** Copies the session in a bucket if it is still pending. Called before that session changes. */
    void beforeChange(final int place)
    {
        if (isPending[place])
        {
            isPending[place] = false;
            encode(place);
        }
    }

    private void encode(final int place)
    {
        final long lastRequestId = table.lastRequestIdAt(place);
        final int count = table.rememberedAt(place);
        put(table.sessionIdAt(place));
        put(lastRequestId);
        put(table.lastTimeNsAt(place));
        put(countAt(place) | table.ownerAt(place) << Integer.SIZE);
        if (upperOwnerAt(place) != 0)
        {
            put(Long.MIN_VALUE | upperOwnerAt(place));
        }
        for (long requestId = lastRequestId - count + 1; requestId <= lastRequestId; requestId++)
        {
            put(table.sequenceAt(place, requestId));
        }
    }

    private int countAt(final int place)
    {
        return table.rememberedAt(place) + (upperOwnerAt(place) == 0 ? 0 : 1);
    }

    private long upperOwnerAt(final int place)
    {
        return table.ownerAt(place) >>> Integer.SIZE;
    }

    private void put(final long value)
    {
        buffer.putLong(length, value, LITTLE_ENDIAN);
        length += Long.BYTES;
    }

    /** Adds the sessions of a copy to an empty table. */
    static void load(final DirectBuffer from, final SessionTable into)
    {
        int at = 0;
        while (at < from.capacity() && from.getLong(at) != 0)
        {
            final long lastRequestId = from.getLong(at + 8, LITTLE_ENDIAN);
            final long countAndOwner = from.getLong(at + 24, LITTLE_ENDIAN);
            final int place = into.restore(from.getLong(at, LITTLE_ENDIAN), lastRequestId,
                from.getLong(at + 16, LITTLE_ENDIAN), countAndOwner >>> Integer.SIZE);
            final int count = (int)countAndOwner;
            at += HEAD_LENGTH;
            // A table that remembers fewer requests keeps the last ones.
            for (long requestId = lastRequestId - count + 1; requestId <= lastRequestId; requestId++)
            {
                final long sequence = from.getLong(at, LITTLE_ENDIAN);
                if (sequence < 0)
                {
                    into.restoreOwner(place, sequence << Integer.SIZE | countAndOwner >>> Integer.SIZE);
                }
                else
                {
                    into.sequenceAt(place, requestId, sequence);
                }
                at += Long.BYTES;
            }
        }
        into.producers().load(from, at);
    }
}
