// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Chooses the mutants that a build tries. The choice depends only on the commit, so a build can be repeated, and
 * successive commits try different mutants. {@code -Dsynod.long=true} tries all of them.
 */
final class MutantSample
{
    static final boolean IS_ALL = Boolean.getBoolean("synod.long");

    /** The names of the mutants that need too many seeds for a sample. */
    static final List<String> SLOW = readSlow();

    /** The start of the commit's hash, or {@code -Dsynod.sample}. */
    private static final String KEY = System.getProperty("synod.sample", commit());

    private MutantSample()
    {
    }

    /** Returns about one in {@code step} mutants, and at least one unless all are slow. Prints which. */
    static List<Mutant> of(final List<Mutant> all, final int step)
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
        final int period = Math.max(1, Math.min(step, quick.size()));
        final int first = Math.floorMod(key.hashCode(), period);
        return IntStream.range(0, quick.size()).filter(i -> i % period == first).mapToObj(quick::get).toList();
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
