// SPDX-License-Identifier: Apache-2.0
/**
 * Coordination of processes on different machines, built on a store: locks, leader elections, counters, queues and
 * more.
 *
 * <pre>
 *   locks, LeaderElection --&gt; Acquirable --&gt; Waiter         who is next
 *   EtcdLock, EtcdElection --&gt; EtcdAcquirable --&gt; EtcdWaiter   the same with the keys of etcd clients
 *   DistributedQueue --&gt; QueueWaiters --&gt; QueueElements    who wakes for a new element
 *   UniqueNames, ServiceRegistry --&gt; LeasedKey                a key that expires with a lease
 *   DistributedBarrier, LiveConfig --&gt; LiveKeys            a copy that follows the store
 * </pre>
 *
 * May import: {@code io.synod.store} and {@code io.synod}, nothing else of Synod.
 */
package io.synod.recipes;
