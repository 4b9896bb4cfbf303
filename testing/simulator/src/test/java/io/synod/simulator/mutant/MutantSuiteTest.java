// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.protocol.Ballot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A mutant counts as killed only if its own change makes a run fail, and the stored seeds match the mutants. */
@Tag("once")
@Tag("slow")
final class MutantSuiteTest
{
    private static final String BALLOT = "protocol/Ballot.java";
    private static final Mutant BUG = Mutant.of("bug", "test", BALLOT, "? \"none\"", "? \"\"");
    private static final Mutant HARMLESS = Mutant.of("harmless", "test", BALLOT, "+ \".\" +", "+ \":\" +");

    private final List<String> output = new ArrayList<>();

    @TempDir
    private Path directory;

    /** What a run has found; null if nothing. */
    public record Found(String failure, String invariant)
    {
        static Found when(final boolean isFailure)
        {
            return isFailure ? new Found("failed", "test") : new Found(null, null);
        }
    }

    /** Notices the bug from the third seed on. */
    public interface Noticing
    {
        static Found run(final long seed)
        {
            return Found.when(seed >= 3 && isBuggy());
        }
    }

    /** Fails every run after one with the bug. */
    public interface Leaking
    {
        List<Long> BUGGY_SEEDS = new ArrayList<>();

        static Found run(final long seed)
        {
            if (isBuggy())
            {
                BUGGY_SEEDS.add(seed);
            }
            return Found.when(!BUGGY_SEEDS.isEmpty());
        }
    }

    /** Has a linkage error with the bug. */
    public interface Unlinked
    {
        static Found run(final long seed)
        {
            if (isBuggy())
            {
                throw new NoSuchMethodError("missing");
            }
            return Found.when(false);
        }
    }

    /** Fails in every class loader but the test's. */
    public interface Misplaced
    {
        static Found run(final long seed)
        {
            return Found.when(!Ballot.class.getClassLoader().equals(Test.class.getClassLoader()));
        }
    }

    /** Fails with the identity of its class loader. */
    public interface Locating
    {
        static Found run(final long seed)
        {
            return new Found(Ballot.class.getClassLoader().toString(), "test");
        }
    }

    @Test
    void aSearchStoresTheFirstKillingSeedAndRemovesSeedsWithoutAMutant() throws IOException
    {
        store("Noticing: gone = 1");

        assertEquals("", failures(true, MutantGroup.of(Noticing.class, List.of(BUG), 5)));
        assertEquals(List.of("Noticing: bug = 3"), Files.readAllLines(file()));
    }

    @Test
    void aStoredSeedNeedsNoSearch() throws IOException
    {
        store("Noticing: bug = 77");

        assertEquals("", failures(false, MutantGroup.of(Noticing.class, List.of(BUG), 1)));
    }

    @Test
    void aSearchReplacesAnOutdatedSeedButWritesNothingUnlessAsked() throws IOException
    {
        store("Noticing: bug = 1");

        assertEquals("", failures(false, MutantGroup.of(Noticing.class, List.of(BUG), 3)));
        assertEquals("New seed: Noticing: bug = 3. To store the seeds, run: " +
            "./mvnw test -pl testing/simulator -am -Dtest=MutantSuiteTest -Dsynod.storeSeeds=true", output.get(0));
        assertEquals(List.of("Noticing: bug = 1"), Files.readAllLines(file()));
        assertFails("\"bug\" survives", MutantGroup.of(Noticing.class, List.of(BUG), 2));
    }

    @Test
    void missingAndOrphanedSeedsFail() throws IOException
    {
        final MutantGroup group = MutantGroup.of(Noticing.class, List.of(BUG), 3);
        assertFails("Mutants have no stored seed", group);

        store("Noticing: bug = 3", "Noticing: gone = 1");
        assertFails("Stored seeds have no mutant", group);

        store("Noticing: bug = 3");
        Files.createFile(directory.resolve("GoneTest.txt"));
        assertFails("have no test class", group);
    }

