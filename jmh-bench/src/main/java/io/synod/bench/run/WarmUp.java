// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import java.time.Duration;
import java.util.List;

import io.synod.bench.load.Load;
import io.synod.bench.load.Orders;

/**
 * How the warm-up before a measurement went.
 *
 * @param isCutShort whether it reached its time limit before the cluster was warm.
 * @param firstRate  commands per second in the first {@link #FIRST_SECONDS} of a new cluster; NaN if not measured.
 */
record WarmUp(double seconds, boolean isCutShort, double firstRate)
{
    static final int FIRST_SECONDS = 10;

    private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(500);

    WarmUp(final double seconds, final boolean isCutShort)
    {
        this(seconds, isCutShort, Double.NaN);
    }

    /** As {@link #await}, for the first load of a cluster. It also measures the first seconds, if the limit allows. */
    static WarmUp awaitFirst(final Processes processes, final List<Child> clients, final Duration limit)
    {
        final Duration first = Duration.ofSeconds(FIRST_SECONDS);
        if (limit.compareTo(first) <= 0)
        {
            return await(processes, clients, false, limit);
        }
        final long startNs = System.nanoTime();
        clients.get(0).letRun(first);
        final long acks = clients.stream().mapToLong(WarmUp::acks).sum();
        final double seconds = (System.nanoTime() - startNs) / 1e9;
        final WarmUp rest = await(processes, clients, false, limit.minus(first));
        return new WarmUp(seconds + rest.seconds, rest.isCutShort, acks / seconds);
    }

    /** Lets the clients run their load until the cluster is warm, and then tells them to measure. */
    static WarmUp await(
        final Processes processes, final List<Child> clients, final boolean startsWide, final Duration limit)
    {
        final long startNs = System.nanoTime();
        if (startsWide)
        {
            awaitSteady(processes, clients, startNs + limit.toNanos() * 3 / 4);
        }
        clients.forEach(client -> client.tell(Orders.NARROW));
        final boolean isSteady = awaitSteady(processes, clients, startNs + limit.toNanos());
        clients.forEach(client -> client.tell(Orders.MEASURE));
        return new WarmUp((System.nanoTime() - startNs) / 1e9, !isSteady);
    }

    /** The warm-up of a load that states its own time. */
    static WarmUp fixed(final Load load)
    {
        return new WarmUp(load.warmUpSeconds(), false);
    }

    private static boolean awaitSteady(final Processes processes, final List<Child> clients, final long deadlineNs)
    {
        final Steadiness steadiness = new Steadiness();
        while (true)
        {
            final long acks = clients.stream().mapToLong(WarmUp::acks).sum();
            steadiness.add(System.nanoTime(), acks, processes.compilersNs());
            if (steadiness.isSteady() || System.nanoTime() - deadlineNs >= 0)
            {
                return steadiness.isSteady();
            }
            clients.get(0).letRun(SAMPLE_INTERVAL);
        }
    }

    private static long acks(final Child client)
    {
        client.tell(Orders.PROGRESS);
        final String answer = client.await(Orders.PROGRESS, Processes.START_LIMIT);
        return Long.parseLong(answer.substring(Orders.PROGRESS.length() + 1));
    }
}
