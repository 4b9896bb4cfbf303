// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.harness;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.DoubleStream;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class TurnsTest
{
    private final Turns turns = new Turns();
    private final List<String> taken = new ArrayList<>();
    private final List<Sample> counted = new ArrayList<>();

    private record Sample(int round, double stolen, double value) implements Turns.Outcome
    {
    }

    @Test
    void theOrderReversesInEachRound() throws Exception
    {
        alternate(3, (system, round) -> Optional.of(new Sample(round, 0.10, 1)));
        assertEquals(List.of("a1", "b1", "b2", "a2", "a3", "b3"), taken);
    }

    @Test
    void aTurnWithStolenTimeIsReplacedAtOnce() throws Exception
    {
        alternate(2, (system, round) -> Optional.of(new Sample(round, taken.size() == 2 ? 0.11 : 0, taken.size())));
        assertEquals(List.of("a1", "b1", "b1", "b2", "a2"), taken);
        assertEquals(List.of(1.0, 3.0, 4.0, 5.0), counted.stream().map(Sample::value).toList());
        assertTrue(turns.table().endsWith("| a | 2 | 0 | 0 |\n| b | 2 | 1 | 0 |\n"), turns::table);
    }

    @Test
    void eachSystemHasTheSameLimitOfRepeats() throws Exception
    {
        alternate(10, (system, round) -> Optional.of(new Sample(round, 0.5, 1)));
        assertTrue(turns.table().endsWith("| a | 10 | 5 | 10 |\n| b | 10 | 5 | 10 |\n"), turns::table);
    }

    @Test
    void aFailedTurnIsNeitherCountedNorRepeated() throws Exception
    {
        alternate(2, (system, round) -> Optional.empty());
        assertEquals(4, taken.size());
        assertEquals(List.of(), counted);
    }

    @Test
    void nineteenOfTwentyIntervalsHaveTheTrueRatioOnAMachineThatVariesByHalf()
    {
        final Random random = new Random(1);
        int hits = 0;
        for (int run = 0; run < 1000; run++)
        {
            final List<Sample> fast = new ArrayList<>();
            final List<Sample> slow = new ArrayList<>();
            for (int round = 1; round <= 10; round++)
            {
                final double speed = 0.5 + random.nextDouble();
                fast.add(new Sample(round, 0, 3 * speed * Math.exp(0.04 * random.nextGaussian())));
                slow.add(new Sample(round, 0, speed * Math.exp(0.04 * random.nextGaussian())));
            }
            final Interval ratio = Interval.ofRatio(fast, slow, Sample::value);
            assertTrue(ratio.high() - ratio.low() < 0.2 * ratio.mean(), ratio::describe);
            hits += ratio.contains(3) ? 1 : 0;
        }
        assertEquals(950, hits, 20);
    }

    @Test
    void aTurnWithoutAFigureLeavesNoRatioAndTwoTurnsNoInterval()
    {
        assertEquals("", Interval.of(DoubleStream.of(1, 2, 3, 0)).describe());
        assertEquals("", Interval.of(DoubleStream.empty()).describe());
        assertEquals("2.00", Interval.of(DoubleStream.of(1, 4)).describe());
    }

    private void alternate(final int rounds, final Turns.Turn<String, Sample> turn) throws Exception
    {
        turns.alternate(List.of("a", "b"), name -> name, rounds, (system, round) ->
        {
            taken.add(system + round);
            return turn.take(system, round);
        }, counted::add);
    }
}
