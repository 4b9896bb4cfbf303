// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * Chooses the mutants that a build tries. The choice depends only on the commit, so a build can be repeated, and
 * successive commits try different mutants. {@code -Dsynod.long=true} tries all of them.
 */
final class MutantSample
{
    /** The names of the mutants that need too many seeds for a sample. */
    static final List<String> SLOW = readSlow();

    private static final boolean IS_ALL = Boolean.getBoolean("synod.long");

    /** The time for one mutant of a sample. A rare one must neither fail nor prolong the build of some commits. */
    private static final long LIMIT_NS = IS_ALL ? Long.MAX_VALUE : TimeUnit.SECONDS.toNanos(45);

    /** The start of the commit's hash, or {@code -Dsynod.sample}. */
    private static final String KEY = System.getProperty("synod.sample", commit());

    private MutantSample()
    {
    }

    /**
     * Tries a sample, and fails if a mutant survives all seeds. Skips the test if a mutant is not found in time. The
     * median of the seeds needed is checked only over all mutants, because a sample may have just one.
     */
    static void assertFound(
        final List<Mutant> all, final int step, final MutantRunner runner, final int seeds, final int medianLimit)
        throws InterruptedException
    {
        final List<Mutant> sample = of(all, step);
        assumeFalse(sample.isEmpty(), "none of these mutants is in the sample of this commit");
        final MutantTrial trial = MutantTrial.run(runner, sample, seeds, LIMIT_NS);
        System.out.println(trial.table());
        assertEquals(List.of(), trial.survivors(), "the checks are too weak for these, or they are no mistakes");
        assumeTrue(trial.undecided().isEmpty(), () -> "not found in time: run with -Dsynod.long=true, and add them " +
            "to slow-mutants.txt if they are found then: " + trial.undecided());
        assertTrue(!IS_ALL || trial.medianSeeds() <= medianLimit,
            "median of seeds=" + trial.medianSeeds() + " must be <= " + medianLimit);
    }

    /** Returns about one in {@code step} mutants, which may be none of a short list. Prints which. */
    private static List<Mutant> of(final List<Mutant> all, final int step)
    {
        if (IS_ALL)
        {
            return all;
        }
        final List<Mutant> sample = of(all, step, KEY);
        System.out.println("mutants of -Dsynod.sample=" + KEY + ": " + sample.stream().map(Mutant::name).toList());
        return sample;
    }

    /** Leaves out mutants that rely on one seed, because any change of timing can make that seed miss them. */
    static List<Mutant> of(final List<Mutant> all, final int step, final String key)
    {
        final List<Mutant> quick =
            all.stream().filter(mutant -> mutant.seed() == 1 && !SLOW.contains(mutant.name())).toList();
        // Each list starts elsewhere, so that no commit gets a mutant from all short lists.
        final int first = Math.floorMod(key.hashCode() + all.get(0).name().hashCode(), step);
        return IntStream.range(0, quick.size()).filter(i -> i % step == first).mapToObj(quick::get).toList();
    }

    /** Returns "0" outside a Git checkout. */
    private static String commit()
    {
        try
        {
            final Process git = new ProcessBuilder("git", "rev-parse", "HEAD")
                .redirectError(ProcessBuilder.Redirect.DISCARD).start();
            final String hash = new String(git.getInputStream().readAllBytes(), StandardCharsets.US_ASCII).trim();
            return hash.matches("[0-9a-f]{40,}") ? hash.substring(0, 9) : "0";
        }
        catch (final IOException noGit)
        {
            return "0";
        }
    }

    private static List<String> readSlow()
    {
        try (InputStream in = MutantSample.class.getResourceAsStream("/slow-mutants.txt"))
        {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines()
                .filter(line -> !line.isEmpty() && !line.startsWith("#")).toList();
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }
}
