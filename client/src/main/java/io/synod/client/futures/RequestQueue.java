// SPDX-License-Identifier: Apache-2.0
package io.synod.client.futures;

import java.util.Iterator;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

import org.agrona.DirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.AckHandler;
import io.synod.Acknowledged;
import io.synod.AnswerHandler;
import io.synod.Appender;
import io.synod.ConflictException;
import io.synod.SynodException;
import io.synod.UnknownOutcomeException;
import io.synod.client.ClientCore;
import io.synod.client.ProducerCore;
import io.synod.client.loop.LogRoute;
import io.synod.client.loop.RemoteClient;
import io.synod.client.loop.WaitCause;
import io.synod.failure.Reason;
import io.synod.protocol.Rejection;
import io.synod.support.QueueMemory;

/**
 * Passes requests from any thread to the loop, and keeps them until their futures complete. A client has one
 * queue for commands, and one for queries. Beyond its {@link QueueCapacity}, the caller blocks.
 */
public final class RequestQueue implements AckHandler, AnswerHandler
{
    private static final int MAX_TRIES = 500;
    private static final long BETWEEN_TRIES_NS = 10_000_000L;
    private static final byte[] NOTHING = {};

    private final ClientContext context;
    private final CommandLedger ledger;
    private final Callbacks callbacks;
    private final Supplier<WaitCause> waitCause;
    private final Runnable wakeLoop;
    private final Queue<Request<?>> added = new ConcurrentLinkedQueue<>();
    private final QueueCapacity capacity;
    /** The fault that closed this queue; null if there was none. */
    private volatile Throwable fault;
    private volatile boolean isClosed;

    // Used only by the loop.

    private final Long2ObjectHashMap<Request<?>> sent = new Long2ObjectHashMap<>();
    /** Wraps a request only while it is being sent, so that it retains none. */
    private final UnsafeBuffer sending = new UnsafeBuffer(NOTHING);
    private RemoteClient client;
    /** The request that was removed from the queue, but not sent yet. */
    private Request<?> next;
    /** Whether an outcome has become unknown since the last visit. */
    private boolean hasGap;

    /** {@code waitCause} explains timeouts, and {@code wakeLoop} makes the loop send the requests. */
    RequestQueue(
        final ClientContext context,
        final CommandLedger ledger,
        final Supplier<WaitCause> waitCause,
        final Runnable wakeLoop)
    {
        this.ledger = ledger;
        this.wakeLoop = wakeLoop;
        this.waitCause = waitCause;
        this.context = context;
        callbacks = context.callbacks;
        capacity = new QueueCapacity(context);
    }

    // Called by any thread.

    /**
     * Adds a request. Blocks while the queue is full.
     *
     * @return a future of the outcome. It fails with {@link UnknownOutcomeException} if the outcome is unknown, with
     *     {@link IllegalArgumentException} if the request is too long, or with {@link IllegalStateException} if the
     *     request was not sent.
     */
    public <T> CompletableFuture<T> add(final Request<T> request) throws InterruptedException
    {
        // Allocated first, so that an OutOfMemoryError cannot lose capacity.
        request.future = new AppendFuture<>(capacity, waitCause);
        if (request.isTooLong())
        {
            return refuse(request, request.tooLong());
        }
        capacity.acquire(request.countedLength());
        return enqueue(request);
    }

    /** As {@link #add}, but fails with a {@link RejectedExecutionException} if the queue is full. */
    public <T> CompletableFuture<T> tryAdd(final Request<T> request)
    {
        request.future = new AppendFuture<>(capacity, waitCause);
        if (request.isTooLong())
        {
            return refuse(request, request.tooLong());
        }
        if (capacity.tryAcquire(request.countedLength()))
        {
            return enqueue(request);
        }
        return refuse(request, new BackPressureException("nothing was sent: " +
            QueueCapacity.MAX_WAITING + " requests are waiting for their outcome or their callbacks, or the waiting " +
            "requests fill their part of " + QueueMemory.PROPERTY + ". Try again when some have completed"));
    }

