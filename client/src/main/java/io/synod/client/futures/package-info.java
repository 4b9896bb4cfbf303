// SPDX-License-Identifier: Apache-2.0
/**
 * Implements {@code OrderedLog.append}, {@code submit} and {@code query}. The commands and queries of all threads share
 * one connection.
 *
 * <pre>
 *   LogFutures ---&gt; FutureClient ---&gt; RequestQueue ---&gt; Request, AppendFuture, QueueCapacity
 *                         |                +--&gt; CommandLedger, Gap, FinalFlush: no command is lost unnoticed
 *                         |                     ^-- LedgerTracker: nor one that a layer above the log holds
 *                         +--&gt; AdminQueue
 *                         +--&gt; Callbacks: CallbackThreads or ExecutorCallbacks, which also run a Continuation
 * </pre>
 *
 * May import: the API, {@code client}, {@code client.loop} and {@code handle}.
 */
@Internal
package io.synod.client.futures;

import io.synod.annotation.Internal;
