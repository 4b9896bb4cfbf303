// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.compare;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;

import io.synod.bench.load.Child;
import io.synod.bench.load.Load;
import io.synod.bench.load.RunFailure;
import io.synod.bench.pause.CpuTime;
import io.synod.bench.pause.StolenTime;
import io.synod.bench.run.compare.RangeRow.Kind;
import io.synod.bench.run.compare.RangeRow.Period;
import io.synod.bench.run.compare.Sample.Figure;
import io.synod.bench.run.harness.Cluster;
import io.synod.bench.run.harness.Conditions;
import io.synod.bench.run.harness.Profile;
import io.synod.bench.run.harness.Scenario;
import io.synod.bench.run.harness.WarmUp;
import io.synod.bench.synod.ListenersMain;

import static io.synod.bench.run.harness.Text.secondsSince;

/** Runs the rows in which a client process uses a cluster of servers. */
final class RemoteRun implements RangeRun
{
    static final int FILTERED_LISTENERS = 500;

    /** The time that a client gets to notice that its listeners are idle. */
    private static final Duration SETTLING = Duration.ofSeconds(1);

    private final Cluster cluster;
    private final ClusterRun.Limits limits;
    /** Each is null until a row needs its process. */
    private ClusterRun appends;
    private Child listeners;
    private WarmUp listenersWarmUp = WarmUp.NONE;

    RemoteRun(final Cluster cluster, final ClusterRun.Limits limits)
    {
        this.cluster = cluster;
        this.limits = limits;
    }

    @Override
    public void warmUp(final RangeRow row, final BenchOptions options)
    {
        if ((row.kind() == Kind.LOAD || appends == null) &&
            !appends().warmUp(toCase(row, options.warmUpSeconds, options.seconds)))
        {
            throw lostCommands();
        }
        if (row.kind() == Kind.LISTENER)
        {
            final long startNs = System.nanoTime();
            listeners().ask(ListenersMain.WARM_UP + limits.laterWarmUp().toMillis());
            listenersWarmUp = new WarmUp(secondsSince(startNs), false);
        }
    }

    @Override
    public Sample turn(final RangeRow row, final int round, final int seconds) throws IOException
    {
        final StolenTime machine = new StolenTime();
        if (row.kind().isOnlyForSynod())
        {
            final Duration half = Duration.ofSeconds(seconds).dividedBy(2);
            final Map<Figure, Double> figures = row.kind() == Kind.IDLE ? filter(half) :
                Map.of(Figure.APPENDS, Double.valueOf(listeners().ask(ListenersMain.OPEN + half.toMillis())));
            return new Sample(round, figures, new Conditions(listenersWarmUp, 0, machine.share(), 0, 0, 0));
        }
        final Case load = toCase(row, 0, seconds);
        final Result result = row.period() == Period.COLD ? appends().measure(load, round) : appends.turn(load, round);
        if (result.clients().neverAcked() > 0)
        {
            throw lostCommands();
        }
        return new Sample(round, Map.of(Figure.RATE, result.rate(), Figure.P50, result.micros(50),
            Figure.P99, result.micros(99), Figure.CPU, result.cpuSecondsPerMillion()), result.conditions());
    }

    /** The listeners are under load for this time, and then idle for as long. */
    private Map<Figure, Double> filter(final Duration time) throws IOException
    {
        final Child client = listeners();
        client.ask(ListenersMain.FILTER + FILTERED_LISTENERS);
        final long last = client.askNumber(ListenersMain.PUBLISH + time.toMillis());
        long kibibytes = 0;
        for (final Child member : cluster.members)
        {
            kibibytes = Math.max(kibibytes, member.status("RssShmem"));
        }
        client.ask(ListenersMain.AWAIT + last);
        client.letRun(SETTLING);

        final long cpuBeforeNs = client.cpuNs();
        final long compilersBeforeNs = client.compilersNs();
        final long startNs = System.nanoTime();
        client.letRun(time);
        final long cpuNs = client.cpuNs() - cpuBeforeNs - Math.max(0, client.compilersNs() - compilersBeforeNs);
        // Less than one tick cannot be measured, and 0 has no geometric mean.
        return Map.of(Figure.IDLE_CPU, Math.max(CpuTime.TICK_NS, cpuNs) / 1e7 / secondsSince(startNs),
            Figure.SHARED_MEMORY, kibibytes / 1024.0);
    }

    private Case toCase(final RangeRow row, final int warmUpSeconds, final int seconds)
    {
        return new Case(new Load(Load.Kind.WINDOW, Scenario.PAYLOAD, row.inFlight(), 0, warmUpSeconds, seconds, 0),
            cluster.setup.isForced(), cluster.setup.mtuLength(), cluster.setup.failOver(), Profile.DEFAULT);
    }

    private RunFailure lostCommands()
    {
        return new RunFailure(cluster.name() + " has not acknowledged all commands");
    }

    private ClusterRun appends()
    {
        if (appends == null)
        {
            appends = new ClusterRun(cluster, 1, limits);
        }
        return appends;
    }

    /** No load may follow on this cluster, because a warm-up would ask this process for its progress too. */
    private Child listeners()
    {
        if (listeners == null)
        {
            listeners = cluster.start(ListenersMain.class, "listeners", "0");
            listeners.awaitRunning();
        }
        return listeners;
    }
}
