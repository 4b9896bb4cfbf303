// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.harness;

import java.io.IOException;
import java.time.Duration;

import picocli.CommandLine.Option;

import io.synod.bench.load.Child;
import io.synod.bench.load.ClientMain;
import io.synod.bench.load.Load;
import io.synod.bench.load.RunFailure;
import io.synod.node.NodeReport;

import static io.synod.bench.run.harness.Text.secondsSince;

/** A command that measures something while one client process keeps Synod under load. */
public abstract class LoadedScenario extends ClusterScenario
{
    /** The time that readers get to catch up before they are measured. */
    public static final Duration SETTLING = Duration.ofSeconds(2);
    public static final String DECIDED = "decidedSequence";

    /** An upper limit for the duration of the load, which normally ends with the measurement. */
    private static final int MAX_SECONDS = 3600;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);
    private static final Duration WAIT_LIMIT = Duration.ofMinutes(30);

    @Option(names = "--rate", description = "Commands per second; 0 for unlimited (default: 20000).")
    private double rate = 20_000;

    @Option(names = "--payload", description = "Command size in bytes (default: ${DEFAULT-VALUE}).")
    private int payload = PAYLOAD;

    @Option(names = "--window", description = "Commands in flight with --rate=0 (default: ${DEFAULT-VALUE}).")
    private int window = 1024;

    @Option(names = "--seconds", description = "Seconds per throughput sample (default: ${DEFAULT-VALUE}).")
    public int seconds = 10;

    @Option(names = "--warm-up", description = "Warm-up time in seconds (default: ${DEFAULT-VALUE}).")
    private int warmUpSeconds = 10;

    public Cluster cluster;
    public Child writer;
    public int leader;
    public int follower;

    /** Starts a system and the load, and runs a measurement after the warm-up. */
    protected final void underLoad(final String system, final Cluster.Measurement measurement) throws Exception
    {
        final Load load = rate == 0 ? new Load(Load.Kind.WINDOW, payload, window, 0, 0, MAX_SECONDS, 0) :
            Load.open(payload, rate, 0, MAX_SECONDS);
        onCluster(system, started ->
        {
            cluster = started;
            writer = cluster.startClients(1).get(0);
            writer.send(ClientMain.LOAD + load.toLine());
            writer.letRun(Duration.ofSeconds(warmUpSeconds));
            leader = cluster.awaitLeader();
            follower = (leader + 1) % options.members;
            output("Under a load of %s:", load.describe());
            measurement.run(cluster);
            writer.kill();
        });
    }

    /** Reads a counter from the counters file of a running member. */
    protected final long counter(final int memberId, final String name)
    {
        try
        {
            return NodeReport.read(cluster.setup.directoryOf(memberId)).counter(name);
        }
        catch (final IOException ex)
        {
            throw new RunFailure("the counters of member " + memberId + " cannot be read: " + ex);
        }
    }

    /** Returns the leader's rate of decided commands per second, measured for {@code --seconds}. */
    protected final double sampleRate() throws Exception
    {
        return rateDuring(unused -> writer.letRun(Duration.ofSeconds(seconds)));
    }

    /** Returns the commands that the leader decides per second while an action runs. */
    protected final double rateDuring(final Cluster.Measurement action) throws Exception
    {
        final long before = counter(leader, DECIDED);
        final long startNs = System.nanoTime();
        action.run(cluster);
        return (counter(leader, DECIDED) - before) / secondsSince(startNs);
    }

    protected final void awaitCounter(final int memberId, final String name, final long value)
    {
        cluster.members.get(memberId).letRunUntil("member " + memberId + " has " + name + "=" + value, WAIT_LIMIT,
            POLL_INTERVAL, () -> counter(memberId, name) >= value);
    }
}
