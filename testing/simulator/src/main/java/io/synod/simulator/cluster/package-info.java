// SPDX-License-Identifier: Apache-2.0
/**
 * Production nodes in the simulated environment, with their disks, their operator, and the appenders and subscribers
 * that every run has.
 *
 * <pre>
 *   SimNodes --&gt; SimNode (a machine) --&gt; RunningNode (its process, until it crashes)
 *   SimCluster (a log) --&gt; SimMember (on one node) --&gt; SimDisk
 *                      --&gt; SimClients --&gt; SimLink --&gt; ClientSide
 *   WholeClient (a production client) --&gt; SimChannels --&gt; SimLink --&gt; NodeSide
 * </pre>
 *
 * May import: environment, plan, check.
 */
@Internal
package io.synod.simulator.cluster;

import io.synod.annotation.Internal;
