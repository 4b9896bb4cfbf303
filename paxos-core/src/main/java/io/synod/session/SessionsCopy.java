// SPDX-License-Identifier: Apache-2.0
package io.synod.session;

import java.nio.ByteBuffer;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.protocol.Verify;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * A point-in-time copy of the open sessions of a {@link SessionTable}, for a snapshot. It is built in small steps, so
 * that a large table does not stall the replica. The table may change meanwhile: a session that has not been copied yet
 * is copied before it changes.
 *
 * <pre>
 *    8 bytes each, little-endian, for each session:
 *    id | last request id | its time | number of sequences | sequences of the last requests, oldest first
 * </pre>
 * <p>
 * The session's 64-bit {@link SessionTable#ownerOf owner} is stored in two parts. Its low 32 bits are in the high 32
 * bits of the field "number of sequences". Its high 32 bits, unless they are 0, are stored as an extra sequence before
 * the oldest one, with the sign bit set.
 * <p>
 * If the session's {@link SequenceRuns} reach further back than these sequences, then the id of their first request and
 * their cells come first, each with the sign bit set. The owner's high bits then follow even if they are 0, so
 * that they are always the last negative sequence.
 * <p>
 * The {@linkplain ProducerTable#copy producers} follow the sessions, and are copied in one step.
 */
public final class SessionsCopy
{
    private static final int HEAD_LENGTH = 4 * Long.BYTES;

    /** The number of bytes after which a step ends. This and {@link #STEP_BUCKETS} limit a step's duration. */
    private static final int STEP_LENGTH = 64 << 10;
    private static final int STEP_BUCKETS = 1024;

    private final SessionTable table;
    private final UnsafeBuffer buffer;

    /** For each bucket of the table, whether its session still has to be copied. */
    private final boolean[] isPending;
    private int nextBucket;
    private int length;

    SessionsCopy(final SessionTable table)
    {
        this.table = table;
        isPending = new boolean[table.capacity()];
        long total = 0;
        for (int bucket = 0; bucket < isPending.length; bucket++)
        {
            isPending[bucket] = table.sessionIdAt(bucket) != 0;
            total += isPending[bucket] ? HEAD_LENGTH + (long)countAt(bucket) * Long.BYTES : 0;
        }
        final DirectBuffer producers = table.producers().copy();
        buffer = new UnsafeBuffer(ByteBuffer.allocateDirect(Math.toIntExact(total + producers.capacity())));
        buffer.putBytes((int)total, producers, 0, producers.capacity());
    }

    /** Copies some more sessions. Returns true if all are copied. */
    public boolean step()
    {
        final int lengthLimit = length + STEP_LENGTH;
        final int bucketLimit = Math.min(isPending.length, nextBucket + STEP_BUCKETS);
        while (nextBucket < bucketLimit && length < lengthLimit)
        {
            beforeChange(nextBucket++);
        }
        return nextBucket == isPending.length;
    }

    /** Returns the encoded copy for {@link SessionTable#load}. It is complete once {@link #step} returns true. */
    public UnsafeBuffer buffer()
    {
        return buffer;
    }

    /** Copies the session in a bucket if it is still pending. Called before that session changes. */
    void beforeChange(final int bucket)
    {
        if (isPending[bucket])
        {
            isPending[bucket] = false;
            encode(bucket);
        }
    }

    private void encode(final int bucket)
    {
        final long lastRequestId = table.lastRequestIdAt(bucket);
        final int count = table.rememberedAt(bucket);
        put(table.sessionIdAt(bucket));
        put(lastRequestId);
        put(table.lastTimeNsAt(bucket));
        put(countAt(bucket) | table.ownerAt(bucket) << Integer.SIZE);
        if (hasOlderRuns(bucket))
        {
            final SequenceRuns runs = table.runsAt(bucket);
            put(Long.MIN_VALUE | runs.firstRequestId());
            for (int i = 0; i < runs.cellCount(); i++)
            {
                put(Long.MIN_VALUE | runs.cell(i));
            }
        }
        if (upperOwnerAt(bucket) != 0 || hasOlderRuns(bucket))
        {
            put(Long.MIN_VALUE | upperOwnerAt(bucket));
        }
        for (long requestId = lastRequestId - count + 1; requestId <= lastRequestId; requestId++)
        {
            put(table.sequenceAt(bucket, requestId));
        }
    }

    private int countAt(final int bucket)
    {
        final int ownerCount = upperOwnerAt(bucket) == 0 ? 0 : 1;
        return table.rememberedAt(bucket) + (hasOlderRuns(bucket) ? 2 + table.runsAt(bucket).cellCount() : ownerCount);
    }

    private boolean hasOlderRuns(final int bucket)
    {
        return table.runsAt(bucket).firstRequestId() <= table.lastRequestIdAt(bucket) - table.rememberedAt(bucket);
    }

    private long upperOwnerAt(final int bucket)
    {
        return table.ownerAt(bucket) >>> Integer.SIZE;
    }

    /** Skips the stored sequences that are really a part of the runs, or the upper half of the session's owner. */
    static int endOfExtras(final DirectBuffer from, final int first, final int end)
    {
        int at = first;
        while (at < end && from.getLong(at, LITTLE_ENDIAN) < 0)
        {
            at += Long.BYTES;
        }
        return at;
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
            final int first = at + HEAD_LENGTH;
            final int end = first + (int)countAndOwner * Long.BYTES;
            final int extrasEnd = endOfExtras(from, first, end);
            final long upperOwner = extrasEnd == first ? 0 : from.getLong(extrasEnd - Long.BYTES, LITTLE_ENDIAN);
            final SequenceRuns runs = into.restore(from.getLong(at, LITTLE_ENDIAN),
                from.getLong(at + 16, LITTLE_ENDIAN), upperOwner << Integer.SIZE | countAndOwner >>> Integer.SIZE);
            if (extrasEnd - first > Long.BYTES)
            {
                loadRuns(from, first, extrasEnd - Long.BYTES, runs);
            }
            else
            {
                runs.restartAt(lastRequestId + 1 - (end - extrasEnd) / Long.BYTES);
                loadSequences(from, extrasEnd, end, runs);
            }
            Verify.that(runs.lastRequestId() == lastRequestId, "a snapshot's runs end at the session's last request",
                runs.lastRequestId(), lastRequestId);
            at = end;
        }
        into.producers().load(from, at);
    }

    private static void loadRuns(final DirectBuffer from, final int first, final int end, final SequenceRuns into)
    {
        into.restartAt(withoutMark(from, first));
        long sequence = 0;
        for (int at = first + Long.BYTES; at < end; at += Long.BYTES)
        {
            final long cell = withoutMark(from, at);
            if (cell > 0)
            {
                sequence = cell;
                into.add(sequence, 1);
            }
            else
            {
                into.add(sequence + 1, -cell - 1);
            }
        }
    }

    /** Reads a number whose sign bit was set. The next bit has its real sign. */
    static long withoutMark(final DirectBuffer from, final int at)
    {
        return from.getLong(at, LITTLE_ENDIAN) << 1 >> 1;
    }

    private static void loadSequences(final DirectBuffer from, final int first, final int end, final SequenceRuns into)
    {
        for (int at = first; at < end; at += Long.BYTES)
        {
            final long sequence = from.getLong(at, LITTLE_ENDIAN);
            if (sequence > 0)
            {
                into.add(sequence, 1);
            }
            else
            {
                into.restartAt(into.lastRequestId() + 2);
            }
        }
    }
}
