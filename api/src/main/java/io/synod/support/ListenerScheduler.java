// SPDX-License-Identifier: Apache-2.0
package io.synod.support;

import java.util.concurrent.CompletableFuture;

/**
 * Runs listeners as tasks of a simulated process, in which nothing may block. A log that implements this interface
 * gets such listeners, and so does every wrapper of that log.
 */
public interface ListenerScheduler
{
    /** The clock of the process. */
    long nanoTime();

    /** Runs the next poll of a listener after a short time. */
    void pollLater(Runnable poll);

    /** Returns a future whose asynchronous stages run in the process. */
    <T> CompletableFuture<T> newFuture();
}
