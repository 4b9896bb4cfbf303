// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.run;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.LongStream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.synod.simulator.cluster.SimReport;
import io.synod.simulator.environment.SimKeys;
import io.synod.simulator.plan.OptionVariants;
import io.synod.simulator.plan.SimOptions;
import io.synod.testkit.LongForm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * The simulator's stage of the build: seeds from 1 on (others with {@code -Dsynod.fresh=true}, or from
 * {@code -Dsynod.seed}), so that a green build stays green; for 6 seconds on both processors, or as long as wanted with
 * {@code -Dsynod.minutes=30}. The long form runs a fixed number of seeds, so that a slow machine tests no less.
 */
@Tag("long-simulator")
final class SimulatorTest
{
    private static final int REPLAY_EVERY = 100;
    private static final int SEEDS = 3_000;
    private static final int MAX_REPLAYS = LongForm.isShortened() ? 2 : 20;
    private static final double BUILD_MINUTES = 0.1;
    private static final double LONG_MINUTES = 20;

    @Test
    @Tag("alone")
    void nothingIsFoundAndEachSeedCanBeRepeated()
    {
        final double minutes = minutes();
        final boolean isFresh = Boolean.getBoolean("synod.fresh");
        final long fromSeed = isFresh ? System.currentTimeMillis() * 1000 : Long.getLong("synod.seed", 1);
        final boolean isLimited = !isFresh && System.getProperty("synod.minutes") == null;
        final int threads = Runtime.getRuntime().availableProcessors();
        final long seeds = Long.getLong("synod.seeds", isLimited ? SEEDS : Integer.MAX_VALUE);
        final SeedRunner runner = new SeedRunner(fromSeed, seeds, (long)(minutes * 60e9), threads);
        final AtomicReference<String> failure = new AtomicReference<>();
        final Map<Long, Long> digests = new TreeMap<>();
        final long startNs = System.nanoTime();
        // In a build, WideAreaTest runs the other scenarios.
        final List<Scenario> scenarios = isLimited ? List.of(Scenario.FAULTS) : List.of(Scenario.values());

        final SimTotals totals = runner.run(scenarios, (scenario, report) ->
        {
            if (report.isFailure())
            {
                failure.compareAndSet(null, scenario.command(report.seed()) + ": " + report.failure());
                runner.stop();
            }
            if (scenario == Scenario.FAULTS && report.seed() % REPLAY_EVERY == 0 && digests.size() < MAX_REPLAYS)
            {
                digests.put(report.seed(), report.digest());
            }
        });

        final double seconds = (System.nanoTime() - startNs) / 1e9;
        System.out.println("simulator: from seed " + fromSeed + ", " + totals.describe(seconds, threads));
        assertNull(failure.get());
        assertTrue(totals.seeds() > 0);
        checkVolume(totals);
        if (isLimited && Boolean.getBoolean("synod.long"))
        {
            assertEquals(seeds, totals.seeds(), "seeds within " + minutes + " minutes");
        }
        if (Boolean.getBoolean("synod.small"))
        {
            // The process that repeats seeds does not get this property.
            return;
        }
        final List<Long> differing = Replays.differing(digests);
        System.out.println("simulator: " + digests.size() + " seeds again with -Xint, differing " + differing);
        assertEquals(List.of(), differing);
    }

    /** Seeds that once failed. Whoever changes what a seed draws makes other runs of them; they stay as samples. */
    @Tag("once")
    @ParameterizedTest
    @ValueSource(longs = {
        5, 7, 73, 144, 293, 339, 582, 767, 1109, 1227, 1577, 1950, 2004, 2202, 2419, 2757, 4978, 5376, 5645, 6674, 8018,
        9952, 11849, 12870, 13339, 16755, 23624, 29441, 13307, 45909, 14, 31, 34,
        50, 86, 106, 140, 210, 282, 557, 858, 8784, 1795267375400127L, 1795267819168722L,
        1795268453107962L, 1795273484495482L, 1795285349874045L,
        1795290308190500L, 1797619649065163L, 1797619762527900L, 1797619830417066L, 1797730493361582L,
        1797731603357105L, 1797731811755348L, 1797732104307360L,
        1797732593990090L, 1797733596969312L, 1797733928027394L,
        1797734173218271L, 1797734794557383L,
        1797735586650747L, 1797736273933791L, 1797745979316029L, 1797746144681035L,
        1797746559911330L, 1797957043681362L, 1797960216263564L,
        1797962396718388L, 1797970770383802L, 1797972586949865L
    })
    void seedsThatOnceFailedDoNotFailAgain(final long seed)
    {
        assertNull(SimRun.run(seed).failure());
    }

    @Test
    void nothingIsFoundWhenMembersHaveKeys()
    {
        final long fromSeed = Long.getLong("synod.seed", 1);
        final boolean isLong = Boolean.getBoolean("synod.long");
        // Sealing takes far longer than all else, and large clusters send most.
        final long[] seeds = LongStream.iterate(fromSeed, seed -> seed + 1)
            .filter(seed -> isLong || SimOptions.draw(seed).memberCount() == 3)
            .limit(LongForm.count(2, 500)).toArray();
        for (final long seed : seeds)
        {
            assertNull(runWithKeys(seed).failure(), "-Dsynod.seed=" + seed);
        }
        assertEquals(runWithKeys(seeds[0]).digest(), runWithKeys(seeds[0]).digest());
    }

    @Test
    @Tag("once")
    void aQuietClusterKeepsItsLeader()
    {
        for (long seed = 1; seed <= 50; seed++)
        {
            final SimOptions options = OptionVariants.withoutFaults(SimOptions.draw(seed));
            // Members that need no other member's promise may all win at the start, and then displace each other.
            final long settledNs =
                options.membership().quorum().phase1() == 1 ? 2 * options.timing().leaderTimeoutNs() : 0;
            final List<String> lines = new ArrayList<>();
            final SimReport report = SimRun.run(options, number -> true, lines::add);
            assertNull(report.failure());
            final long contested = lines.stream().filter(line -> line.contains("\"Lead\"") &&
                Long.parseLong(line.substring(line.indexOf(':') + 1, line.indexOf(','))) < settledNs).skip(1).count();
            // In some runs the leader is killed at the end, to see how fast it is replaced.
            assertTrue(report.elections() - contested <= 2 + report.crashes(), "elections without a fault: " + report);
        }
    }

    @Test
    void equalSeedsGiveEqualTraces()
    {
        final StringBuilder first = new StringBuilder();
        final StringBuilder second = new StringBuilder();
        SimRun.run(SimOptions.draw(42), number -> true, first::append);
        SimRun.run(SimOptions.draw(42), number -> true, second::append);
        assertTrue(first.length() > 1000);
        assertEquals(first.toString(), second.toString());
    }

    private static double minutes()
    {
        final String given = System.getProperty("synod.minutes");
        if (given != null)
        {
            return Double.parseDouble(given);
        }
        return Boolean.getBoolean("synod.long") ? LONG_MINUTES : BUILD_MINUTES;
    }

    /** A run that finds nothing must have tried something. */
    private static void checkVolume(final SimTotals totals)
    {
        final double seeds = totals.seeds();
        assertTrue(totals.elections() >= 5 * seeds, "elections");
        assertTrue(totals.crashes() >= 10 * seeds, "crashes");
        assertTrue(totals.linkChanges() >= 80 * seeds, "link changes");
    }

    private static SimReport runWithKeys(final long seed)
    {
        return SimRun.run(SimOptions.draw(seed), number -> true, null,
            cluster -> cluster.network.useKeys(new SimKeys(cluster.options, cluster.events, cluster.network)));
    }
}
