// SPDX-License-Identifier: Apache-2.0
/**
 * Nodes and clients, which implement the interfaces of {@link io.synod}, with their configuration and reports.
 *
 * <pre>
 *   SynodNode    ---&gt; process ---&gt; member        and logs.agent for named logs, client.logs for its appenders
 *   SynodClient  ---&gt; client.logs
 *   ClusterAdmin ---&gt; client.aeron
 * </pre>
 * <dl>
 * <dt>For most applications</dt>
 * <dd>{@link AtExit}, {@link ClientBuilder}, {@link NodeBuilder}, {@link SynodClient}, {@link SynodNode}</dd>
 * <dt>Advanced</dt>
 * <dd>{@link ClusterAdmin}, {@link DivergenceFault}, {@link FutureLog}, {@link IdleMode}, {@link LeaderListener},
 * {@link LoopLog}, {@link MainLog}, {@link MemberChangeResult}, {@link NodeSetup}</dd>
 * </dl>
 * May import: the other packages of this module, and the modules that this module depends on.
 */
package io.synod.node;
