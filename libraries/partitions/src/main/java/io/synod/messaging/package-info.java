// SPDX-License-Identifier: Apache-2.0
/**
 * Messages between the state machines of named logs, delivered exactly once and in order. Start with
 * {@link io.synod.messaging.Messaging}.
 * <dl>
 * <dt>Advanced</dt>
 * <dd>{@link AtomicAppender}, {@link AtomicBatch}, {@link MessageOutbox}, {@link Messaging},
 * {@link MessagingMachine}</dd>
 * </dl>
 * May import: the API of the node, {@code io.synod.support}, {@code io.synod.messaging.codec}, {@code
 * io.synod.recovery.copy}, and the heap limit in {@code io.synod.store.engine}.
 */
package io.synod.messaging;
