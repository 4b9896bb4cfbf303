// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * The simulated nodes of a run with several logs, each of which is a {@link SimCluster}. The logs share virtual time,
 * the state of the links, and each node's clock, disk and crashes. {@link WholeNodes} adds a catalog that places the
 * logs on the nodes.
 */
final class SimNodes
{
    final EventQueue events;
    /** Carries the heartbeats between nodes. Cutting one of its links cuts that link for all logs. */
    final SimNetwork network;
    final Trace trace;
    final List<SimNode> all = new ArrayList<>();
    final List<SimCluster> logs = new ArrayList<>();
    /** Null if replicas use their wall clocks unchecked. Set this before adding logs. */
    WrongClocks clocks;

    /** Starts the nodes. Without a write-ahead file, each member syncs its own journal and can crash alone. */
    SimNodes(final SimOptions options, final EventQueue events, final boolean hasWriteAhead)
    {
        this.events = events;
        trace = new Trace(events, null);
        network = new SimNetwork(options, events, (to, frame, length) -> all.get(to).onPulseFrame(frame, length));
        for (int i = 0; i < options.memberCount(); i++)
        {
            all.add(new SimNode(this, options, i, hasWriteAhead));
        }
    }

    /**
     * Adds a log.
     *
     * @param machines  null if the log has no state machine.
     * @param afterStep see {@link SimCluster#afterStep}.
     * @param lines     receives the trace; may be null.
     */
    SimCluster addLog(
        final int logId,
        final SimOptions options,
        final MachineSource machines,
        final Consumer<SimMember> afterStep,
        final Consumer<String> lines)
    {
        final SimCluster log = new SimCluster(options, machines, this, logId, afterStep,
            lines == null ? null : line -> lines.accept("{\"log\":" + logId + "," + line.substring(1)));
        logs.add(log);
        log.members.stream().filter(SimMember::sharesDisk).forEach(SimMember::start);
        return log;
    }

    SimReport report(final long seed, final String failure)
    {
        final SimReport ofNodes = new SimReport(seed, failure, trace.digest(), events.nowNs(), 0, 0, 0,
            network.linkChanges(), 0, 0, network.sent(), 0, 0, 0, false);
        return logs.stream().map(log -> SimRun.report(log, null, false)).reduce(ofNodes, SimReport::plus);
    }
}
