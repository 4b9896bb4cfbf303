// SPDX-License-Identifier: Apache-2.0
/**
 * What a member tells over HTTP: metrics, probes and a page. Nothing that replies here waits for the replica's thread
 * or the disk.
 *
 * <pre>
 *   MemberPages ---&gt; MemberNumbers ---&gt; MetricVisitor: MetricsPage writes Prometheus text, also for gateways
 *               ---&gt; PageAccess: who may see what;  ClusterState: the data of the status page
 *               ---&gt; PageServer, Json: also for gateways
 *   PageServer ---&gt; ConnectionLoop ---&gt; HttpConnection ---&gt; RequestHead, BufferedExchange
 * </pre>
 *
 * May import: process and everything below it.
 */
@Internal
package io.synod.http;

import io.synod.annotation.Internal;
