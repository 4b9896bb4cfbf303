// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.util.concurrent.CompletableFuture;

import com.google.protobuf.Message;

import io.synod.store.Store;

/**
 * Raises the store's limit on the length of values to match etcd's limit. This happens at the first request that needs
 * it.
 */
final class LongValues
{
    /** The same request size limit as in etcd. */
    private static final int MAX_REQUEST_BYTES = 3 << 19;

    private final Store store;
    private volatile boolean areAllowed;

    LongValues(final Store store)
    {
        this.store = store;
    }

    /** Completes when the request can be submitted. The store may still refuse it. */
    CompletableFuture<Void> allowFor(final Message request)
    {
        final int length = request.getSerializedSize();
        EtcdError.REQUEST_TOO_LARGE.throwIf(length > MAX_REQUEST_BYTES);
        return length <= Store.MAX_VALUE_LENGTH || areAllowed ? CompletableFuture.completedFuture(null) : allow();
    }

    private CompletableFuture<Void> allow()
    {
        return store.capacity().thenCompose(capacity -> capacity.longestValue() > 0 ?
            CompletableFuture.completedFuture(null) : store.allowLongValues()).thenRun(() -> areAllowed = true);
    }
}
