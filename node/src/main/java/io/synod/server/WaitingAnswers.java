// SPDX-License-Identifier: Apache-2.0
package io.synod.server;

import java.util.ArrayDeque;

import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.ExpandableRingBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.transport.client.AnswerLimits;
import io.synod.transport.client.AnswerPart;
import io.synod.transport.client.ReplyOutbox;

/**
 * Queues the state machine's answers to one client under back pressure, in order. It uses memory only while answers are
 * queued. Long answers are sent in parts, as fast as the client's stream accepts them.
 */
final class WaitingAnswers
{
    /** The queue's limit: about a thousand short results, as many as a client may have in flight by default. */
    static final int MAX_BYTES = 1 << 24;

    /** A pseudo sequence, which means that the answers up to this request are no longer retained. */
    static final long LOST = 0;

    private static final int HEADER_LENGTH = 32;
    private static final int MAX_PARTS = 64;

    /** Memory that is kept while no result waits. */
    private static final int IDLE_BYTES = 1 << 16;

    private final ReplyOutbox answers;
    /**
     * The queue. Each record has the source, the request id (0 for a query) and the result, followed by a short
     * answer's bytes or a long answer's length. Long answers themselves are in {@link #longAnswers}.
     */
    private final ExpandableRingBuffer ring = new ExpandableRingBuffer(0, MAX_BYTES, false);
    private final ExpandableArrayBuffer scratch = new ExpandableArrayBuffer();
    private final ExpandableRingBuffer.MessageConsumer sender = this::send;
    private final ArrayDeque<DirectBuffer> longAnswers = new ArrayDeque<>(1);
    private final AnswerPart part = new AnswerPart();
    private int longBytes;
    /** How many bytes of the first long answer have been sent. */
    private int sentLength;
    private int sentParts;
    private boolean isFull;
    private boolean wasUsed;

    WaitingAnswers(final ReplyOutbox answers)
    {
        this.answers = answers;
    }

    boolean isEmpty()
    {
        return ring.isEmpty();
    }

    /** Whether the queue is full: true from when a result does not fit until the queue is at most half full. */
    boolean isFull()
    {
        return isFull;
    }

    /**
     * Whether acknowledgements may be sent although answers are queued. That is allowed while a long answer is queued,
     * unless the queue is over half full. A queued long answer is no sign of back pressure, because long answers are
     * always queued. And a client that expects them keeps few requests in flight.
     */
    boolean allowsAcksAfterLongAnswer()
    {
        return !longAnswers.isEmpty() && ring.size() + longBytes <= MAX_BYTES / 2;
    }

    /**
     * Sends an answer, or queues it. A long answer is not copied, so its bytes must never change.
     *
     * @param source    the command's session, or the query's nonce.
     * @param requestId the command's request id; {@link AnswerPart#QUERY} for a query.
     * @param result    the command's sequence, {@link #LOST}, or the result of a query.
     */
    boolean add(
        final long source,
        final long requestId,
        final long result,
        final DirectBuffer buffer,
        final int offset,
        final int length)
    {
        final boolean isLong = length > answers.maxWholeAnswer();
        if (!isLong && ring.isEmpty() && sendWhole(source, requestId, result, buffer, offset, length))
        {
            return true;
        }
        final int ringLength = HEADER_LENGTH + (isLong ? 0 : length);
        final int recordLength =
            BitUtil.align(ExpandableRingBuffer.HEADER_LENGTH + ringLength, ExpandableRingBuffer.HEADER_ALIGNMENT);
        // Count the record twice: if it does not fit at the end of the ring, it wraps to the start and wastes the rest.
        if (ring.size() + 2 * recordLength + longBytes + (isLong ? length : 0) > MAX_BYTES)
        {
            // A dropped query is retried by the client, so it does not stall the state machine.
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
            longAnswers.add(new UnsafeBuffer(buffer, offset, length));
            longBytes += length;
        }
        else
        {
            scratch.putBytes(HEADER_LENGTH, buffer, offset, length);
        }
        return ring.append(scratch, 0, ringLength);
    }

    /** Sends as many answers as the client's stream accepts. Returns the number of messages. */
    int send()
    {
        sentParts = 0;
        final int sent = ring.consume(sender, Integer.MAX_VALUE);
        if (sent > 0)
        {
            // Stay full until half of the queue is free. Otherwise a client that reads only an occasional result would
            // never time out, and could stall all other clients forever.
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
        if (result == AnswerLimits.SKIPPED)
        {
            return answers.sendCommandSkipped(source, requestId);
        }
        return result == LOST ? answers.sendAnswersLost(source, requestId) :
            answers.sendResult(source, requestId, result, buffer, offset, length);
    }

    /** Continues sending the first long answer. Returns false if a part is left. */
    private boolean sendParts(final long source, final long requestId, final long result)
    {
        final DirectBuffer answer = longAnswers.peek();
        final int total = answer.capacity();
        final int partLength = Math.max(answers.maxWholeAnswer(), (total + MAX_PARTS - 1) / MAX_PARTS);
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
        longAnswers.remove();
        return true;
    }
}
