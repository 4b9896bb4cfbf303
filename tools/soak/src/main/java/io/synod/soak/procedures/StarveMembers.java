// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.procedures;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

import io.synod.soak.cluster.Member;
import io.synod.soak.cluster.Throttle;
import io.synod.soak.rig.IdleTopics;
import io.synod.soak.rig.Rig;

/**
 * Starves the members of CPU while they have 600 mostly idle logs with Kafka clients. Afterwards the elections must
 * end, every partition must accept records, and the consumer must get them all.
 */
final class StarveMembers implements Procedure
{
    private static final Duration STARVATION = Duration.ofSeconds(30);
    /** By then, the members must have gone for {@link #CALM} without an election. */
    private static final Duration RECOVERY = Duration.ofSeconds(45);
    private static final Duration CALM = Duration.ofSeconds(5);

    @Override
    public Optional<String> unmetNeed(final Rig rig)
    {
        return rig.conditions().isProduction() ? Optional.empty() : Optional.of("production=true, for its timeouts");
    }

    @Override
    public void apply(final Rig rig) throws Exception
    {
        try (IdleTopics topics = new IdleTopics(rig))
        {
            topics.create();
            topics.checkEveryPartition();
            rig.awaitHealthy();
            final long before = elections(rig);
            Throttle.starve(rig.cluster().members(), STARVATION, rig.random());
            awaitCalm(rig, before);
            topics.checkEveryPartition();
            topics.drop();
        }
    }

    private static void awaitCalm(final Rig rig, final long before) throws Exception
    {
        final long startNs = System.nanoTime();
        long calmSinceNs = startNs;
        long count = elections(rig);
        final long duringStarvation = count - before;
        while (System.nanoTime() - calmSinceNs < CALM.toNanos() && System.nanoTime() - startNs < RECOVERY.toNanos())
        {
            Thread.sleep(1000);
            final long latest = elections(rig);
            calmSinceNs = latest == count ? calmSinceNs : System.nanoTime();
            count = latest;
        }
        final String summary = duringStarvation + " elections during the starvation, and " +
            (count - before - duringStarvation) + " in the " + TimeUnit.NANOSECONDS.toSeconds(calmSinceNs - startNs) +
            " s after it";
        rig.shell().print("  " + summary);
        if (System.nanoTime() - calmSinceNs < CALM.toNanos())
        {
            rig.ledger().violate("the elections do not end", summary);
        }
    }

    private static long elections(final Rig rig) throws Exception
    {
        long sum = 0;
        for (final Member member : rig.cluster().members())
        {
            final List<String> counters =
                member.metrics().stream().filter(line -> line.matches("synod_(named_)?elections_total\\{.*")).toList();
            rig.shell().note("member " + member.id() + ": " + counters);
            sum += counters.stream().mapToLong(line -> Long.parseLong(line.substring(line.lastIndexOf(' ') + 1))).sum();
        }
        return sum;
    }
}
