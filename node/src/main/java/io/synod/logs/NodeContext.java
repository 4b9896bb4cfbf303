// SPDX-License-Identifier: Apache-2.0
package io.synod.logs;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

import io.synod.applier.DivergenceReports;
import io.synod.applier.HeapBudget;
import io.synod.member.clients.NodeStreams;
import io.synod.member.config.MemberConfig;

/**
 * The dependencies that the named logs get from their node.
 *
 * @param node        the configuration of log 0.
 * @param heap        the heap that the state machines of all logs share.
 * @param divergences creates the exception for members whose states differ.
 * @param reports     receives errors that do not stop the node.
 * @param nodeFaults  receives errors that stop the node.
 * @param isUpgraded  as in {@link io.synod.member.clients.MemberWiring}.
 */
public record NodeContext(
    MemberConfig node,
    NodeStreams streams,
    HeapBudget heap,
    DivergenceReports divergences,
    Consumer<Throwable> reports,
    Consumer<Throwable> nodeFaults,
    AtomicBoolean isUpgraded)
{
}
