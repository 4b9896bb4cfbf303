// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.cluster;

import java.nio.file.FileSystem;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;

import io.synod.simulator.environment.EventQueue;
import io.synod.simulator.environment.SimNetwork;
import io.synod.simulator.environment.Trace;
import io.synod.simulator.plan.SimOptions;

/**
 * The machines of a run and their network. Each log on them is a {@link SimCluster}. A run either places its logs
 * itself, or lets a catalog do that: see {@code WholeNodes}.
 */
public final class SimNodes
{
    private static final Configuration FILES = Configuration.unix().toBuilder()
        .setAttributeViews("basic", "owner", "posix", "unix").setWorkingDirectory("/").setBlockSize(512)
        .setFileTimeSource(() -> FileTime.fromMillis(0)).build();

    public final EventQueue events;
    public final SimNetwork network;
    final Trace trace;
    final boolean hasNamedLogs;
    public final List<SimNode> all = new ArrayList<>();
    public final List<SimCluster> logs = new ArrayList<>();
    /** Null unless the run checks the leaders' time. */
    public LeaderTimeCheck clocks;
    /** The newest cluster of the main log; null until there is one. */
    SimCluster mainLog;
    private int incarnations;
    private long connections;

    /** Creates machines with empty disks. */
    SimNodes(final SimOptions options, final EventQueue events, final Trace trace, final boolean hasNamedLogs)
    {
        this.events = events;
        this.trace = trace;
        this.hasNamedLogs = hasNamedLogs;
        network = new SimNetwork(options, events, (to, frame, length) -> all.get(to).onFrame(frame));
        if (hasNamedLogs)
        {
            network.measure();
        }
        final FileSystem files = Jimfs.newFileSystem(FILES);
        for (int i = 0; i < options.memberCount(); i++)
        {
            all.add(new SimNode(this, options, i, files));
        }
    }

    /** Creates machines for named logs. */
    public SimNodes(final SimOptions options, final EventQueue events)
    {
        this(options, events, new Trace(events, null), true);
    }

    /**
     * Adds a log. A run without a catalog adds all of its logs, and then starts the nodes.
     *
     * @param machines null if the log has no state machine.
     * @param lines receives the trace; may be null.
     */
    public SimCluster addLog(
        final int logId, final SimOptions options, final MachineSource machines, final Consumer<String> lines)
    {
        final SimCluster log = new SimCluster(options, machines, this, logId,
            lines == null ? null : line -> lines.accept("{\"log\":" + logId + "," + line.substring(1)));
        logs.add(log);
        return log;
    }

    int newIncarnation()
    {
        return ++incarnations;
    }

    long newConnectionId()
    {
        return ++connections;
    }

    public SimReport report(final long seed, final String failure)
    {
        final SimReport ofNodes = new SimReport(seed, failure, trace.digest(), events.nowNs(), 0, 0, 0,
            network.linkChanges(), 0, 0, network.sent(), 0, 0, 0, false);
        return logs.stream().map(log -> log.report(null)).reduce(ofNodes, SimReport::plus);
    }
}
