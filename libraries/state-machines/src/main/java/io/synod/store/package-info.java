// SPDX-License-Identifier: Apache-2.0
/**
 * A replicated key-value store with transactions, watches, leases and history: {@link io.synod.store.Store}.
 *
 * <p>Conventions for all methods here and in {@code io.synod.recipes}:
 * <ul>
 * <li>A method whose name ends with {@code Async} returns a future, and has a blocking counterpart:
 * {@code lock.acquire()} and {@code lock.acquireAsync()}. An operation that exists only as a future has a plain name:
 * {@code store.put(...)}, {@code lock.lost()}.</li>
 * <li>No method returns null: a value that may be missing is an {@code Optional}. No argument may be null, unless its
 * description says what null means.</li>
 * <li>Times are {@code Duration}s.</li>
 * </ul>
 *
 * <pre>
 *   Store --Txn--&gt; the log --&gt; StoreMachine --&gt; TxnRunner --&gt; engine.Keyspace       on each member
 *         --Read, changes--&gt;  StoreMachine --&gt; Reader
 *         --&gt; Watches --&gt; WatchGroup      ask for changes
 *         --&gt; LeaseKeeper                 renews leases
 * </pre>
 * <dl>
 * <dt>For most applications</dt>
 * <dd>{@link Change}, {@link Condition}, {@link KeyRange}, {@link KeyValue}, {@link Op}, {@link Store},
 * {@link StoreException}, {@link StoreMachine}, {@link Txn}, {@link TxnResult}, {@link Watch},
 * {@link WatchListener}</dd>
 * <dt>Advanced</dt>
 * <dd>{@link Add}, {@link Delete}, {@link HeldLease}, {@link LeaseStatus}, {@link LeaseTable}, {@link OpResult},
 * {@link Put}, {@link Read}, {@link ReadResult}, {@link Refusal}, {@link StoreCapacity}, {@link StoreStatus}</dd>
 * </dl>
 * May import: {@code io.synod}, {@code io.synod.machines.refusal}, {@code io.synod.machines.upgrade} and
 * {@code io.synod.store.engine}, nothing else of Synod.
 */
package io.synod.store;
