// SPDX-License-Identifier: Apache-2.0
/**
 * Runs an application's state machine, without threads or clocks: applies the log entry by entry, fires its timers in
 * replicated time, takes and restores its snapshots, and compares its digests with other members'.
 *
 * <pre>
 *   Applier ---&gt; ReplicatedStateMachine        DigestHistory &lt;--- DivergenceDetector &lt;--- peers' digests
 *       \---&gt; ReplicatedTimers, DigestHistory
 *       \---&gt; MachineState ---&gt; ReplicatedStateMachine.Snapshot
 * </pre>
 *
 * May import: io.synod's interfaces, feed, oldformats, protocol, and {@code SystemErrors} of the journal.
 */
@Internal
package io.synod.machine;

import io.synod.annotation.Internal;
