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
 * Starves the members of CPU while they have 600 mostly idle logs with Kafka clients. Soon afterwards, all logs must
 * have leaders and keep them. Every partition must accept records, and the consumer must get them all.
 */
final class StarveMembers implements Procedure
{
    private static final Duration STARVATION = Duration.ofSeconds(30);
    /** By then, all logs must have leaders, which they must keep for {@link #CALM}. */
    private static final Duration RECOVERY = Duration.ofSeconds(10);
    private static final Duration CALM = Duration.ofSeconds(15);
    /** Handovers do not count: they spread the leaders evenly again, and leave no log without one. */
    private static final String ELECTIONS = "synod_(named_)?elections_total\\{cause=\"(?!handed_over).*";
    private static final String LEADERLESS = "synod_named_problems\\{kind=\"no_(leader|majority)\".*";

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
            final long before = sum(rig, ELECTIONS);
            Throttle.starve(rig.cluster().members(), STARVATION, rig.random());
            checkRecovery(rig, before);
            topics.checkEveryPartition();
            topics.drop();
        }
    }

    private static void checkRecovery(final Rig rig, final long before) throws Exception
    {
        final long startNs = System.nanoTime();
        long count = sum(rig, ELECTIONS);
        final long duringStarvation = count - before;
        long unsettledNs = 0;
        while (System.nanoTime() - startNs < RECOVERY.plus(CALM).toNanos())
        {
            Thread.sleep(500);
            final long latest = sum(rig, ELECTIONS);
            if (latest != count || sum(rig, LEADERLESS) > 0)
            {
                unsettledNs = System.nanoTime() - startNs;
            }
            count = latest;
        }
        final String summary = duringStarvation + " elections during the starvation, and " +
            (count - before - duringStarvation) + " after it; all logs had their leaders after " +
            TimeUnit.NANOSECONDS.toMillis(unsettledNs) + " ms";
        rig.shell().print("  " + summary);
        if (unsettledNs > RECOVERY.toNanos())
        {
            rig.ledger().violate("the elections do not end", summary);
        }
    }

    /** Adds up the lines of all members' metrics that match a pattern. */
    private static long sum(final Rig rig, final String pattern) throws Exception
    {
        long sum = 0;
        for (final Member member : rig.cluster().members())
        {
            final List<String> counters = member.metrics().stream().filter(line -> line.matches(pattern)).toList();
            rig.shell().note("member " + member.id() + ": " + counters);
            sum += counters.stream().mapToLong(line -> Long.parseLong(line.substring(line.lastIndexOf(' ') + 1))).sum();
        }
        return sum;
    }
}
