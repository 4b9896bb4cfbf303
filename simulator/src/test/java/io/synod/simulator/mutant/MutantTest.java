// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.simulation.MachineLeaseSeeds;
import io.synod.simulation.MachineSeeds;
import io.synod.simulator.ClocksRun;
import io.synod.simulator.ManyLogsRun;
import io.synod.simulator.ProducersRun;
import io.synod.simulator.RetentionRun;
import io.synod.simulator.SimRun;
import io.synod.simulator.WideAreaRun;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * The test of the simulator itself: it must find each mistake of {@link Mutants}, {@link RetentionMutants},
 * {@link FullDiskMutants}, {@link MembershipMutants}, {@link ReadMutants} and {@link ReplyMutants}, and soon. All of
 * them with {@code -Dsynod.long=true}, which a change of protocol or simulator takes; else a {@link MutantSample}, in
 * short form none.
 */
@Tag("once")
@Tag("slow")
class MutantTest
{
    static final List<Mutant> ALL = Stream.of(Mutants.ALL, RetentionMutants.ALL, FullDiskMutants.ALL,
        MembershipMutants.ALL, ReadMutants.ALL, ReadMutants.LEASES, ReplyMutants.ALL, WideAreaMutants.ALL,
        StartMutants.ALL, WideAreaMutants.RARE, IdleMutants.ALL, ExpiryMutants.ALL, ProducerMutants.ALL,
        ClockMutants.ALL, List.of(FullDiskMutants.GREEDY_PROMISES)).flatMap(List::stream).toList();

    private static final int STEP = 32;
    private static final int MEDIAN_LIMIT = 50;
    /** A run has few changes of members, and a mistake shows only if something else goes wrong meanwhile. */
    private static final int MEMBERSHIP_MEDIAN_LIMIT = 100;
    private static final int WORST_LIMIT = 2000;
    private static final int UNCHANGED_SEEDS = Boolean.getBoolean("synod.long") ? 4 * MEDIAN_LIMIT : MEDIAN_LIMIT / 2;

    private final MutantRunner runner = new MutantRunner(SimRun.class);

    @Test
    void findsNothingInTheUnchangedCore()
    {
        final MutantRunner.Result result = runner.run(null, 1, UNCHANGED_SEEDS);

        assertNull(result.invariant(), result.failure());
    }

    @Test
    void findsEveryMutant() throws InterruptedException
    {
        Assumptions.assumeFalse(Boolean.getBoolean("synod.short"), "no other JVM changes what tests find");
        assertAllFound(Mutants.ALL, runner, MEDIAN_LIMIT);
    }

    @Test
    void findsEveryMistakeWithShortLogs() throws InterruptedException
    {
        Assumptions.assumeTrue(Boolean.getBoolean("synod.long"), "the first one takes half a minute");
        assertAllFound(RetentionMutants.ALL, new MutantRunner(ShortLogs.class), MEDIAN_LIMIT);
    }

    @Test
    void findsEveryMistakeWithFullDisks() throws InterruptedException
    {
        Assumptions.assumeFalse(Boolean.getBoolean("synod.short"), "no other JVM changes what tests find");
        assertAllFound(FullDiskMutants.ALL, new MutantRunner(FullDisks.class), MEDIAN_LIMIT);
    }

    @Test
    void findsPromisesThatLeaveNoRoomForASnapshot() throws InterruptedException
    {
        Assumptions.assumeTrue(Boolean.getBoolean("synod.long"), "it takes some hundred seeds");
        assertAllFound(List.of(FullDiskMutants.GREEDY_PROMISES), new MutantRunner(ElectionsOnFullDisks.class),
            MEMBERSHIP_MEDIAN_LIMIT * 5);
    }

    @Test
    void findsEveryMistakeWithMemberships() throws InterruptedException
    {
        Assumptions.assumeFalse(Boolean.getBoolean("synod.short"), "no other JVM changes what tests find");
        assertAllFound(MembershipMutants.ALL, new MutantRunner(ChangingMembers.class), MEMBERSHIP_MEDIAN_LIMIT);
    }

    @Test
    void findsEveryMistakeWithReads() throws InterruptedException
    {
        Assumptions.assumeFalse(Boolean.getBoolean("synod.short"), "no other JVM changes what tests find");
        assertAllFound(ReadMutants.ALL, new MutantRunner(ReadingSeeds.class), MEDIAN_LIMIT);
    }

