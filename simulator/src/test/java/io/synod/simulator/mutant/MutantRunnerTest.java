// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.protocol.Ballot;
import io.synod.testkit.Replayed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A mutant counts as caught only if its own change makes a run fail. */
@Tag("once")
@Tag("slow")
final class MutantRunnerTest
{
    private static final Mutant MUTANT = Mutant.of("Ballots have another text", "test", "protocol/Ballot.java",
        "public static String toString(final long ballot)",
        "public static String toString(final long ballot) { return \"\"; } static String old(final long ballot)");

    /** What a run has found; null if nothing. */
    public record Found(String failure, String invariant)
    {
        static Found when(final boolean isFailure)
        {
            return isFailure ? new Found("failed", "test") : new Found(null, null);
        }
    }

    /** Notices the mutant from the second seed on. */
    public interface Noticing
    {
        static Found run(final long seed)
        {
            return Found.when(seed > 1 && Ballot.toString(Ballot.NONE).isEmpty());
        }
    }

    /** Uses a class that the runner has not been told about. */
    public interface Unlinked
    {
        static Found run(final long seed)
        {
            return Found.when(Replayed.class.getName().isEmpty());
        }
    }

    /** Fails in every class loader but that of the test. */
    public interface Misplaced
    {
        static Found run(final long seed)
        {
            return Found.when(Ballot.class.getClassLoader() != Test.class.getClassLoader());
        }
    }

    @Test
    void aRunSeesTheMutant()
    {
        assertEquals(2, new MutantRunner(Noticing.class).run(MUTANT, 1, 3).seedsNeeded());
    }

    @Test
    void aMissingClassIsAnErrorOfTheTest()
    {
        final MutantRunner runner = new MutantRunner(Unlinked.class);

        final AssertionError error = assertThrows(AssertionError.class, () -> runner.run(MUTANT, 1, 3));

        assertTrue(error.getMessage().contains("Replayed"), error.getMessage());
    }

    @Test
    void aFailureThatTheClassLoaderCausesCatchesNothing()
    {
        assertFalse(new MutantRunner(Misplaced.class).run(MUTANT, 1, 3).isKilled());
    }
}
