// SPDX-License-Identifier: Apache-2.0
/**
 * The parts that exist once per node, however many logs it serves: media driver, threads, faults and metrics.
 *
 * <pre>
 *   NodeProcess ---&gt; DutyCycle   the replica thread: TransportDriver, MemberDuty and the node's ClientLoop
 *        |  \----&gt; the threads of the member's syncer, feeder and applier, each wrapped in a FaultStop
 *        v
 *   FaultRegister   MetricsFile   NodeObserver: reads the metrics; notifies NodeLog and listeners (a CallQueue each)
 * </pre>
 *
 * May import: logs, the packages beneath logs in {@code docs/internals/architecture.md}, and the client.
 */
@Internal
package io.synod.process;

import io.synod.annotation.Internal;
