// SPDX-License-Identifier: Apache-2.0
/**
 * Coordination of processes on different machines, built on a store: locks, elections, counters, queues and more.
 *
 * <pre>
 *   recipe                           built on                      which provides
 *   locks, LeaderElection            Acquirable, Waiter            the queue for a lock
 *   EtcdLock, EtcdElection           EtcdAcquirable, EtcdWaiter    the same queue, with the keys that etcd clients use
 *   DistributedQueue                 QueueWaiters, QueueElements   the waiting consumers and the stored elements
 *   UniqueNames, ServiceRegistry     LeasedKey                     a key that expires with a lease
 *   DistributedBarrier, LiveConfig   LiveKeys                      a local copy of keys that is kept up to date
 * </pre>
 * <dl>
 * <dt>Advanced</dt>
 * <dd>{@link Acquirable}, {@link Candidate}, {@link ClaimedElement}, {@link DistributedBarrier},
 * {@link DistributedCounter}, {@link DistributedLock}, {@link DistributedQueue}, {@link DistributedReadWriteLock},
 * {@link DistributedRegister}, {@link DistributedSemaphore}, {@link ElectionListener}, {@link EtcdElection},
 * {@link EtcdLock}, {@link FencedResource}, {@link HeldLock}, {@link HeldName}, {@link LeaderElection},
 * {@link LiveConfig}, {@link LiveKeys}, {@link LostLockException}, {@link Registration}, {@link ServiceRegistry},
 * {@link SingletonJob}, {@link StaleTokenException}, {@link UniqueNames}, {@link WorkAllocation},
 * {@link WorkListener}</dd>
 * </dl>
 * May import: {@code io.synod.store} and {@code io.synod}, nothing else of Synod.
 */
package io.synod.recipes;
