// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.cost;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;

import org.agrona.CloseHelper;

import io.synod.bench.cost.Counts;
import io.synod.bench.cost.Device;
import io.synod.bench.cost.Meter;
import io.synod.bench.load.Child;
import io.synod.bench.load.RunFailure;
import io.synod.bench.run.harness.Build;
import io.synod.bench.run.harness.Cluster;
import io.synod.node.NodeReport;

import static io.synod.bench.run.harness.Text.secondsSince;

/**
 * Counts for all processes of a cluster under a load.
 *
 * @param others   the processes that are not members, by name.
 * @param progress the number of commands so far.
 */
record CostRun(CostScenario scenario, Cluster cluster, Map<String, Child> others, LongSupplier progress)
{
    /** Counts while the argument runs. */
    Cost count(final Runnable period) throws IOException
    {
        final Device device = Device.of(cluster.setup.directory());
        final Map<String, Meter> meters = new LinkedHashMap<>();
        try
        {
            for (final Map.Entry<String, Child> process : processes().entrySet())
            {
                final Child child = process.getValue();
                meters.put(process.getKey(), new Meter(child, device, progress, () -> dutyCycles(child)));
            }
            return count(meters, device, period);
        }
        finally
        {
            CloseHelper.closeAll(meters.values());
        }
    }

    private Cost count(final Map<String, Meter> meters, final Device device, final Runnable period) throws IOException
    {
        for (final Meter meter : meters.values())
        {
            meter.start();
        }
        final long commandsBefore = progress.getAsLong();
        final double writtenBefore = device.writtenBytes();
        final long startNs = System.nanoTime();
        period.run();
        final long commands = progress.getAsLong() - commandsBefore;
        final double written = device.writtenBytes() - writtenBefore;
        final double rate = commands / secondsSince(startNs);
        if (commands == 0)
        {
            throw new RunFailure(cluster.name() + " has acknowledged nothing in the scenario " + scenario);
        }
        for (final Meter meter : meters.values())
        {
            meter.stop();
        }
        final Map<String, Counts> counts = new LinkedHashMap<>();
        for (final Map.Entry<String, Meter> meter : meters.entrySet())
        {
            final Counts own = meter.getValue().perCommand();
            if (!others.containsKey(meter.getKey()))
            {
                counts.merge(Cost.MEMBERS, own, Counts::plus);
            }
            counts.put(meter.getKey(), own);
        }
        return new Cost(scenario, cluster.name(), rate, counts, written / commands);
    }

    /** Reads the counters file of a member. NaN for clients, other systems and older releases. */
    private double dutyCycles(final Child process)
    {
        final int memberId = cluster.members.indexOf(process);
        if (memberId < 0 || !Build.isSynod(cluster.name()))
        {
            return Double.NaN;
        }
        try
        {
            return NodeReport.read(cluster.setup.directoryOf(memberId)).counter("dutyCycles");
        }
        catch (final IOException ex)
        {
            throw new RunFailure("the counters of member " + memberId + " cannot be read: " + ex);
        }
    }

    private Map<String, Child> processes()
    {
        final boolean hasLeader = scenario != CostScenario.FETCH;
        final int first = hasLeader ? cluster.awaitLeader() : 0;
        final Map<String, Child> processes = new LinkedHashMap<>();
        for (int i = 0; i < cluster.members.size(); i++)
        {
            final String role = i == 0 ? "leader" : "follower " + i;
            processes.put(hasLeader ? role : "broker " + i, cluster.members.get((first + i) % cluster.members.size()));
        }
        processes.putAll(new TreeMap<>(others));
        return processes;
    }
}
