// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;

/** A thread-safe response stream. Drops responses once the stream has ended or the client has disconnected. */
final class SharedObserver<T>
{
    private final ServerCallStreamObserver<T> observer;
    private final Runnable onCancel;
    private boolean isEnded;

    SharedObserver(final StreamObserver<T> observer, final Runnable onCancel)
    {
        this.observer = (ServerCallStreamObserver<T>)observer;
        this.onCancel = onCancel;
        this.observer.setOnCancelHandler(this::onCancel);
        // The close handler covers calls that the gateway has terminated (see WaitingCalls).
        this.observer.setOnCloseHandler(this::onCancel);
    }

    private void onCancel()
    {
        synchronized (this)
        {
            isEnded = true;
        }
        onCancel.run();
    }

    synchronized boolean isOpen()
    {
        return !isEnded;
    }

    synchronized void send(final T answer)
    {
        if (!isEnded)
        {
            observer.onNext(answer);
        }
    }

    synchronized void end()
    {
        if (!isEnded)
        {
            isEnded = true;
            observer.onCompleted();
        }
    }

    synchronized void fail(final Throwable why)
    {
        if (!isEnded)
        {
            isEnded = true;
            observer.onError(why);
        }
    }
}
