// SPDX-License-Identifier: Apache-2.0
/**
 * Opens the logs of a client or node: checks rights, finds named logs in the catalog, and keeps their routes current.
 *
 * <pre>
 *   ClusterLogs ---&gt; CatalogConnection, RouteTracker, LogDescriber
 *        \---&gt; NamedLogAccess ---&gt; LogAccess ---&gt; Starts           one for each log
 *                                      \---&gt; LogConnector        one for each client or node
 * </pre>
 *
 * May import: the other client packages, catalog, diagnosis, handle, and the modules below this one.
 */
@Internal
package io.synod.client.logs;

import io.synod.annotation.Internal;
