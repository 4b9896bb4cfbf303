// SPDX-License-Identifier: Apache-2.0
/**
 * {@code OrderedLog.append}, {@code submit} and {@code query}: commands and queries of any thread share a connection.
 *
 * <pre>
 *   LogFutures ---&gt; FutureClient ---&gt; RequestQueue ---&gt; Request, AppendFuture
 *                         +--&gt; AdminQueue
 *                         +--&gt; Polled, Callbacks: DedicatedThread and CallbackThreads, or LoopPolling for both
 * </pre>
 *
 * May import: the API, {@code client.aeron}, {@code runtime} for its {@code FaultStop}.
 */
@Internal
package io.synod.client.futures;

import io.synod.annotation.Internal;
