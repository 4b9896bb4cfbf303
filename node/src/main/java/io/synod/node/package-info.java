// SPDX-License-Identifier: Apache-2.0
/**
 * Nodes and clients, which implement the interfaces of {@link io.synod}, with their configuration and reports.
 *
 * <pre>
 *   SynodNode    ---&gt; process ---&gt; member        and logs.agent for named logs, client.logs for its appenders
 *   SynodClient  ---&gt; client.logs
 *   ClusterAdmin ---&gt; client.aeron
 * </pre>
 *
 * May import: the other packages of this module, and the modules that this module depends on.
 */
package io.synod.node;
