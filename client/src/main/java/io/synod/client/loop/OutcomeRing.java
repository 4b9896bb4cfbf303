// SPDX-License-Identifier: Apache-2.0
package io.synod.client.loop;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;

import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.AckHandler;
import io.synod.Acknowledged;
import io.synod.AnswerHandler;

/**
 * Passes the outcomes of commands and the answers to queries from the loop to the thread that polls, in order. The
 * loop's core reports to {@link #acks} and {@link #answers}, and the application's poll calls {@link #replay}.
 */
final class OutcomeRing
{
    // The first three are failures of commands. Each request gets exactly one of the first seven.
    private static final int UNKNOWN = 0;
    private static final int REFUSED = 1;
    private static final int REPLACED = 2;
    private static final int CONFLICT = 3;
    private static final int ACK = 4;
    private static final int ANSWER = 5;
    private static final int QUERY_REFUSED = 6;
    private static final int RESULT = 7;
    private static final int RESULT_LOST = 8;
    private static final int SKIPPED = 9;

    private static final int SEQUENCE_OFFSET = 8;
    private static final int CODE_OFFSET = 16;
    private static final int BYTES_OFFSET = 24;
    private static final Acknowledged[] DURABILITIES = Acknowledged.values();

    final AckHandler acks = new Acks();
    final AnswerHandler answers = new Answers();
    final RecordRing ring = new RecordRing();
    /** Whether the application will never poll again. The results of commands are then dropped. */
    volatile boolean isAbandoned;

    /** What each side has counted. */
    static final class Counts
    {
        /** The requests that have their outcome. */
        final AtomicLong ended = new AtomicLong();
        /** The commands among them that have failed, other than by a conflict. */
        final AtomicLong failed = new AtomicLong();
        /** The failures whose outcome is unknown. Only the side that counts may read this. */
        long unknown;

        private void count(final int type)
        {
            unknown += type == UNKNOWN ? 1 : 0;
            if (type <= REPLACED)
            {
                failed.setRelease(failed.getPlain() + 1);
            }
            if (type <= QUERY_REFUSED)
            {
                ended.setRelease(ended.getPlain() + 1);
            }
        }
    }

    final Counts added = new Counts();
    final Counts seen = new Counts();

    /**
     * By how much the application's request ids exceed those of the core, from which id of the core. They differ after
     * a request was refused before it reached the core, which is rare.
     */
    private final TreeMap<Long, Long> shifts = new TreeMap<>(Map.of(0L, 0L));
    private long lastShiftFrom;
    private long lastShift;
    /** The view of an answer that a handler gets. It ends where the answer ends, and is emptied after the call. */
    private final UnsafeBuffer view = new UnsafeBuffer(0, 0);

    // Called by the loop.

    /** Records the id that the core has given to the application's request. */
    void onAccepted(final long requestId, final long coreId)
    {
        if (requestId - coreId != lastShift)
        {
            lastShift = requestId - coreId;
            lastShiftFrom = coreId;
            shifts.put(coreId, lastShift);
        }
    }

    /** Refuses a request that the core has not accepted. All earlier ones must have their outcomes. */
    void refuse(final long requestId, final long reason)
    {
        put(REFUSED, requestId, 0, reason, 0);
    }

    private void add(final int type, final long coreId, final long sequence, final long code)
    {
        put(type, requestIdOf(coreId), sequence, code, 0);
    }

    private long requestIdOf(final long coreId)
    {
        return coreId + (coreId >= lastShiftFrom ? lastShift : shifts.floorEntry(coreId).getValue());
    }

    /** Returns the offset of the answer's bytes. */
    private int put(final int type, final long requestId, final long sequence, final long code, final int length)
    {
        final int at = ring.claim(type, BYTES_OFFSET + length);
        final MutableDirectBuffer record = ring.claimed();
        record.putLong(at, requestId);
        record.putLong(at + SEQUENCE_OFFSET, sequence);
        record.putLong(at + CODE_OFFSET, code);
        added.count(type);
        return at + BYTES_OFFSET;
    }

