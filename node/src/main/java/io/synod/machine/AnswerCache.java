// SPDX-License-Identifier: Apache-2.0
package io.synod.machine;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.util.ArrayDeque;

import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.ExpandableRingBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Retains the state machine's latest answers to each session, on every member, so that the next leader can resend them.
 * It keeps at most {@code window} answers per session, the number of requests that a client may have in flight. An
 * answer is dropped when the client confirms that it has received it. A command without a reply has an empty answer.
 * One thread at a time may use this class.
 * <p>
 * Long answers would use too much memory, so each session also has a byte limit. The oldest answers are dropped while
 * the total exceeds that limit. Which answers these are depends only on the log, so all members drop the same answers,
 * even if the client has confirmed them to only some members. A client that asks for a dropped answer is told that the
 * answer is lost.
 * <p>
 * A session cannot exceed the limit if none of its answers is longer than {@link #SHORT_LENGTH}. With longer answers,
 * clients try to stay below it by keeping fewer requests in flight ({@code AnswerLengths}). That can fail, because they
 * cannot predict an answer's length.
 */
public final class AnswerCache
{
    private static final int REQUEST_OFFSET = 0;
    private static final int SEQUENCE_OFFSET = 8;
    private static final int HEADER_LENGTH = 16;

    /** A session's byte limit allows a whole window of answers with this length. */
    private static final int SHORT_LENGTH = 16 << 10;

    /** The minimum of a session's byte limit. */
    private static final int MIN_LIMIT = 1 << 24;

    private static final DirectBuffer EMPTY = new UnsafeBuffer(new byte[0]);

    /** The most buffer capacity that a session keeps while it has no answers. */
    private static final int IDLE_BYTES = 1 << 12;

    private static final class Session
    {
        private final ExpandableRingBuffer answers =
            new ExpandableRingBuffer(0, ExpandableRingBuffer.MAX_CAPACITY, false);
        /** The total length of the answers. */
        private long bytes;
        /** The client has the answers up to this request. */
        private long takenThrough;
        /** Whether the client has asked this member for every answer; see {@link AnswerCache#onAsked}. */
        private boolean isAsked;
        /** The next request whose answer is resent. */
        private long resendFrom;
    }

    private final int window;
    private final long maxBytes;
    private final Long2ObjectHashMap<Session> sessions = new Long2ObjectHashMap<>();
    private final ArrayDeque<Long> resendQueue = new ArrayDeque<>();
    private final ExpandableArrayBuffer scratch = new ExpandableArrayBuffer();
    private final ExpandableRingBuffer.MessageConsumer dropper = this::dropIfPast;
    private final ExpandableRingBuffer.MessageConsumer repeater = this::repeat;
    private Session dropping;
    private long dropThrough;
    private long repeatedId;
    private Session repeated;
    private AnswerSink sink;
    /** Whether back pressure interrupted the resending of answers. */
    private boolean isInterrupted;

    /** The window is the maximum number of unanswered requests per session. */
    public AnswerCache(final int window)
    {
        this(window, Math.max(MIN_LIMIT, (long)window * SHORT_LENGTH));
    }

    /** {@code maxBytes} is the byte limit per session, and must be at least the maximum length of an answer. */
    AnswerCache(final int window, final long maxBytes)
    {
        this.window = window;
        this.maxBytes = maxBytes;
    }

    void open(final long sessionId)
    {
        sessions.put(sessionId, new Session());
    }

    void close(final long sessionId)
    {
        sessions.remove(sessionId);
    }

    /**
     * Stores the answer to a command. Returns whether the answer must be sent even if it is empty, because the client
     * has asked for every answer.
     */
    boolean add(
        final long sessionId,
        final long requestId,
        final long sequence,
        final DirectBuffer buffer,
        final int offset,
        final int length)
    {
        // The session may be unknown after restoring a snapshot of version 1, which lists no sessions for this cache.
        final Session session = sessions.computeIfAbsent(sessionId, id -> new Session());
        session.bytes += length;
        drop(session, requestId - window);
        scratch.putLong(REQUEST_OFFSET, requestId);
        scratch.putLong(SEQUENCE_OFFSET, sequence);
        scratch.putBytes(HEADER_LENGTH, buffer, offset, length);
        session.answers.append(scratch, 0, HEADER_LENGTH + length);
        // Do not force the sending of an answer that the client already has. A member produces such answers again when
        // it replays its log.
        return session.isAsked && requestId >= session.resendFrom;
    }

    /** Called when a client confirms that it has all answers up to a request, inclusive. Drops those answers. */
    public void onTaken(final long sessionId, final long throughRequest)
    {
        final Session session = sessions.get(sessionId);
        if (session != null)
        {
            session.takenThrough = Math.max(session.takenThrough, throughRequest);
            drop(session, throughRequest);
            if (session.answers.isEmpty() && session.answers.capacity() > IDLE_BYTES)
            {
                session.answers.reset(IDLE_BYTES);
            }
        }
    }

    private void drop(final Session session, final long throughRequest)
    {
        dropping = session;
        dropThrough = throughRequest;
        session.answers.consume(dropper, Integer.MAX_VALUE);
    }

    private boolean dropIfPast(
        final MutableDirectBuffer buffer, final int offset, final int length, final int headOffset)
    {
        final boolean isPast = buffer.getLong(offset + REQUEST_OFFSET) <= dropThrough || dropping.bytes > maxBytes;
        dropping.bytes -= isPast ? length - HEADER_LENGTH : 0;
        return isPast;
    }

    /**
     * Called when a client asks for every answer starting at a request. {@link Applier#work} resends the retained
     * answers before it applies more commands.
     */
    public void onAsked(final long sessionId, final long fromRequest)
    {
        final Session session = sessions.get(sessionId);
        if (session != null)
        {
            session.isAsked = true;
            session.resendFrom = Math.max(fromRequest, session.takenThrough + 1);
            if (!resendQueue.contains(sessionId))
            {
                resendQueue.add(sessionId);
            }
        }
    }

    /** Whether answers are waiting to be resent. */
    boolean isRepeating()
    {
        return !resendQueue.isEmpty();
    }

    /** Resends the answers that clients asked for. Returns false if back pressure has left some unsent. */
    boolean repeat(final AnswerSink results)
    {
        while (!resendQueue.isEmpty())
        {
            isInterrupted = false;
            repeatedId = resendQueue.peek();
            repeated = sessions.get(repeatedId);
            sink = results;
            if (repeated != null)
            {
                repeated.answers.forEach(repeater, Integer.MAX_VALUE);
            }
            if (isInterrupted || !results.ensureSpace())
            {
                return false;
            }
            resendQueue.remove();
        }
        return true;
    }

    private boolean repeat(
        final MutableDirectBuffer buffer, final int offset, final int length, final int headOffset)
    {
        final long requestId = buffer.getLong(offset + REQUEST_OFFSET);
        if (requestId < repeated.resendFrom)
        {
            return true;
        }
        if (!sink.ensureSpace())
        {
            isInterrupted = true;
            return false;
        }
        if (requestId > repeated.resendFrom)
        {
            // A session's request ids have no gaps, so the answers in between were dropped. Report them as lost.
            sink.onResultAgain(repeatedId, requestId - 1, AnswerSink.LOST, EMPTY, 0, 0);
            repeated.resendFrom = requestId;
            return repeat(buffer, offset, length, headOffset);
        }
        sink.onResultAgain(repeatedId, requestId, buffer.getLong(offset + SEQUENCE_OFFSET),
            buffer, offset + HEADER_LENGTH, length - HEADER_LENGTH);
        repeated.resendFrom = requestId + 1;
        return true;
    }

    /**
     * Serializes all answers for a snapshot: the number of sessions; for each session its id and its number of answers;
     * and for each answer its length, request id, sequence and bytes.
     */
    DirectBuffer copy()
    {
        final ExpandableArrayBuffer copy = new ExpandableArrayBuffer();
        final int[] at = {Integer.BYTES};
        copy.putInt(0, sessions.size());
        sessions.forEach((final Long sessionId, final Session session) ->
        {
            copy.putLong(at[0], sessionId);
            final int countAt = at[0] + Long.BYTES;
            at[0] = countAt + Integer.BYTES;
            copy.putInt(countAt, 0);
            session.answers.forEach((buffer, offset, length, headOffset) ->
            {
                copy.putInt(countAt, copy.getInt(countAt) + 1);
                copy.putInt(at[0], length);
                copy.putBytes(at[0] + Integer.BYTES, buffer, offset, length);
                at[0] += Integer.BYTES + length;
                return true;
            }, Integer.MAX_VALUE);
        });
        return new UnsafeBuffer(copy.byteArray(), 0, at[0]);
    }

    /** Replaces all answers with a snapshot's. */
    void replaceBy(final DirectBuffer copy)
    {
        sessions.clear();
        resendQueue.clear();
        int at = Integer.BYTES;
        for (int left = copy.capacity() == 0 ? 0 : copy.getInt(0); left > 0; left--)
        {
            final Session session = new Session();
            sessions.put(copy.getLong(at), session);
            final int count = copy.getInt(at + Long.BYTES);
            at += Long.BYTES + Integer.BYTES;
            for (int i = 0; i < count; i++)
            {
                final int length = copy.getInt(at);
                session.answers.append(copy, at + Integer.BYTES, length);
                session.bytes += length - HEADER_LENGTH;
                at += Integer.BYTES + length;
            }
        }
    }

    /** Reads and validates the result of {@link #copy}. */
    static DirectBuffer read(final DataInputStream in) throws IOException
    {
        final int length = in.readInt();
        final byte[] bytes = in.readNBytes(Math.max(length, 0));
        if (bytes.length != length)
        {
            throw new EOFException("answers: " + bytes.length + " bytes of " + length);
        }
        final DirectBuffer copy = new UnsafeBuffer(bytes);
        if (length > 0 && !isWellFormed(copy))
        {
            throw new IOException("the replies in the snapshot are malformed: use another snapshot");
        }
        return copy;
    }

    private static boolean isWellFormed(final DirectBuffer copy)
    {
        long at = Integer.BYTES;
        for (int left = copy.capacity() < at ? 0 : copy.getInt(0); left > 0; left--)
        {
            at += Long.BYTES + Integer.BYTES;
            if (at > copy.capacity())
            {
                return false;
            }
            for (int count = copy.getInt((int)at - Integer.BYTES); count > 0; count--)
            {
                if (at + Integer.BYTES > copy.capacity() || copy.getInt((int)at) < HEADER_LENGTH)
                {
                    return false;
                }
                at += Integer.BYTES + (long)copy.getInt((int)at);
            }
        }
        return at == copy.capacity();
    }
}
