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
 * The last answers of the state machine to each session, on every member, so that whoever leads next can give them
 * again. A client has no more requests without an answer than are kept here, and says which answers it has. A command
 * that the machine did not answer has an empty answer. One thread at a time.
 * <p>
 * Long answers would take too much memory, so there is a limit of bytes for each session, too. An answer is dropped
 * when it and the later ones have more: that depends on the log alone, so all members do the same, whatever they have
 * heard of the client. It is never reached by answers up to {@link #SHORT_LENGTH}. Clients see how long answers are,
 * and have fewer requests under way when they are long ({@code ReplyLengths}). But nobody knows an answer before its
 * command is in the log, so a client may be surprised: if it lacks an answer that was dropped, it is told so.
 */
public final class KeptReplies
{
    private static final int REQUEST_OFFSET = 0;
    private static final int SEQUENCE_OFFSET = 8;
    private static final int HEADER_LENGTH = 16;

    /** Members of earlier releases know no longer answers. */
    static final int SHORT_LENGTH = 16 << 10;

    /** The least limit of bytes for a session. */
    private static final int MIN_LIMIT = 1 << 24;

    private static final DirectBuffer NOTHING = new UnsafeBuffer(new byte[0]);

    /** Memory that a session keeps while none of its answers is. */
    private static final int IDLE_BYTES = 1 << 12;

    /** The answers to one session, oldest first. */
    private static final class Session
    {
        private final ExpandableRingBuffer answers =
            new ExpandableRingBuffer(0, ExpandableRingBuffer.MAX_CAPACITY, false);
        /** Of all answers here. */
        private long bytes;
        /** The client has the answers up to this request. */
        private long takenThrough;
        /** Whether its client has asked this member for every answer. */
        private boolean isAsked;
        /** The next request whose answer is given again. */
        private long againFrom;
    }

    private final int window;
    private final long maxBytes;
    private final Long2ObjectHashMap<Session> sessions = new Long2ObjectHashMap<>();
    private final ArrayDeque<Long> again = new ArrayDeque<>();
    private final ExpandableArrayBuffer scratch = new ExpandableArrayBuffer();
    private final ExpandableRingBuffer.MessageConsumer dropper = this::dropIfPast;
    private final ExpandableRingBuffer.MessageConsumer repeater = this::repeat;
    private Session dropping;
    private long dropThrough;
    private long repeatedId;
    private Session repeated;
    private ReplySink sink;
    /** There was no room for an answer that was given again; there may be some by now. */
    private boolean isCut;

    /** The window is the greatest number of requests that a session may have without an answer. */
    public KeptReplies(final int window)
    {
        this(window, Math.max(MIN_LIMIT, (long)window * SHORT_LENGTH));
    }

    /** With another limit of bytes for each session, not less than that of an answer. */
    KeptReplies(final int window, final long maxBytes)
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

    /** Keeps the answer to a command. Returns whether the client wants to have it even if it is empty. */
    boolean add(
        final long sessionId,
        final long requestId,
        final long sequence,
        final DirectBuffer buffer,
        final int offset,
        final int length)
    {
        Session session = sessions.get(sessionId);
        if (session == null)
        {
            // Opened before a snapshot that did not have this table yet.
            session = new Session();
            sessions.put(sessionId, session);
        }
        session.bytes += length;
        drop(session, requestId - window);
        scratch.putLong(REQUEST_OFFSET, requestId);
        scratch.putLong(SEQUENCE_OFFSET, sequence);
        scratch.putBytes(HEADER_LENGTH, buffer, offset, length);
        session.answers.append(scratch, 0, HEADER_LENGTH + length);
        // A member that replays its log comes to commands whose answers the client has.
        return session.isAsked && requestId >= session.againFrom;
    }

    /** A client has all answers up to a request, inclusive. */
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
     * A client wants every answer from a request on, the first whose answer it lacks. {@link Applier#work} first gives
     * those that it may have lost.
     */
    public void onAsked(final long sessionId, final long fromRequest)
    {
        final Session session = sessions.get(sessionId);
        if (session != null)
        {
            session.isAsked = true;
            session.againFrom = Math.max(fromRequest, session.takenThrough + 1);
            if (!again.contains(sessionId))
            {
                again.add(sessionId);
            }
        }
    }

    /** Whether answers are to be given again. */
    boolean isRepeating()
    {
        return !again.isEmpty();
    }

    /** Gives answers again that were asked for. False if there is no room for all of them yet. */
    boolean repeat(final ReplySink results)
    {
        while (!again.isEmpty())
        {
            isCut = false;
            repeatedId = again.peek();
            repeated = sessions.get(repeatedId);
            sink = results;
            if (repeated != null)
            {
                repeated.answers.forEach(repeater, Integer.MAX_VALUE);
            }
            if (isCut || !results.makeRoom())
            {
                return false;
            }
            again.remove();
        }
        return true;
    }

    private boolean repeat(
        final MutableDirectBuffer buffer, final int offset, final int length, final int headOffset)
    {
        final long requestId = buffer.getLong(offset + REQUEST_OFFSET);
        if (requestId < repeated.againFrom)
        {
            return true;
        }
        if (!sink.makeRoom())
        {
            isCut = true;
            return false;
        }
        if (requestId > repeated.againFrom)
        {
            // A session has no gaps, so those between were dropped.
            sink.onResultAgain(repeatedId, requestId - 1, ReplySink.LOST, NOTHING, 0, 0);
            repeated.againFrom = requestId;
            return repeat(buffer, offset, length, headOffset);
        }
        sink.onResultAgain(repeatedId, requestId, buffer.getLong(offset + SEQUENCE_OFFSET),
            buffer, offset + HEADER_LENGTH, length - HEADER_LENGTH);
        repeated.againFrom = requestId + 1;
        return true;
    }

    /**
     * All answers, for a snapshot: the number of sessions, then of each its id and the number of its answers, then of
     * each answer its length, request id, sequence and bytes.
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

    /** Begins with the answers of a snapshot. */
    void replaceBy(final DirectBuffer copy)
    {
        sessions.clear();
        again.clear();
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

    /** Whether there is an answer that members of earlier releases could not give. */
    static boolean hasLongReply(final DirectBuffer copy)
    {
        int at = Integer.BYTES;
        for (int left = copy.capacity() == 0 ? 0 : copy.getInt(0); left > 0; left--)
        {
            final int count = copy.getInt(at + Long.BYTES);
            at += Long.BYTES + Integer.BYTES;
            for (int i = 0; i < count; i++)
            {
                final int length = copy.getInt(at);
                if (length > HEADER_LENGTH + SHORT_LENGTH)
                {
                    return true;
                }
                at += Integer.BYTES + length;
            }
        }
        return false;
    }

    /** Reads what {@link #copy} has made. */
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

    /** Whether the counts and lengths in a copy add up to its length. */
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