    // Called by the thread that polls.

    /** The number of failures that no handler has got yet. */
    long unseenFailures()
    {
        return added.failed.getAcquire() - seen.failed.getPlain();
    }

    /** Calls the handlers, and returns the number of calls. A call that throws is not repeated. */
    int replay(final AckHandler ackHandler, final AnswerHandler answerHandler, final long byteLimit)
    {
        int count = 0;
        try
        {
            // A handler that offers a request for each outcome could otherwise keep the poll from returning.
            for (long left = byteLimit; left > 0 && ring.hasNext(); count++)
            {
                left -= ring.length();
                ring.next();
                seen.count(ring.type());
                deliver(ackHandler, answerHandler);
            }
        }
        finally
        {
            view.wrap(0, 0);
            ring.release();
        }
        return count;
    }

    private void deliver(final AckHandler handler, final AnswerHandler answerHandler)
    {
        final DirectBuffer record = ring.buffer();
        final long id = record.getLong(ring.offset());
        final long sequence = record.getLong(ring.offset() + SEQUENCE_OFFSET);
        final long code = record.getLong(ring.offset() + CODE_OFFSET);
        final int length = ring.length() - BYTES_OFFSET;
        switch (ring.type())
        {
            case ACK -> handler.onAck(id, sequence, DURABILITIES[(int)code]);
            case RESULT -> handler.onResult(id, sequence, show(length), 0, length);
            case ANSWER -> answerHandler.onAnswer(id, sequence, show(length), 0, length);
            case CONFLICT -> handler.onConflict(id, sequence);
            case UNKNOWN -> handler.onUnknown(id);
            case REFUSED -> handler.onRefused(id, code);
            case REPLACED -> handler.onReplaced(id, sequence, code);
            case QUERY_REFUSED -> answerHandler.onRefused(id, code);
            case RESULT_LOST -> handler.onAnswerLost(id);
            default -> handler.onSkipped(id);
        }
        view.wrap(view, 0, 0);
    }

    private DirectBuffer show(final int length)
    {
        view.wrap(ring.buffer(), ring.offset() + BYTES_OFFSET, length);
        return view;
    }

    private final class Acks implements AckHandler
    {
        @Override
        public void onAck(final long requestId, final long sequence, final Acknowledged durability)
        {
            add(ACK, requestId, sequence, durability.ordinal());
        }

        @Override
        public void onUnknown(final long requestId)
        {
            add(UNKNOWN, requestId, 0, 0);
        }

        @Override
        public void onRefused(final long requestId, final long reason)
        {
            add(REFUSED, requestId, 0, reason);
        }

        @Override
        public void onReplaced(final long requestId, final long sequence, final long reason)
        {
            add(REPLACED, requestId, sequence, reason);
        }

        @Override
        public void onConflict(final long requestId, final long sequence)
        {
            add(CONFLICT, requestId, sequence, 0);
        }

        @Override
        public void onAnswerLost(final long requestId)
        {
            add(RESULT_LOST, requestId, 0, 0);
        }

        @Override
        public void onSkipped(final long requestId)
        {
            add(SKIPPED, requestId, 0, 0);
        }

        @Override
        public void onResult(
            final long requestId, final long sequence, final DirectBuffer buffer, final int offset, final int length)
        {
            if (!isAbandoned)
            {
                final int at = put(RESULT, requestIdOf(requestId), sequence, 0, length);
                ring.claimed().putBytes(at, buffer, offset, length);
            }
        }
    }

    private final class Answers implements AnswerHandler
    {
        @Override
        public void onAnswer(
            final long queryId, final long sequence, final DirectBuffer buffer, final int offset, final int length)
        {
            final int at = put(ANSWER, queryId, sequence, 0, length);
            ring.claimed().putBytes(at, buffer, offset, length);
        }

        @Override
        public void onRefused(final long queryId, final long reason)
        {
            put(QUERY_REFUSED, queryId, 0, reason, 0);
        }
    }
}
