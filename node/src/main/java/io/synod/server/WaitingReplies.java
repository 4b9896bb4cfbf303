// SPDX-License-Identifier: Apache-2.0
package io.synod.server;

import java.util.ArrayDeque;

import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.ExpandableRingBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.transport.client.AnswerPart;
import io.synod.transport.client.ReplyOutbox;

/**
 * Answers of the state machine that wait until one client has room, in order. Takes memory only while some wait. Long
 * ones are sent in parts, as many at a time as the client's stream has room for.
 */
final class WaitingReplies
{
    /** Room for a thousand short results: the default limit of requests in flight. */
    static final int MAX_BYTES = 1 << 24;

    /** In place of a sequence: the answers up to this request are no longer kept. */
    static final long LOST = 0;

    private static final int HEADER_LENGTH = 32;
    private static final int MAX_PARTS = 64;

    /** Memory that is kept while no result waits. */
    private static final int IDLE_BYTES = 1 << 16;

    private final ReplyOutbox answers;
    /** Of each answer source, request id (0 for a query), result, and the bytes or the length of a long one. */
    private final ExpandableRingBuffer ring = new ExpandableRingBuffer(0, MAX_BYTES, false);
    private final ExpandableArrayBuffer scratch = new ExpandableArrayBuffer();
    private final ExpandableRingBuffer.MessageConsumer sender = this::send;
    private final ArrayDeque<DirectBuffer> longOnes = new ArrayDeque<>(1);
    private final AnswerPart part = new AnswerPart();
    private int longBytes;
    /** Of the first long one. */
    private int sentLength;
    private int sentParts;
    private boolean isFull;
    private boolean wasUsed;

    WaitingReplies(final ReplyOutbox answers)
    {
        this.answers = answers;
    }

    boolean isEmpty()
    {
        return ring.isEmpty();
    }

    /** Whether a result was refused. Ends when no more than half of the room is in use. */
    boolean isFull()
    {
        return isFull;
    }

    /**
     * Whether the client may be told of further commands although answers wait. Long ones always do, and a client that
     * wants them has few under way.
     */
    boolean hasRoomBehindLongOnes()
    {
        return !longOnes.isEmpty() && ring.size() + longBytes <= MAX_BYTES / 2;
    }

    /**
     * Sends an answer, or keeps it behind those that wait. A long one is not copied: its bytes must never change.
     *
     * @param source    session of the command, or nonce of the query.
     * @param requestId of the command; {@link AnswerPart#QUERY} for a query.
     * @param result    sequence of the command, or {@link #LOST}; or the result of a query.
     */
    boolean add(
        final long source,
        final long requestId,
        final long result,
        final DirectBuffer buffer,
        final int offset,
        final int length)
    {
        final boolean isLong = length > answers.maxWholeReply();
        if (!isLong && ring.isEmpty() && sendWhole(source, requestId, result, buffer, offset, length))
        {
            return true;
        }
        final int ringLength = HEADER_LENGTH + (isLong ? 0 : length);
        final int recordLength =
            BitUtil.align(ExpandableRingBuffer.HEADER_LENGTH + ringLength, ExpandableRingBuffer.HEADER_ALIGNMENT);
        // Twice, because a record that does not fit at the end of the ring begins at its start and leaves the rest
        // unused.
        if (ring.size() + 2 * recordLength + longBytes + (isLong ? length : 0) > MAX_BYTES)
        {
            // What a query finds out is asked for again, so nobody waits for this client.
            isFull |= requestId != AnswerPart.QUERY;
            return false;
        }
        wasUsed = true;
        scratch.putLong(0, source);
        scratch.putLong(8, requestId);
        scratch.putLong(16, result);
        scratch.putLong(24, isLong ? length : 0);
        if (isLong)
        {
            longOnes.add(new UnsafeBuffer(buffer, offset, length));
            longBytes += length;
        }
        else
        {
            scratch.putBytes(HEADER_LENGTH, buffer, offset, length);
        }
        return ring.append(scratch, 0, ringLength);
    }

    /** Sends as many as the client has room for. Returns the number of messages. */
    int send()
    {
        sentParts = 0;
        final int sent = ring.consume(sender, Integer.MAX_VALUE);
        if (sent > 0)
        {
            // Not after the first one sent: a client that takes a result now and then would hold up all others for
            // ever.
            isFull &= ring.size() + longBytes > MAX_BYTES / 2;
        }
        return sent + sentParts;
    }

    /** Frees memory that was not used since the last call. */
    void trim()
    {
        if (!wasUsed && ring.isEmpty() && ring.capacity() > IDLE_BYTES)
        {
            ring.reset(IDLE_BYTES);
        }
        wasUsed = false;
    }

    private boolean send(final MutableDirectBuffer buffer, final int offset, final int length, final int headOffset)
    {
        final long source = buffer.getLong(offset);
        final long requestId = buffer.getLong(offset + 8);
        final long result = buffer.getLong(offset + 16);
        return buffer.getLong(offset + 24) != 0 ? sendParts(source, requestId, result) :
            sendWhole(source, requestId, result, buffer, offset + HEADER_LENGTH, length - HEADER_LENGTH);
    }

    private boolean sendWhole(
        final long source,
        final long requestId,
        final long result,
        final DirectBuffer buffer,
        final int offset,
        final int length)
    {
        if (requestId == AnswerPart.QUERY)
        {
            return answers.sendMachineAnswer(source, result, buffer, offset, length);
        }
        return result == LOST ? answers.sendAnswersLost(source, requestId) :
            answers.sendResult(source, requestId, result, buffer, offset, length);
    }

    /** Goes on with the first long one. False if there is no room for the rest of it. */
    private boolean sendParts(final long source, final long requestId, final long result)
    {
        final DirectBuffer answer = longOnes.peek();
        final int total = answer.capacity();
        final int partLength = Math.max(answers.maxWholeReply(), (total + MAX_PARTS - 1) / MAX_PARTS);
        while (sentLength < total)
        {
            final int length = Math.min(partLength, total - sentLength);
            part.answers(source, requestId, result).at(sentLength, total).bytes(answer, sentLength, length);
            if (!answers.sendAnswerPart(part))
            {
                return false;
            }
            sentLength += length;
            sentParts++;
        }
        sentLength = 0;
        longBytes -= total;
        longOnes.remove();
        return true;
    }
}