    @Test
    void findsEveryMistakeWithStartPositions() throws InterruptedException
    {
        Assumptions.assumeFalse(Boolean.getBoolean("synod.short"), "no other JVM changes what tests find");
        final MutantRunner seeking = new MutantRunner(SeekingSeeds.class);
        final MutantRunner.Result unchanged = seeking.run(null, 1, UNCHANGED_SEEDS);
        assertNull(unchanged.invariant(), unchanged.failure());
        assertAllFound(StartMutants.ALL, seeking, MEDIAN_LIMIT);
    }

    @Test
    void findsEveryMistakeWithProducers() throws InterruptedException
    {
        Assumptions.assumeFalse(Boolean.getBoolean("synod.short"), "no other JVM changes what tests find");
        assertAllFound(ProducerMutants.ALL, new MutantRunner(ProducersRun.class), MEDIAN_LIMIT);
    }

    @Test
    void findsEveryMistakeWithAnswers() throws InterruptedException
    {
        Assumptions.assumeFalse(Boolean.getBoolean("synod.short"), "no other JVM changes what tests find");
        assertAllFound(ReplyMutants.ALL, new MutantRunner(MachineSeeds.class), MEDIAN_LIMIT);
    }

    @Test
    void findsEveryMistakeWithLeases() throws InterruptedException
    {
        Assumptions.assumeTrue(Boolean.getBoolean("synod.long"), "it takes some hundred seeds");
        assertAllFound(ReadMutants.LEASES, new MutantRunner(LeaseSeeds.class), MEMBERSHIP_MEDIAN_LIMIT * 5);
    }

    @Test
    void findsOldAnswersOfAReplacedLeader() throws InterruptedException
    {
        Assumptions.assumeTrue(Boolean.getBoolean("synod.long"), "it takes some hundred seeds");
        assertAllFound(
            List.of(ReadMutants.EARLY_LEADER), new MutantRunner(MachineLeaseSeeds.class), MEMBERSHIP_MEDIAN_LIMIT * 5);
    }

    @Test
    void findsEveryMistakeOnSlowLinks() throws InterruptedException
    {
        Assumptions.assumeFalse(Boolean.getBoolean("synod.short"), "no other JVM changes what tests find");
        assertAllFound(WideAreaMutants.ALL, new MutantRunner(WideAreaRun.class), MEDIAN_LIMIT);
    }

    @Test
    void findsRareMistakes() throws InterruptedException
    {
        Assumptions.assumeTrue(Boolean.getBoolean("synod.long"), "a change of timing may need other seeds");
        final MutantTrial trial = MutantTrial.run(new MutantRunner(WideAreaRun.class), WideAreaMutants.RARE, 1);

        System.out.println(trial.table());
        assertEquals(List.of(), trial.survivors());
    }

    @Test
    void findsEveryMistakeWithIdleLogs() throws InterruptedException
    {
        Assumptions.assumeFalse(Boolean.getBoolean("synod.short"), "no other JVM changes what tests find");
        assertAllFound(IdleMutants.ALL, new MutantRunner(ManyLogsRun.class), MEDIAN_LIMIT);
    }

    @Test
    void findsEveryMistakeInDeletingByAgeAndCap() throws InterruptedException
    {
        Assumptions.assumeFalse(Boolean.getBoolean("synod.short"), "no other JVM changes what tests find");
        assertAllFound(ExpiryMutants.ALL, new MutantRunner(RetentionRun.class), MEDIAN_LIMIT);
    }

    @Test
    void findsEveryMistakeWithWrongClocks() throws InterruptedException
    {
        Assumptions.assumeFalse(Boolean.getBoolean("synod.short"), "no other JVM changes what tests find");

        assertAllFound(ClockMutants.ALL, new MutantRunner(ClocksRun.class), MEDIAN_LIMIT);
    }

    private static void assertAllFound(final List<Mutant> all, final MutantRunner runner, final int medianLimit)
        throws InterruptedException
    {
        MutantSample.assertFound(all, STEP, runner, WORST_LIMIT, medianLimit);
    }

    /** A build runs few of them, and would not notice. */
    @Test
    void everyMutantCompiles()
    {
        assertAll(ALL.stream()
            .map(mutant -> () -> assertDoesNotThrow(() -> runner.compile(mutant), mutant.name())));
    }

    @Test
    void saysWhichLineHasMoved()
    {
        // given
        final Mutant moved = Mutant.of("A line that is not there", "1", "protocol/Ballot.java", "no such line", "");

        // when
        final AssertionError error = assertThrows(AssertionError.class, () -> runner.run(moved, 1, 1));

        // then
        assertTrue(error.getMessage().contains("no longer in protocol/Ballot.java"), error.getMessage());
    }
}
