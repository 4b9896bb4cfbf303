// SPDX-License-Identifier: Apache-2.0
package io.synod.logs;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

import io.synod.applier.DivergenceReports;
import io.synod.applier.HeapBudget;
import io.synod.clock.ClusterClock;
import io.synod.member.clients.NodeStreams;
import io.synod.member.config.MemberConfig;

/**
 * The dependencies that the named logs get from their node.
 *
 * @param node        the configuration of log 0.
 * @param heap        the heap that the state machines of all logs share.
 * @param reports     receives errors that do not stop the node.
 * @param nodeFaults  receives errors that stop the node.
 * @param isUpgraded set once the catalog knows that all nodes run release 0.2.0 or later.
 * @param clock       the node's time, for the replica thread.
 */
public record NodeContext(
    MemberConfig node,
    NodeStreams streams,
    HeapBudget heap,
    DivergenceReports divergences,
    Consumer<Throwable> reports,
    Consumer<Throwable> nodeFaults,
    AtomicBoolean isUpgraded,
    ClusterClock clock)
{
}