    private <T> CompletableFuture<T> refuse(final Request<T> request, final RuntimeException reason)
    {
        ledger.onRefused(request, reason);
        request.future.refuse(request.outcome.converted(reason));
        return request.future;
    }

    private <T> CompletableFuture<T> enqueue(final Request<T> request)
    {
        ledger.onAdded(request);
        added.add(request);
        wakeLoop.run();
        if (isClosed)
        {
            failAdded(notSent());
        }
        return request.future;
    }

    /**
     * Rejects unsent and future requests. {@code reason} is the fault that caused this, or null. Only the first fault
     * is kept.
     */
    void close(final Throwable reason)
    {
        // Never write null, which could erase a fault that another thread has just recorded.
        if (reason != null && fault == null)
        {
            fault = reason;
        }
        isClosed = true;
        capacity.close();
        failAdded(notSent());
    }

    CommandLedger ledger()
    {
        return ledger;
    }

    boolean hasFailed()
    {
        return fault != null;
    }

    private RuntimeException notSent()
    {
        final Throwable cause = fault;
        if (cause instanceof LogRoute.Failure failure)
        {
            return failure;
        }
        return cause == null ?
            new SynodException(Reason.CLOSED, "the log was closed before this command was sent") :
            new SynodException(Reason.FAULTED,
            "this command was not sent, because the client has failed: " + cause.getMessage(), cause);
    }

    private RuntimeException unknown(final Reason reason, final String message)
    {
        if (fault instanceof LogRoute.Failure failure)
        {
            return SynodException.unsafeToRetry(failure.reason(), failure.getMessage(), null);
        }
        final Throwable cause = fault;
        final RuntimeException unknown = new UnknownOutcomeException(
            reason, cause == null ? message : message + ". The client has failed: " + cause.getMessage());
        unknown.initCause(cause);
        return unknown;
    }

    /** A query changes nothing, so it is safe to repeat on the log that has replaced a dropped or restored one. */
    private RuntimeException unanswered()
    {
        return fault instanceof LogRoute.Failure failure ? failure : unknown(
            fault == null ? Reason.CLOSED : Reason.FAULTED, "the connection was closed before this query was answered");
    }

    /** Fails the requests that are queued now, but not any new requests that their callbacks add. */
    private void failAdded(final RuntimeException reason)
    {
        for (int left = added.size(); left > 0; left--)
        {
            final Request<?> request = added.poll();
            if (request != null)
            {
                fail(request, reason);
            }
        }
    }

    /** Fails a request. Retries if the heap is full, because a stopped node's threads soon release their memory. */
    private void fail(final Request<?> request, final RuntimeException reason)
    {
        for (int i = 0; i < MAX_TRIES && !trySettle(request, reason); i++)
        {
            LockSupport.parkNanos(BETWEEN_TRIES_NS);
        }
        for (int i = 0; i < MAX_TRIES && !tryWake(); i++)
        {
            LockSupport.parkNanos(BETWEEN_TRIES_NS);
        }
    }

    private boolean trySettle(final Request<?> request, final RuntimeException reason)
    {
        try
        {
            if (!isClosed || fault != null)
            {
                ledger.onFailure(request, reason);
            }
            onAnswer(request, null, reason);
            return true;
        }
        catch (final OutOfMemoryError ex)
        {
            return false;
        }
    }

    /** Passes the answer or failure to the request, and queues its callbacks. */
    private <T> void onAnswer(final Request<T> request, final byte[] answer, final RuntimeException reason)
    {
        final int answerLength = answer == null ? 0 : answer.length;
        release(request);
        if (!request.outcome.isContinued())
        {
            request.onAnswer(answer, reason);
            queueCallbacks(request, answerLength);
            return;
        }
        final Continuation<T> continuation = new Continuation<>(request, answer, reason, capacity, callbacks);
        capacity.onSettled(answerLength);
        request.future.defer(continuation);
        callbacks.add(continuation);
    }

    private void onAck(final Request<?> request, final long sequence)
    {
        final Gap gap = CommandLedger.gapBefore(request);
        if (gap != null && !gap.isSeen())
        {
            // A caller that waits only for this command must not conclude that the earlier ones are stored too.
            fail(request, gap.stored(sequence));
            return;
        }
        release(request);
        request.onAck(sequence);
        queueCallbacks(request, 0);
    }

