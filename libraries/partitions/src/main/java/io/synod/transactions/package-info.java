// SPDX-License-Identifier: Apache-2.0
/**
 * A key-value store in several logs, with strictly serializable transactions across them. Start with
 * {@link io.synod.transactions.PartitionedStore}.
 * <dl>
 * <dt>Advanced</dt>
 * <dd>{@link AsyncTransaction}, {@link AsyncTransactionReads}, {@link PartitionedStore}, {@link StorePartition},
 * {@link Transaction}, {@link TransactionAbortedException}, {@link TransactionOutcome}, {@link TransactionReads},
 * {@link TransactionWrites}, {@link UnknownTransactionException}</dd>
 * </dl>
 * May import: its subpackages, {@code io.synod.messaging.codec}, and the API of the node and of the store.
 */
package io.synod.transactions;
