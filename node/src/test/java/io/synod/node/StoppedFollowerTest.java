// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.testkit.LongForm;

import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * The cluster keeps its throughput while followers are paused or dead. Each turn compares that rate with the healthy
 * rate just before. With fewer cores than members the ratio may well be above one, because the others get more CPU.
 */
@Timeout(value = 30, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("long-timing")
@Tag("once")
@Tag("alone")
@Tag("slow")
final class StoppedFollowerTest
{
    private static final boolean IS_LONG = Boolean.getBoolean("synod.long");
    private static final int MIN_TURNS = Integer.getInteger("synod.turns", LongForm.count(1, 10));
    private static final int MAX_TURNS = Math.max(MIN_TURNS, 7);
    private static final long TURN_NS = IS_LONG ? 5_000_000_000L : 1_000_000_000L;
    /** What a shared machine with two cores keeps in its worst hour. */
    private static final double MIN_RATIO = 0.7;

    @TempDir
    private Path directory;

    @Test
    void oneOfThreeThatStandsStillOrIsDeadSlowsNobody()
    {
        measure(3, 1);
    }

    @Test
    void twoOfFiveThatStandStillOrAreDeadSlowNobody()
    {
        Assumptions.assumeTrue(IS_LONG, "five members: only with -Dsynod.long=true");
        measure(5, 2);
    }

    private void measure(final int count, final int stopped)
    {
        try (ProcessCluster cluster = ProcessCluster.start(directory, count);
            Load load = new Load(SynodClient.builder(cluster.members()).config())
                .with(1024, 0, 64)
                .with(1024, 0, 64)
                .start())
        {
            warmUp(cluster, load);
            assertRateHolds(cluster, load, stopped, false);
            assertRateHolds(cluster, load, stopped, true);
        }
    }

    /** The JIT or a busy neighbor spoils single turns. A follower that slows the cluster spoils most of them. */
    private static void assertRateHolds(
        final ProcessCluster cluster, final Load load, final int stopped, final boolean isDead)
    {
        final List<Double> ratios = new ArrayList<>();
        do
        {
            final double healthy = load.rate(TURN_NS);
            final List<Integer> followers = take(cluster, stopped, isDead);
            warmUp(cluster, load);
            ratios.add(load.rate(TURN_NS) / healthy);
            giveBack(cluster, followers, isDead);
            warmUp(cluster, load);
        }
        while (ratios.size() < MIN_TURNS || ratios.size() < MAX_TURNS && median(ratios) <= MIN_RATIO);

        final String result = String.format("%d of %d %s: %.2f of the healthy rate, the median of %s",
            stopped, cluster.size(), isDead ? "dead" : "paused", median(ratios), ratios);
        System.out.println(result);
        assertTrue(median(ratios) > MIN_RATIO, result);
    }

    private static List<Integer> take(final ProcessCluster cluster, final int stopped, final boolean isDead)
    {
        final List<Integer> taken = new ArrayList<>();
        for (int i = 0; i < stopped; i++)
        {
            final int follower = cluster.follower();
            taken.add(follower);
            if (isDead)
            {
                cluster.kill(follower);
            }
            else
            {
                cluster.process(follower).pause();
            }
        }
        return taken;
    }

    private static void giveBack(
        final ProcessCluster cluster, final List<Integer> followers, final boolean isDead)
    {
        for (final int follower : followers)
        {
            if (isDead)
            {
                cluster.launch(follower);
            }
            else
            {
                cluster.process(follower).resume();
            }
        }
    }

    /** Each session is answered, and nobody who runs is behind. */
    private static void warmUp(final ProcessCluster cluster, final Load load)
    {
        cluster.awaitAllSeated();
        load.mark();
        ProcessCluster.await("each session is answered", load::isEachAckedSinceMark);
        cluster.awaitCaughtUp();
        load.rate(TURN_NS / 4);
    }

    /** Returns the lower median, so that one good turn does not outweigh one bad turn. */
    private static double median(final List<Double> ratios)
    {
        final List<Double> sorted = new ArrayList<>(ratios);
        Collections.sort(sorted);
        return sorted.get((sorted.size() - 1) / 2);
    }
}