    /** May be called again for the same request, after an {@link OutOfMemoryError}. */
    private void release(final Request<?> request)
    {
        final int length = request.countedLength();
        request.uncounted();
        capacity.onOutcome(length);
        ledger.onOutcome(request);
    }

    private void queueCallbacks(final Request<?> request, final int answerLength)
    {
        request.future.answerLength = answerLength;
        capacity.onSettled(answerLength);
        callbacks.add(request.future);
    }

    /** See {@link QueueCapacity#isBackedUp}. */
    boolean isBackedUp()
    {
        return capacity.isBackedUp();
    }

    /** Returns false if the caller must try again. */
    private boolean tryWake()
    {
        try
        {
            callbacks.wake();
            return true;
        }
        catch (final OutOfMemoryError ex)
        {
            // A step must not wait until a thread can be started. The end of the visit tries again.
            final boolean isInStep = context.loop.isInside();
            if (isInStep)
            {
                context.wakeUps.onSettled(true);
            }
            return isInStep;
        }
    }

    // Called by the loop.

    void sendOver(final RemoteClient newClient)
    {
        client = newClient;
    }

    /** Sends the added requests. {@code obstacle} is why nothing can be sent: a code of {@link Appender}, or 0. */
    int send(final long obstacle)
    {
        if (isFinal(obstacle))
        {
            final WaitCause cause = WaitCause.of(obstacle);
            refuseUnsent(new SynodException(cause.reason(), "this command was not sent: " + cause.text()));
        }
        int workCount = 0;
        if (next == null)
        {
            next = added.poll();
        }
        if (next != null)
        {
            client.checkSilence();
        }
        // A closing thread may have failed an earlier request already. Sending this one would then leave a gap.
        while (next != null && !isClosed && trySend())
        {
            next = added.poll();
            workCount++;
        }
        return workCount;
    }

    /** Whether an obstacle fails the waiting requests, because it may last until an operator removes it. */
    static boolean isFinal(final long obstacle)
    {
        return obstacle == Appender.SESSION_LIMIT || obstacle == Appender.CONNECTION_LIMIT ||
            obstacle == Appender.UNSUPPORTED;
    }

    /** Fails the queued commands if they would pass a command whose outcome has just become unknown. */
    void refuseAfterGap()
    {
        if (hasGap)
        {
            hasGap = false;
            refuseUnsent(RequestFailures.afterGap());
        }
    }

    /** Whether there is nothing to send, and nothing to wait for. */
    boolean isResting()
    {
        return next == null && sent.isEmpty() && added.isEmpty();
    }

    private boolean trySend()
    {
        final Gap gap = CommandLedger.gapBefore(next);
        // A producer's numbers decide whether its commands may be sent.
        if (gap != null && !next.isNumbered())
        {
            fail(next, gap.notSent());
            return true;
        }
        sending.wrap(next.bytes);
        final long requestId = next.send(client, sending);
        sending.wrap(NOTHING);
        if (requestId > 0)
        {
            sent.put(requestId, next);
            return true;
        }
        if (requestId == ProducerCore.DUPLICATE)
        {
            final long outcome = client.core().producer().sequenceOf(next.number);
            if (Rejection.isRejection(outcome))
            {
                fail(next, SynodException.of(ClientCore.codeOf(outcome)));
                return true;
            }
            onAck(next, outcome);
            context.wakeUps.onSettled(next.future.hasCallbacks());
            return true;
        }
        final RuntimeException rejection = RequestFailures.of(next, requestId, client.core(), client.core().inFlight());
        if (rejection != null)
        {
            fail(next, rejection);
        }
        return rejection != null;
    }

    private void refuseUnsent(final RuntimeException reason)
    {
        final Request<?> first = next;
        next = null;
        if (first != null)
        {
            fail(first, reason);
        }
        failAdded(reason);
    }

