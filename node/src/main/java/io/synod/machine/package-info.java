// SPDX-License-Identifier: Apache-2.0
/**
 * Hosts the state machine of an application, without threads and clocks: hands it the log entry by entry, calls its
 * timers in replicated time, takes and restores its snapshots, and compares its digests with those of other members.
 *
 * <pre>
 *   Applier ---&gt; ReplicatedStateMachine        DigestHistory &lt;--- DigestJudge &lt;--- what peers say
 *       \---&gt; ReplicatedTimers, DigestHistory
 *       \---&gt; HostedState ---&gt; ReplicatedStateMachine.Snapshot
 * </pre>
 *
 * May import: io.synod's interfaces, feed, protocol, and {@code SystemErrors} of the journal.
 */
@Internal
package io.synod.machine;

import io.synod.annotation.Internal;