    @Test
    void aMedianAboveTheLimitFails() throws IOException
    {
        store("Noticing: bug = 3");

        assertEquals("", failures(false, MutantGroup.of(Noticing.class, List.of(BUG), 3).median(3)));
        assertFails("median", MutantGroup.of(Noticing.class, List.of(BUG), 3).median(2));
    }

    @Test
    void aMutantDoesNotSeeThePatchOfThePreviousOne() throws IOException
    {
        store("Noticing: bug = 3", "Noticing: harmless = 3");
        final Mutant elsewhere = Mutant.of("harmless", "test", "quorum/Quorum.java",
            "phase1 + phase2 <= memberCount", "phase2 + phase1 <= memberCount");

        assertFails("\"harmless\" survives", MutantGroup.of(Noticing.class, List.of(BUG, elsewhere), 3));
    }

    @Test
    void stateThatOneMutantLeavesDoesNotKillAnother() throws IOException
    {
        store("Leaking: bug = 1", "Leaking: harmless = 1");

        assertFails("\"harmless\" survives", MutantGroup.of(Leaking.class, List.of(BUG, HARMLESS), 1));
    }

    @Test
    void aFailureThatTheClassLoaderCausesKillsNothing() throws IOException
    {
        store("Misplaced: bug = 1");

        assertFails("\"bug\" survives", MutantGroup.of(Misplaced.class, List.of(BUG), 2));
        assertFails("The unpatched code fails seed 1", MutantGroup.of(Misplaced.class, List.of(BUG), 1));
    }

    @Test
    void aLinkageErrorKillsNothing()
    {
        assertFails("do not link", MutantGroup.of(Unlinked.class, List.of(BUG), 1));
    }

    @Test
    void aPatchThatNoLongerAppliesIsNamed()
    {
        assertFails("no longer in " + BALLOT,
            MutantGroup.of(Noticing.class, List.of(Mutant.of("moved", "test", BALLOT, "no such line", "")), 1));
    }

    @Test
    void onlyMutantsOfMethodBodiesShareAClassLoader()
    {
        final Mutant ofField = Mutant.of("field", "test", BALLOT, "MAX_MEMBER_ID = 63", "MAX_MEMBER_ID = 62");
        final Mutant ofLambda = Mutant.of("lambda", "test", BALLOT, "? \"none\"",
            "? java.util.Optional.<String>empty().orElseGet(() -> \"\")");
        final String shared = loaderOf(BUG, false);

        assertEquals(shared, loaderOf(HARMLESS, false));
        Stream.of(loaderOf(ofField, false), loaderOf(ofLambda, false), loaderOf(BUG, true))
            .forEach(loader -> assertNotEquals(shared, loader));
        assertEquals(3, MutantRunner.run(ofLambda, false, Noticing.class, 1, 3).orElseThrow().seed());
    }

    private static boolean isBuggy()
    {
        return Ballot.toString(Ballot.NONE).isEmpty();
    }

    private static String loaderOf(final Mutant mutant, final boolean isIsolated)
    {
        return MutantRunner.run(mutant, isIsolated, Locating.class, 1, 1).orElseThrow().text();
    }

    private Path file()
    {
        return directory.resolve("MutantSuiteTest.txt");
    }

    private void store(final String... lines) throws IOException
    {
        Files.write(file(), List.of(lines));
    }

    private void assertFails(final String expected, final MutantGroup group)
    {
        final String failures = failures(false, group);
        assertTrue(failures.contains(expected), failures);
    }

    private String failures(final boolean isStoring, final MutantGroup group)
    {
        final StringBuilder failures = new StringBuilder();
        final MutantSuite suite = new MutantSuite(getClass(), directory, isStoring, output::add);
        for (final DynamicTest test : suite.tests(List.of(group)))
        {
            try
            {
                test.getExecutable().execute();
            }
            catch (final Throwable failure)
            {
                failures.append(failure).append('\n');
            }
        }
        return failures.toString();
    }
}
