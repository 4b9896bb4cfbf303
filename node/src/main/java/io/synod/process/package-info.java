// SPDX-License-Identifier: Apache-2.0
/**
 * The parts that a node has once in its process, however many logs it serves: media driver, threads, faults, metrics.
 *
 * <pre>
 *   NodeProcess ---&gt; DutyCycle   the replica's thread: TransportDriver, then MemberDuty
 *        |  \----&gt; the threads of the member's syncer, feeder and applier, each behind a FaultStop
 *        v
 *   FaultRegister   MetricsFile   NodeObserver: reads the metrics; tells NodeLog, and listeners in a CallQueue each
 * </pre>
 *
 * May import: member and everything below it.
 */
@Internal
package io.synod.process;

import io.synod.annotation.Internal;
