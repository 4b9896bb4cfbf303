// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.util.concurrent.CompletableFuture;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.lock.LockGrpc;
import io.etcd.jetcd.api.lock.LockRequest;
import io.etcd.jetcd.api.lock.LockResponse;
import io.etcd.jetcd.api.lock.UnlockRequest;
import io.etcd.jetcd.api.lock.UnlockResponse;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;

/** etcd's Lock service. A lock is released when its lease expires. */
final class LockService extends LockGrpc.LockImplBase
{
    private final LockQueue queue;
    private final Headers headers;

    LockService(final LockQueue queue, final Headers headers)
    {
        this.queue = queue;
        this.headers = headers;
    }

    @Override
    public void lock(final LockRequest request, final StreamObserver<LockResponse> observer)
    {
        queue.acquire(request.getName(), request.getLease(), ByteString.EMPTY, observer,
            (waiter, revision) -> queue.confirmHeld(waiter).thenApply(isHeld ->
            {
                if (!isHeld)
                {
                    // The lease may have expired while the caller was waiting.
                    throw Status.UNKNOWN.withDescription("mutex: session is expired").asRuntimeException();
                }
                queue.onAnswer(waiter);
                return LockResponse.newBuilder().setHeader(headers.at(revision)).setKey(waiter.key()).build();
            }));
    }

    @Override
    public void unlock(final UnlockRequest request, final StreamObserver<UnlockResponse> observer)
    {
        Answers.send(observer, () -> Answers.withoutCodes(request.getKey().isEmpty() ?
            CompletableFuture.failedFuture(EtcdError.EMPTY_KEY.exception()) :
            queue.delete(request.getKey()).thenApply(
                result -> UnlockResponse.newBuilder().setHeader(headers.at(result.revision())).build())));
    }
}
