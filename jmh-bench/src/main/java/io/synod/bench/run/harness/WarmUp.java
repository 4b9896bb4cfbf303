// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.harness;

import java.time.Duration;

import io.synod.bench.load.Child;
import io.synod.bench.load.ClientMain;
import io.synod.bench.load.Load;

import static io.synod.bench.run.harness.Text.secondsSince;

/**
 * The outcome of the warm-up before a measurement. The static methods run the warm-up, during which the client
 * processes keep the cluster under load.
 *
 * @param isCutShort whether the warm-up reached its time limit before the cluster was warm.
 */
public record WarmUp(double seconds, boolean isCutShort)
{
    public static final WarmUp NONE = new WarmUp(0, false);
    /** How long a new cluster counts as cold. */
    public static final int FIRST_SECONDS = 10;
    private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(500);
    private static final Duration ACK_POLL = Duration.ofMillis(10);

    /**
     * Lets the clients run their load until the cluster is warm, and then tells them to measure. Returns at once if the
     * load has a fixed warm-up, which the clients time themselves.
     *
     * @param startsWide whether the clients first warm up with {@link Load#WARM_WINDOW} commands in flight, before they
     *     switch to the load's own window.
     */
    public static WarmUp await(final Cluster cluster, final Load load, final boolean startsWide, final Duration limit)
    {
        if (!load.waitsUntilWarm())
        {
            return new WarmUp(load.warmUpSeconds(), false);
        }
        final WarmUp outcome = awaitWarm(cluster, startsWide, limit);
        cluster.others.forEach(client -> client.send(ClientMain.MEASURE));
        return outcome;
    }

    /** Like {@link #await} for a load without a fixed warm-up, but leaves the clients in their warm-up. */
    public static WarmUp awaitWarm(final Cluster cluster, final boolean startsWide, final Duration limit)
    {
        final long startNs = System.nanoTime();
        if (startsWide)
        {
            awaitSteady(cluster, startNs + limit.toNanos() * 3 / 4);
        }
        cluster.others.forEach(client -> client.send(ClientMain.NARROW));
        final boolean isSteady = awaitSteady(cluster, startNs + limit.toNanos());
        return new WarmUp(secondsSince(startNs), !isSteady);
    }

    /** Lets a warm cluster run its load for a while from the first acknowledgement on, without measuring yet. */
    public static void leadIn(final Cluster cluster, final Duration time)
    {
        cluster.others.forEach(client -> client.send(ClientMain.NARROW));
        final long before = acks(cluster);
        final Child client = cluster.others.get(0);
        client.letRunUntil("a command is acknowledged", Child.TIMEOUT, ACK_POLL, () -> acks(cluster) > before);
        client.letRun(time);
    }

    private static boolean awaitSteady(final Cluster cluster, final long deadlineNs)
    {
        final Steadiness steadiness = new Steadiness();
        while (true)
        {
            final long acks = acks(cluster);
            steadiness.add(System.nanoTime(), acks, cluster.compilersNs());
            if (steadiness.isSteady() || System.nanoTime() - deadlineNs >= 0)
            {
                return steadiness.isSteady();
            }
            cluster.others.get(0).letRun(SAMPLE_INTERVAL);
        }
    }

    /** The commands that have been acknowledged so far. The clients must be in a warm-up. */
    public static long acks(final Cluster cluster)
    {
        cluster.others.forEach(client -> client.send(ClientMain.PROGRESS));
        return cluster.others.stream()
            .mapToLong(client -> Long.parseLong(client.await(ClientMain.PROGRESS, Child.TIMEOUT))).sum();
    }
}
