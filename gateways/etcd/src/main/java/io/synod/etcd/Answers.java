// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;

/** Answers calls that have one answer. */
final class Answers
{
    /** As etcd's: a client without a deadline must not wait for ever at a member that is cut off. */
    static final long TIMEOUT_SECONDS = 7;
    private static final CallTimeouts TIMEOUTS = new CallTimeouts(TIMEOUT_SECONDS, TimeUnit.SECONDS);

    private Answers()
    {
    }

    /** Answers a call when the work is done. The work may throw what the client is to be told. */
    static <T> void send(final StreamObserver<T> observer, final Supplier<CompletableFuture<T>> work)
    {
        send(observer, work, TIMEOUTS, () ->
        {
            // What was asked for is done all the same, as with etcd.
        });
    }

    /**
     * As above, for calls that may wait for others, for as long as the client likes. {@code onEnd} runs when the call
     * was answered, or the gateway has ended it.
     */
    static <T> void sendWithoutTimeout(
        final StreamObserver<T> observer,
        final Supplier<CompletableFuture<T>> work,
        final Runnable onCancel,
        final Runnable onEnd)
    {
        ((ServerCallStreamObserver<T>)observer).setOnCloseHandler(onEnd);
        send(observer, work, null, onCancel);
    }

    /**
     * Strips errors of their codes, as etcd does for locks and elections: it serves them through a client of its own,
     * whose errors it passes on that way.
     */
    static <T> CompletableFuture<T> withoutCodes(final CompletableFuture<T> work)
    {
        return work.handle((value, ex) ->
        {
            if (ex == null)
            {
                return value;
            }
            throw Status.UNKNOWN.withDescription(Status.fromThrowable(EtcdError.of(ex)).getDescription())
                .asRuntimeException();
        });
    }

    /** Ends work that takes too long, as a call that has one answer. */
    static <T> CompletableFuture<T> inTime(final CompletableFuture<T> work)
    {
        final CallTimeouts.Call call = TIMEOUTS.begin(work);
        return work.whenComplete((value, ex) -> TIMEOUTS.end(call));
    }

    private static <T> void send(
        final StreamObserver<T> observer,
        final Supplier<CompletableFuture<T>> work,
        final CallTimeouts timeouts,
        final Runnable onCancel)
    {
        // Without a handler, the answer to a call that was cancelled would be an exception here.
        ((ServerCallStreamObserver<T>)observer).setOnCancelHandler(onCancel);
        final CompletableFuture<T> answer = start(work);
        final CallTimeouts.Call call = timeouts == null ? null : timeouts.begin(answer);
        answer.whenComplete((value, ex) ->
        {
            if (call != null)
            {
                timeouts.end(call);
            }
            if (ex == null)
            {
                observer.onNext(value);
                observer.onCompleted();
            }
            else
            {
                observer.onError(EtcdError.of(ex));
            }
        }).exceptionally(ex -> null);
    }

    private static <T> CompletableFuture<T> start(final Supplier<CompletableFuture<T>> work)
    {
        try
        {
            return work.get();
        }
        catch (final RuntimeException ex)
        {
            return CompletableFuture.failedFuture(ex);
        }
    }
}
