// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.cost;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.bench.cost.Count;
import io.synod.bench.cost.Counts;
import io.synod.protocol.ConfigException;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class CostBaselineTest
{
    private static final Counts PER_BATCH = new Counts(Map.of(
        Count.CALLS, 20.0, Count.WAKE_UPS, 10.0, Count.DATAGRAMS, 7.0, Count.DISK_BYTES, 12_288.0, Count.FSYNCS, 3.0,
        Count.ALLOCATED, 400.0));
    private static final Counts PER_COMMAND = new Counts(Map.of(Count.DATAGRAMS, 1.5, Count.DISK_BYTES, 3200.0));
    private static final Counts PER_SECOND =
        new Counts(Map.of(Count.CALLS, 600.0, Count.WAKE_UPS, 1200.0, Count.DATAGRAMS, 300.0));
    private static final Cost ONE = cost(CostScenario.ONE, 2000, 1);
    private static final Cost FULL = cost(CostScenario.FULL_1K, 50_000, 200);

    private final CostBaseline baseline = CostBaseline.of(List.of(List.of(ONE), List.of(FULL)));

    @TempDir
    private Path directory;

    @Test
    void theSameCodePassesOnSlowerAndFasterMachines()
    {
        for (final double speed : new double[] {0.05, 0.5, 1, 2, 8})
        {
            assertEquals(List.of(), baseline.regressions(List.of(cost(CostScenario.ONE, 2000 * speed, 1))));
            assertEquals(List.of(),
                baseline.regressions(List.of(cost(CostScenario.FULL_1K, 50_000 * speed, 200 / speed))));
        }
    }

    @Test
    void oneMoreFsyncPerCommandFails()
    {
        assertEquals(List.of("one, members: 4.00 fsyncs per command; the baseline is 3.00, and the limit 3.76"),
            baseline.regressions(List.of(with(ONE, Count.FSYNCS, 1))));
    }

    @Test
    void aCostPerCommandFailsAtFullLoadAlsoWithSmallerBatches()
    {
        final Cost faster = cost(CostScenario.FULL_1K, 100_000, 100);
        assertEquals(1, baseline.regressions(List.of(with(faster, Count.DISK_BYTES, 6400))).size());
        assertEquals(1, baseline.regressions(List.of(with(faster, Count.ALLOCATED, 48))).size());
        assertEquals(1, baseline.regressions(List.of(with(faster, Count.CALLS, 1))).size());
    }

    @Test
    void aMachineThatMustWriteZerosPasses()
    {
        assertEquals(List.of(), baseline.regressions(List.of(with(FULL, Count.DISK_BYTES, 3200))));
    }

    @Test
    void theLossOfBatchingFails()
    {
        assertTrue(baseline.regressions(List.of(cost(CostScenario.FULL_1K, 20_000, 10))).toString().contains("fsyncs"));
    }

    @Test
    void oneBadPeriodIsNoRegression()
    {
        assertEquals(List.of(), baseline.regressions(List.of(with(ONE, Count.FSYNCS, 1), ONE)));
    }

    @Test
    void aScenarioWithoutARowDoesNotPass()
    {
        assertThrows(ConfigException.class, () -> baseline.regressions(List.of(cost(CostScenario.PACED, 1000, 1))));
    }

    @Test
    void aFileIsReadBackAndADamagedOneIsReadOrRefused() throws IOException
    {
        final Path file = directory.resolve("baseline.txt");
        baseline.write(file);
        final Counts read = CostBaseline.read(file).rows().get("full-1k members");
        FULL.processes().get(Cost.MEMBERS).values()
            .forEach((count, value) -> assertEquals(value, read.get(count), value / 100));

        final byte[] bytes = Files.readAllBytes(file);
        final Random random = new Random(1);
        for (int i = 0; i < 100; i++)
        {
            final byte[] damaged = bytes.clone();
            damaged[random.nextInt(damaged.length)] = (byte)random.nextInt();
            try
            {
                CostBaseline.read(Files.write(directory.resolve("damaged-" + i), damaged));
            }
            catch (final ConfigException refused)
            {
                assertTrue(refused.getMessage().contains("six numbers"), refused::getMessage);
            }
        }
    }

    @Test
    void theStoredBaselineHasEveryScenario() throws IOException
    {
        final CostBaseline stored = CostBaseline.read(Path.of("cost-baseline.txt"));
        for (final CostScenario scenario : CostScenario.values())
        {
            assertTrue(stored.rows().get(scenario + " members").get(Count.CALLS) > 0, scenario::toString);
        }
    }

    @Test
    void rewritingSomeScenariosKeepsTheOthers()
    {
        final Cost one = cost(CostScenario.ONE, 1000, 1);
        final Cost newer = cost(CostScenario.FULL, 1000, 10);
        final CostBaseline before = CostBaseline.of(List.of(List.of(cost(CostScenario.FULL, 1000, 99)), List.of(one)));
        assertEquals(CostBaseline.of(List.of(List.of(newer), List.of(one))),
            before.with(CostBaseline.of(List.of(List.of(newer)))));
    }

    private static Cost cost(final CostScenario scenario, final double rate, final double batch)
    {
        return new Cost(scenario, "synod", rate, Map.of(Cost.MEMBERS, Counts.of(count ->
            PER_COMMAND.get(count) + PER_BATCH.get(count) / batch + PER_SECOND.get(count) / rate)), Double.NaN);
    }

    private static Cost with(final Cost cost, final Count count, final double more)
    {
        return new Cost(cost.scenario(), cost.system(), cost.rate(),
            Map.of(Cost.MEMBERS, cost.processes().get(Cost.MEMBERS).plus(new Counts(Map.of(count, more)))), Double.NaN);
    }
}
