// SPDX-License-Identifier: Apache-2.0
/**
 * Runs the replicas of named logs in a node, on threads that they share.
 *
 * <pre>
 *   ReplicaManager ---&gt; NamedReplica ---&gt; ReplicaTask     a Member's duty, on the replica thread
 *      |                    ---&gt; AgentTask       its syncer, feeder and applier
 *      +-------&gt; LogThreads ---&gt; Scheduler      for each thread: visits the tasks that have work
 *      |                     ---&gt; ApplierThreads  runs each ApplierTask, and replaces a thread that is stuck
 *      +-------&gt; ReplicaRouter ---&gt; SleepingReplicas   pulses, and the replica thread's Scheduler; no threads
 *      +-------&gt; LogSalvage                      sets directories aside, and rebuilds them for a recovery
 *      +-------&gt; LogDirectories                  logs/&lt;id&gt;, each with its LogPlan
 * </pre>
 *
 * May import: environment, member, applier, handle, retention, clock, the API, and the modules below this one.
 */
@Internal
package io.synod.logs;

import io.synod.annotation.Internal;
