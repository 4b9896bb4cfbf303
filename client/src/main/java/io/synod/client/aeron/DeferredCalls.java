// SPDX-License-Identifier: Apache-2.0
package io.synod.client.aeron;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.AckHandler;
import io.synod.Acknowledged;
import io.synod.AnswerHandler;
import io.synod.support.QueueMemory;

/**
 * The outcomes and answers that the {@link BackgroundPoller} has received, kept in order for the application's next
 * poll. Only the background poller adds to the queue, so the application's polls do not allocate. One thread at a time
 * may use this class.
 * <p>
 * During the application's own poll, failures wait here too. Their handlers throw by default, which must not interrupt
 * the client while it changes its state.
 */
final class DeferredCalls
{
    private static final int MAX_CALLS = 1 << 14;
    private static final long MAX_BYTES = 32 << 20;

    final AckHandler acks = new Acks();
    final AnswerHandler answers = new Answers();

    private final Queue<BiConsumer<AckHandler, AnswerHandler>> calls = new ArrayDeque<>();
    /** The view of an answer that is passed to handlers. It ends where the answer ends, and is emptied afterwards. */
    private final UnsafeBuffer view = new UnsafeBuffer(0, 0);
    private final long maxBytes = Math.min(MAX_BYTES, 2 * QueueMemory.bytes());
    /** The handlers that get successes directly while no call is queued; null outside the application's poll. */
    private AckHandler directAcks;
    private AnswerHandler directAnswers;
    private Ack spare;
    private int outcomeCount;
    private int failureCount;
    private int answerCount;
    private long bytes;

    /** Sets the application's handlers for the time of its poll, or null. */
    void passOnTo(final AckHandler ackHandler, final AnswerHandler answerHandler)
    {
        directAcks = ackHandler;
        directAnswers = answerHandler;
    }

    /** Whether the application is polling. */
    boolean isPolled()
    {
        return directAcks != null;
    }

    private boolean isDirect()
    {
        return isPolled() && calls.isEmpty();
    }

    /** Runs the deferred calls, and returns their number. A call that throws is not repeated. */
    int replay(final AckHandler ackHandler, final AnswerHandler answerHandler)
    {
        int count = 0;
        while (!calls.isEmpty())
        {
            calls.remove().accept(ackHandler, answerHandler);
            view.wrap(view, 0, 0);
            count++;
        }
        return count;
    }

    /** Whether new requests must wait until the application has polled. They must not pass an unseen failure. */
    boolean isFull()
    {
        return failureCount > 0 || calls.size() >= MAX_CALLS || isOutOfSpace();
    }

    /** Whether no further answers may be received before the application has polled. */
    boolean isOutOfSpace()
    {
        return bytes >= maxBytes;
    }

    /** The number of commands whose outcome the application has not seen yet. */
    int outcomeCount()
    {
        return outcomeCount;
    }

    /** The number of those commands that have failed, other than by a conflict. */
    int failureCount()
    {
        return failureCount;
    }

    /** The number of queries whose answer the application has not seen yet. */
    int answerCount()
    {
        return answerCount;
    }

    private void addOutcome(final Consumer<AckHandler> call)
    {
        calls.add((ackHandler, answerHandler) ->
        {
            outcomeCount--;
            call.accept(ackHandler);
        });
        outcomeCount++;
    }

    private void addFailure(final Consumer<AckHandler> call)
    {
        addOutcome(handler ->
        {
            failureCount--;
            call.accept(handler);
        });
        failureCount++;
    }

    private void addAnswer(final Consumer<AnswerHandler> call)
    {
        calls.add((ackHandler, answerHandler) ->
        {
            answerCount--;
            call.accept(answerHandler);
        });
        answerCount++;
    }

    private byte[] keep(final DirectBuffer buffer, final int offset, final int length)
    {
        final byte[] copy = new byte[length];
        buffer.getBytes(offset, copy);
        bytes += length;
        return copy;
    }

    private DirectBuffer release(final byte[] copy)
    {
        bytes -= copy.length;
        view.wrap(copy);
        return view;
    }

    /** These are reused, because even an application that polls in a loop is late whenever it loses the CPU. */
    private final class Ack implements BiConsumer<AckHandler, AnswerHandler>
    {
        private long requestId;
        private long sequence;
        private Acknowledged durability;
        private Ack nextSpare;

        @Override
        public void accept(final AckHandler handler, final AnswerHandler unused)
        {
            outcomeCount--;
            nextSpare = spare;
            spare = this;
            handler.onAck(requestId, sequence, durability);
        }
    }

    private final class Acks implements AckHandler
    {
        @Override
        public void onAck(final long requestId, final long sequence, final Acknowledged durability)
        {
            if (isDirect())
            {
                directAcks.onAck(requestId, sequence, durability);
                return;
            }
            final Ack ack = spare == null ? new Ack() : spare;
            spare = ack.nextSpare;
            ack.requestId = requestId;
            ack.sequence = sequence;
            ack.durability = durability;
            calls.add(ack);
            outcomeCount++;
        }

        @Override
        public void onUnknown(final long requestId)
        {
            addFailure(handler -> handler.onUnknown(requestId));
        }

        @Override
        public void onRefused(final long requestId, final long reason)
        {
            addFailure(handler -> handler.onRefused(requestId, reason));
        }

        @Override
        public void onReplaced(final long requestId, final long sequence, final long reason)
        {
            addFailure(handler -> handler.onReplaced(requestId, sequence, reason));
        }

        /** A conflict is a common result, so it must not allocate. The client's state is complete at this point. */
        @Override
        public void onConflict(final long requestId, final long sequence)
        {
            if (isDirect())
            {
                directAcks.onConflict(requestId, sequence);
                return;
            }
            addOutcome(handler -> handler.onConflict(requestId, sequence));
        }

        @Override
        public void onAnswerLost(final long requestId)
        {
            calls.add((handler, unused) -> handler.onAnswerLost(requestId));
        }

        @Override
        public void onSkipped(final long requestId)
        {
            calls.add((handler, unused) -> handler.onSkipped(requestId));
        }

        @Override
        public void onResult(
            final long requestId, final long sequence, final DirectBuffer buffer, final int offset, final int length)
        {
            if (isDirect())
            {
                directAcks.onResult(requestId, sequence, buffer, offset, length);
                return;
            }
            final byte[] copy = keep(buffer, offset, length);
            calls.add((handler, unused) -> handler.onResult(requestId, sequence, release(copy), 0, length));
        }
    }

    private final class Answers implements AnswerHandler
    {
        @Override
        public void onAnswer(
            final long queryId, final long sequence, final DirectBuffer buffer, final int offset, final int length)
        {
            if (isDirect())
            {
                directAnswers.onAnswer(queryId, sequence, buffer, offset, length);
                return;
            }
            final byte[] copy = keep(buffer, offset, length);
            addAnswer(handler -> handler.onAnswer(queryId, sequence, release(copy), 0, length));
        }

        @Override
        public void onRefused(final long queryId, final long reason)
        {
            addAnswer(handler -> handler.onRefused(queryId, reason));
        }
    }
}
