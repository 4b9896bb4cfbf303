// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.util.concurrent.CompletableFuture;

import io.synod.SynodException;

/**
 * Delivers a service's events to a handler, in order and each once, across failovers. It never skips an event: if it
 * cannot deliver one, it stops and logs the cause. Any thread may call these methods.
 */
public interface EventStream extends AutoCloseable
{
    /**
     * Returns the position through which all of this stream's events have been handled. Unlike the position of the
     * last event, it also advances while other keys get events.
     */
    long position();

    /**
     * Returns a future that completes when the stream has stopped: normally if it or its log was closed. Otherwise it
     * fails with what the handler has thrown, or with a {@link SynodException}: {@code TRUNCATED} if the members no
     * longer keep the next event, {@code INVALID_POSITION}, {@code UNDECODABLE} or {@code NOT_PERMITTED}.
     */
    CompletableFuture<Void> completion();

    /** Stops the stream, and waits for its handler to return, unless the handler is the caller. */
    @Override
    void close();
}
