// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

/**
 * Mutants, and the simulation that must kill them.
 *
 * @param target      has a method {@code static run(long seed)}, whose result has {@code failure()} and {@code
 *     invariant()}. Both are null if the run passes.
 * @param firstSeed   where a search begins.
 * @param seeds       the number of seeds that a search tries.
 * @param medianLimit a search must kill most of the mutants within this number of seeds.
 * @param isIsolated  whether each mutant needs its own class loader, because runs start threads.
 */
record MutantGroup(
    Class<?> target,
    List<Mutant> mutants,
    long firstSeed,
    int seeds,
    long medianLimit,
    boolean isIsolated)
{
    static MutantGroup of(final Class<?> target, final List<Mutant> mutants, final int seeds)
    {
        return new MutantGroup(target, mutants, 1, seeds, Long.MAX_VALUE, false);
    }

    MutantGroup from(final long seed)
    {
        return new MutantGroup(target, mutants, seed, seeds, medianLimit, isIsolated);
    }

    MutantGroup median(final int limit)
    {
        return new MutantGroup(target, mutants, firstSeed, seeds, limit, isIsolated);
    }

    MutantGroup isolated()
    {
        return new MutantGroup(target, mutants, firstSeed, seeds, medianLimit, true);
    }

    /** The mutant's key in the {@link SeedFile}. */
    String keyOf(final Mutant mutant)
    {
        return target.getSimpleName() + ": " + mutant.name();
    }
}
