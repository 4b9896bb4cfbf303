// SPDX-License-Identifier: Apache-2.0
/**
 * Tests on real processes: {@link io.synod.processes.ProcessCluster}.
 *
 * <pre>
 *   ProcessCluster --starts, kills, pauses--&gt; ClusterLauncher
 *         |                                       |
 *         |                                       v starts a JVM
 *         |                                    MemberMain --&gt; SynodNode with your state machine
 *         v                                       |
 *      CutLinks, a file in memory &lt;--reads-- LossySockets of its media driver
 * </pre>
 * <dl>
 * <dt>Advanced</dt>
 * <dd>{@link MachineFactory}, {@link ProcessCluster}</dd>
 * </dl>
 * May import: {@code io.synod.testkit}, {@code io.synod.node},
 * {@code io.synod.transport.aeron}, {@code io.synod.transport.driver}, {@code io.synod.protocol}, {@code io.synod}.
 */
package io.synod.processes;
