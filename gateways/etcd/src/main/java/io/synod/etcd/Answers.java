// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;

import io.synod.support.Futures;

/** Sends the responses of unary gRPC calls. */
final class Answers
{
    /** The timeout of unary calls, as in etcd. Without it, a client could wait forever at an isolated member. */
    static final long TIMEOUT_SECONDS = 7;
    private static final CallTimeouts TIMEOUTS = new CallTimeouts(TIMEOUT_SECONDS, TimeUnit.SECONDS);

    private Answers()
    {
    }

    /** Responds when the work completes. If the work throws, the client gets the corresponding error. */
    static <T> void send(final StreamObserver<T> observer, final Supplier<CompletableFuture<T>> work)
    {
        send(observer, work, TIMEOUTS, () ->
        {
            // As in etcd, cancelling a call does not abort its request.
        });
    }

    /**
     * Like {@link #send}, without a timeout, for calls that wait for a lock or an election. {@code onEnd} runs when the
     * call has been answered, or the gateway has terminated it.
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
     * Replaces the status code of any error with {@code UNKNOWN}. etcd does the same for lock and election calls,
     * because it serves them through an internal client.
     */
    static <T> CompletableFuture<T> withoutCodes(final CompletableFuture<T> work)
    {
        return work.exceptionally(ex ->
        {
            throw Status.UNKNOWN.withDescription(Status.fromThrowable(EtcdError.of(ex)).getDescription())
                .asRuntimeException();
        });
    }

    /** Applies the timeout of unary calls to a future. */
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
        // Without a handler, responding to a cancelled call would throw.
        ((ServerCallStreamObserver<T>)observer).setOnCancelHandler(onCancel);
        final CompletableFuture<T> answer = Futures.attempt(work);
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
}
