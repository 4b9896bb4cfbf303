// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.simulator.DiskTorture;
import io.synod.testkit.Replayed;

import static org.junit.jupiter.api.Assertions.assertEquals;

@Tag("slow")
final class MutantSampleTest
{
    private static List<Mutant> mutants(final int count)
    {
        return IntStream.range(0, count).mapToObj(i -> Mutant.of("bug " + i, "rule", "A.java", "a", "b")).toList();
    }

    private static Stream<List<Mutant>> samplesOf(final List<Mutant> all)
    {
        return IntStream.range(0, 200).mapToObj(commit -> MutantSample.of(all, 16, Integer.toHexString(commit)));
    }

    @Test
    void commitsTogetherTryEveryMutantAndEachTriesItsShare()
    {
        assertEquals(Set.copyOf(mutants(48)), samplesOf(mutants(48)).flatMap(List::stream).collect(Collectors.toSet()));
        assertEquals(List.of(3), samplesOf(mutants(48)).map(List::size).distinct().toList());
        assertEquals(Set.copyOf(mutants(5)), samplesOf(mutants(5)).flatMap(List::stream).collect(Collectors.toSet()));
        assertEquals(Set.of(0, 1), samplesOf(mutants(5)).map(List::size).collect(Collectors.toSet()));
    }

    @Test
    void slowMutantsAndThoseOfOneSeedAreLeftOut()
    {
        final List<Mutant> all = List.of(
            Mutant.of(MutantSample.SLOW.get(0), "rule", "A.java", "a", "b"), mutants(1).get(0).shownBy(77));

        assertEquals(List.of(), samplesOf(all).flatMap(List::stream).toList());
    }

    @Test
    void aMutantThatRunsOutOfTimeIsUndecidedAndOneThatPassesAllSeedsSurvives() throws InterruptedException
    {
        final MutantRunner runner = new MutantRunner(DiskTorture.class, Replayed.class);
        final List<Mutant> harmless = List.of(
            Mutant.of("harmless", "none", "protocol/Ballot.java", "package io.synod", "package  io.synod"));

        final MutantTrial late = MutantTrial.run(runner, harmless, 1, 0);
        final MutantTrial complete = MutantTrial.run(runner, harmless, 1);

        assertEquals(List.of(List.of("harmless"), List.of()), List.of(late.undecided(), late.survivors()));
        assertEquals(List.of(List.of(), List.of("harmless")), List.of(complete.undecided(), complete.survivors()));
    }

    @Test
    void theListOfSlowMutantsNamesOnlyExistingOnes()
    {
        final Set<String> names = Stream.concat(MutantTest.ALL.stream(), StorageMutantTest.ALL.stream())
            .map(Mutant::name).collect(Collectors.toSet());

        assertEquals(List.of(), MutantSample.SLOW.stream().filter(name -> !names.contains(name)).toList());
    }
}
