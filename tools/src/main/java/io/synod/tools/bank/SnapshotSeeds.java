// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.bank;

import java.util.function.Consumer;

import io.synod.simulation.LogsSimulation;

/** Runs snapshot reads, adds, range deletes and reverse scans in a {@link LogsSimulation}. */
public final class SnapshotSeeds
{
    private SnapshotSeeds()
    {
    }

    public static TransactionSeeds.Result run(final long seed)
    {
        return run(seed, null);
    }

    /** Runs one seed, every fourth with consensus, and sends its trace to a consumer unless that is null. */
    public static TransactionSeeds.Result run(final long seed, final Consumer<String> lines)
    {
        final LogsSimulation simulation = SnapshotSimulation.simulation();
        if (seed % 4 != 0)
        {
            simulation.withoutConsensus();
        }
        final String failure = simulation.trace(lines).findFailure(seed).orElse(null);
        return new TransactionSeeds.Result(failure, failure == null ? null : "snapshot reads", simulation.faults());
    }
}
