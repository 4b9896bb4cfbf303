// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.util.concurrent.CompletableFuture;

import io.synod.SynodException;

/**
 * Tells a service that a client is alive. A background thread renews it. It ends when it or its log is closed, or when
 * no renewal has reached the cluster within its timeout.
 */
public interface Presence extends AutoCloseable
{
    /**
     * Returns a future that completes when the presence has ended: normally if it or its log was closed, and with a
     * {@link SynodException} for {@code LOCK_LOST} if it has expired. A client that is cut off from the cluster learns
     * of the expiry only when it reconnects.
     */
    CompletableFuture<Void> completion();

    /** Ends the presence. Waits a few seconds at most for the cluster to confirm; otherwise the presence expires. */
    @Override
    void close();
}
