// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Nodes that host several logs, each a {@link SimCluster}. All logs share the time and the state of the links. */
final class SimNodes
{
    final EventQueue events = new EventQueue();
    /** Carries the pulses. Cutting one of its links cuts it for all logs. */
    final SimNetwork network;
    final Trace trace;
    final List<SimNode> all = new ArrayList<>();
    final List<SimCluster> logs = new ArrayList<>();

    SimNodes(final SimOptions options)
    {
        trace = new Trace(events, null);
        network = new SimNetwork(options, events, (to, frame, length) -> all.get(to).onPulseFrame(frame, length));
        for (int i = 0; i < options.memberCount(); i++)
        {
            final int memberId = i;
            all.add(new SimNode(options, events, new SimWire(i, network, trace),
                () -> logs.stream().map(log -> log.member(memberId)).toList()));
        }
    }

    /** Adds a log with a member on each node. Its trace goes to {@code lines} unless that is null. */
    SimCluster addLog(final SimOptions options, final Consumer<String> lines)
    {
        final SimCluster log = new SimCluster(options, null, this, lines);
        logs.add(log);
        return log;
    }

    /** The id of the log that is added next. */
    int nextLogId()
    {
        return logs.size() + 1;
    }

    void pass(final long durationNs)
    {
        logs.get(0).runUntil(events.nowNs() + durationNs);
    }
}
