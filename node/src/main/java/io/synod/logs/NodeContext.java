// SPDX-License-Identifier: Apache-2.0
package io.synod.logs;

import java.util.function.Consumer;
import java.util.function.Function;

import io.synod.applier.DivergenceReports;
import io.synod.applier.HeapBudget;
import io.synod.clock.ClusterClock;
import io.synod.member.MemberPorts;
import io.synod.member.clients.NodeStreams;
import io.synod.member.config.MemberConfig;
import io.synod.member.peers.PeerGate;

/**
 * The dependencies that the named logs get from their node.
 *
 * @param node        the configuration of log 0.
 * @param heap        the heap that the state machines of all logs share.
 * @param reports     receives errors that do not stop the node.
 * @param nodeFaults  receives errors that stop the node.
 * @param gate        filters the node's frames from peers, and has the feature level.
 * @param clock       the node's time, for the replica thread.
 */
public record NodeContext(
    MemberConfig node,
    NodeStreams streams,
    HeapBudget heap,
    DivergenceReports divergences,
    Consumer<Throwable> reports,
    Consumer<Throwable> nodeFaults,
    PeerGate gate,
    ClusterClock clock,
    Function<MemberConfig, MemberPorts> ports)
{
}