    /** Fails all requests. Called when the client has stopped for good. */
    void end()
    {
        isClosed = true;
        capacity.close();
        tryWake();
        for (int i = 0; i < MAX_TRIES && !tryFailAll(); i++)
        {
            LockSupport.parkNanos(BETWEEN_TRIES_NS);
        }
    }

    /** Returns false if there was no memory for the exceptions. */
    private boolean tryFailAll()
    {
        try
        {
            refuseUnsent(notSent());
            final Iterator<Request<?>> left = sent.values().iterator();
            while (left.hasNext())
            {
                final Request<?> request = left.next();
                fail(request, request.consistency == null ?
                    unknown(Reason.UNKNOWN_OUTCOME, "the appender was closed before this command was acknowledged") :
                    unanswered());
                left.remove();
            }
            return true;
        }
        catch (final OutOfMemoryError ex)
        {
            return false;
        }
    }

    @Override
    public void onAck(final long requestId, final long sequence, final Acknowledged durability)
    {
        final Request<?> request = sent.get(requestId);
        if (request != null && !request.outcome.isAnswer())
        {
            onAck(request, sequence);
            onSettled(requestId, request);
        }
    }

    @Override
    public void onResult(
        final long requestId, final long sequence, final DirectBuffer buffer, final int offset, final int length)
    {
        final Request<?> request = sent.get(requestId);
        if (request != null && request.outcome.isAnswer())
        {
            final byte[] answer = new byte[length];
            buffer.getBytes(offset, answer);
            onAnswer(request, answer, null);
            onSettled(requestId, request);
        }
    }

    private void onSettled(final long requestId, final Request<?> request)
    {
        sent.remove(requestId);
        context.wakeUps.onSettled(request.future.needsCallbackThread());
    }

    @Override
    public void onAnswer(
        final long queryId, final long sequence, final DirectBuffer buffer, final int offset, final int length)
    {
        onResult(queryId, sequence, buffer, offset, length);
    }

    @Override
    public void onAnswerLost(final long requestId)
    {
        failSent(requestId, unknown(Reason.RESULT_LOST,
            "the command is in the log, but the result of request " + requestId +
            " is lost: it exceeded 1 MiB, its session has closed, the leader hosts no state machine, or too many " +
            "long results were in flight for the members to retain it"));
    }

    @Override
    public void onSkipped(final long requestId)
    {
        final Request<?> request = sent.get(requestId);
        if (request != null && request.outcome.isAnswer())
        {
            failSent(requestId, SynodException.unsafeToRetry(Reason.SKIPPED, "the command made the state machine " +
                "fail, and an operator has skipped it. It has not changed the state: do not send it again until the " +
                "state machine is fixed", null));
        }
    }

    @Override
    public void onUnknown(final long requestId)
    {
        failSent(requestId,
            unknown(Reason.UNKNOWN_OUTCOME, "the session closed before request " + requestId + " was acknowledged"));
        hasGap = true;
    }

    @Override
    public void onReplaced(final long requestId, final long sequence, final long reason)
    {
        final Request<?> request = sent.get(requestId);
        // The state machine's answer to the substitute has the details.
        if (request != null && !request.outcome.isAnswer())
        {
            onRefused(requestId, reason);
        }
    }

    @Override
    public void onRefused(final long requestId, final long reason)
    {
        final Request<?> request = sent.get(requestId);
        if (request == null)
        {
            return;
        }
        final RuntimeException rejection = RequestFailures.of(request, reason, client.core(), 0);
        // A producer's commands that were in flight when it failed may be in the log.
        failSent(requestId, reason == ProducerCore.FAILED && rejection instanceof SynodException failure ?
            SynodException.unsafeToRetry(failure.reason(), failure.getMessage(), null) :
            rejection != null ? rejection : SynodException.of(reason));
    }

    @Override
    public void onConflict(final long requestId, final long sequence)
    {
        if (sent.containsKey(requestId))
        {
            failSent(requestId, new ConflictException(sequence));
        }
    }

    private void failSent(final long requestId, final RuntimeException reason)
    {
        final Request<?> request = sent.remove(requestId);
        if (request != null)
        {
            fail(request, reason);
        }
    }
}
